// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/linecache.h"

#include "core/base/async/onworker.h"
#include "core/values/content/valueline.h"

#include <QString>

#include <cstddef>
#include <utility>

namespace etcdscope {

LineCache::LineCache(QObject *parent)
    : QObject(parent)
{
}

ChangeLine LineCache::line(const Row &row)
{
    // The limits for cached lines and for rows that wait for the worker. Both exceed a screenful of rows.
    constexpr qsizetype maxLines = 4'000;
    constexpr size_t maxWaiting = 200;
    if (const auto known = m_lines.constFind(row.id); known != m_lines.cend() &&
                                                      known->encoding == row.encoding &&
                                                      known->encoding.secrets == row.encoding.secrets)
        return known->line;
    if (m_lines.size() >= maxLines)
        clear();
    const std::optional<ChangeLine> quick = quickChangeLine(row.before, row.after, row.encoding);
    const auto pending = [](const std::optional<QByteArray> &side) {
        return side ? std::optional(ValueLine{.text = QStringLiteral("…")}) : std::nullopt;
    };
    ChangeLine line = quick.value_or(ChangeLine{.before = pending(row.before), .after = pending(row.after)});
    m_lines.insert(row.id, {row.encoding, line});
    if (quick)
        return line;
    m_waiting.push_back(row);
    if (m_waiting.size() > maxWaiting) {
        m_lines.remove(m_waiting.front().id);
        m_waiting.pop_front();
    }
    if (!m_decoding.isActive())
        decodeNext();
    return line;
}

void LineCache::clear()
{
    m_decoding.cancel();
    m_waiting.clear();
    m_lines.clear();
}

void LineCache::decodeNext()
{
    if (m_waiting.empty())
        return;
    const Row row = std::move(m_waiting.back());
    m_waiting.pop_back();
    m_decoding = onWorker(
        this, [row] { return changeLine(row.before, row.after, row.encoding); },
        [this, id = row.id, encoding = row.encoding](const ChangeLine &line) {
            m_lines.insert(id, {encoding, line});
            decodeNext();
            emit lineDecoded();
        });
}

} // namespace etcdscope
