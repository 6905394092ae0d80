// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/preferences/formatrules.h"
#include "core/query/fieldcatalog.h"
#include "core/query/filtermatcher.h"
#include "core/query/query.h"
#include "core/query/querytally.h"
#include "core/values/changeline.h"
#include "core/watch/watchevent.h"

#include <QByteArrayView>
#include <QStringList>

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// The formats that the user chose, for each API of a session.
struct EventRules
{
    FormatRules ofV3 = {};
    FormatRules ofV2 = {};

    [[nodiscard]] const FormatRules &of(const WatchEvent &event) const { return event.isOfV2 ? ofV2 : ofV3; }
};

/// Judges events by a query. An event matches if its key does before or after it. So a key that stops
/// matching, or is deleted, is seen. For @modified, a deletion also has its own revision. Use it on one
/// worker at a time.
class EventMatcher final
{
    Q_DISABLE_COPY_MOVE(EventMatcher)

public:
    /// Returns what a list shows of an event besides its key. It is called on the worker.
    using RowTexts = std::function<QStringList(const WatchEvent &, const ChangeLine &)>;

    /// See QueryMatcher. Plain text is also searched in `rowTexts`.
    EventMatcher(const Query &query, const EventRules &rules,
                 const std::shared_ptr<std::atomic<bool>> &isCancelled, RowTexts rowTexts = {});
    ~EventMatcher();

    /// `event` is no marker. It stays open if it depends on a former value that is not known.
    [[nodiscard]] FilterVerdict match(const WatchEvent &event);
    [[nodiscard]] QueryTally takeTally();

private:
    [[nodiscard]] FilterVerdict matchKey(const WatchEvent &event);
    [[nodiscard]] bool rowHasText(const WatchEvent &event);

    const Query m_query;
    const EventRules m_rules;
    const RowTexts m_rowTexts;
    FilterMatcher m_ofV3;
    FilterMatcher m_ofV2;
    std::optional<QueryMatcher> m_inRow;
    bool m_isOneWord = false;
};

/// Whether the deletion of a directory at `revision` may have taken a key that matches. The store does not
/// name those keys, so only `@key =` and a lower bound for @modified can rule that out.
[[nodiscard]] bool mayMatchInDirectory(const Query &query, QByteArrayView directory, qint64 revision);

/// The fields of the values of these events. Call it on a worker.
[[nodiscard]] FieldCatalog catalogOfEvents(const std::vector<WatchEvent> &events, const EventRules &rules);

} // namespace etcdscope
