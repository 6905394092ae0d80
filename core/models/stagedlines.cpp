// SPDX-License-Identifier: Apache-2.0
#include "core/models/stagedlines.h"

#include "core/base/async/background.h"
#include "core/values/content/encoding.h"
#include "core/values/content/valueline.h"
#include "core/values/preferences/preferences.h"

#include <optional>

namespace etcdscope {

StagedLines::StagedLines(QObject *parent)
    : QObject(parent)
{
}

QVariant StagedLines::line(const QByteArray &key, const QByteArray &value)
{
    if (m_lines->contains(key))
        return m_lines->value(key);
    const Encoding encoding =
        m_preferences != nullptr ? m_preferences->rules().ruleOf(key).encoding : Encoding();
    if (const std::optional<ValueLine> quick = quickValueLine(value, value.size(), encoding))
        return *m_lines->insert(key, QVariant::fromValue(*quick));
    inBackground(
        this, [value, encoding] { return valueLine(value, encoding); },
        [this, key, lines = m_lines](const ValueLine &decoded) {
            lines->insert(key, QVariant::fromValue(decoded));
            emit lineArrived(key);
        });
    return *m_lines->insert(key, QVariant());
}

void StagedLines::clear()
{
    m_lines = std::make_shared<Lines>();
}

} // namespace etcdscope
