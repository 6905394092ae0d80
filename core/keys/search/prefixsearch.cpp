// SPDX-License-Identifier: Apache-2.0
#include "core/keys/search/prefixsearch.h"

#include <algorithm>

namespace etcdscope {

namespace {

constexpr qint64 keysAPage = 2'000;

} // namespace

PrefixSearch::PrefixSearch(KeyStore &store, QObject *parent)
    : QObject(parent)
    , m_store(store)
{
}

PrefixSearch::~PrefixSearch() = default;

void PrefixSearch::start(const QByteArray &prefix)
{
    m_prefix = prefix;
    m_entries.clear();
    m_position = {};
    m_total = 0;
    m_error.reset();
    readPage();
}

void PrefixSearch::readPage()
{
    ListQuery query;
    query.range = KeyRange::prefix(m_prefix);
    if (!m_entries.isEmpty())
        query.range = query.range.startingAt(m_entries.key(m_entries.size() - 1).toByteArray() + '\0');
    const StoreFeatures features = m_store.features();
    const qint64 page = features.pages ? std::min(keysAPage, qint64(m_store.pageLimit())) : mostKeys;
    query.limit = std::min(page, mostKeys - m_entries.size());
    if (features.history)
        query.at = m_position;
    query.keysOnly = true;
    m_listing = listPage(m_store, query, this).then(this, [this](const Result<ListedPage> &listed) {
        if (listed)
            return addPage(*listed);
        m_error = listed.error();
        emit finished();
    });
}

void PrefixSearch::addPage(const ListedPage &page)
{
    for (qsizetype i = 0; i < page.entries.size() && m_entries.size() < mostKeys; ++i)
        m_entries.append(page.entries.key(i), {}, page.entries.at(i));
    if (!m_position.isValid()) {
        m_position = page.position;
        m_total = std::max<qint64>(page.total, m_entries.size());
    }
    // A page that brings nothing and promises more would be asked for without end.
    if (!page.more || page.entries.isEmpty() || m_entries.size() >= mostKeys) {
        emit finished();
        return;
    }
    readPage();
    emit progressed();
}

} // namespace etcdscope
