// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/preferences/formatrules.h"
#include "core/query/fieldcatalog.h"
#include "core/query/filtermatcher.h"
#include "core/query/query.h"
#include "core/query/querytally.h"
#include "core/watch/watchevent.h"

#include <atomic>
#include <memory>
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
/// matching, or is deleted, is seen. Use it on one worker at a time.
class EventMatcher final
{
    Q_DISABLE_COPY_MOVE(EventMatcher)

public:
    /// See QueryMatcher.
    EventMatcher(const Query &query, const EventRules &rules,
                 const std::shared_ptr<std::atomic<bool>> &isCancelled);
    ~EventMatcher();

    /// `event` is no marker. It stays open if it depends on a former value that is not known.
    [[nodiscard]] FilterVerdict match(const WatchEvent &event);
    [[nodiscard]] QueryTally takeTally();

private:
    FilterMatcher m_ofV3;
    FilterMatcher m_ofV2;
};

/// The fields of the values of these events. Call it on a worker.
[[nodiscard]] FieldCatalog catalogOfEvents(const std::vector<WatchEvent> &events, const EventRules &rules);

} // namespace etcdscope
