// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/results/namecopier.h"

#include "core/base/printable.h"
#include "core/keys/index/keyindex.h"
#include "ui/text/format.h"

#include <QClipboard>
#include <QGuiApplication>

#include <utility>

namespace etcdscope {

NameCopier::NameCopier(const KeyIndex &index, QObject *parent)
    : QObject(parent)
    , m_index(index)
{
    connect(&m_slicer, &Slicer::finished, this, &NameCopier::copyToClipboard);
}

void NameCopier::copy(QByteArrayList keys, const KeyPattern &pattern)
{
    m_keys = std::move(keys);
    m_matcher = KeyMatcher(pattern);
    m_isInIndex = !m_matcher.isEmpty();
    m_next.clear();
    m_text.clear();
    m_count = m_keys.size() > maxNames ? m_keys.size() : 0;
    m_slicer.start([this] { return m_count <= maxNames && collectNextNames(); });
}

bool NameCopier::collectNextNames()
{
    const auto add = [this](QByteArrayView key) {
        m_text += printable(key) + u'\n';
        ++m_count;
    };
    if (m_isInIndex) {
        int left = 16; // keys per time slice step; a regular expression may take 1 ms per key
        m_isInIndex = false;
        m_index.visit(QByteArray(m_next), [&](QByteArrayView key, const KeyIndex::Row &) {
            if (left-- == 0) {
                m_next = key.toByteArray();
                m_isInIndex = true;
            } else if (m_matcher.match(key) == KeyMatcher::Answer::Yes) {
                add(key);
            }
            return !m_isInIndex;
        });
        return true;
    }
    if (m_keys.isEmpty())
        return false;
    add(m_keys.takeFirst());
    return true;
}

void NameCopier::copyToClipboard()
{
    m_keys.clear();
    const QString text = std::exchange(m_text, {});
    if (m_count > maxNames)
        return emit statusMessageRequested(
            tr("Nothing was copied: the limit is %1 names. Export the results instead.")
                .arg(formatNumber(maxNames)));
    QGuiApplication::clipboard()->setText(text.left(text.size() - 1));
    emit statusMessageRequested(tr("Copied %Ln name(s)", nullptr, int(m_count)));
}

} // namespace etcdscope
