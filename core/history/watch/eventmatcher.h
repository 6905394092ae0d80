// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/history/watch/watchevent.h"
#include "core/keys/query/fields/fieldcatalog.h"
#include "core/keys/query/filtermatcher.h"
#include "core/keys/query/query.h"
#include "core/keys/query/querytally.h"
#include "core/values/content/compare/changeline.h"
#include "core/values/preferences/formatrules.h"

#include <QByteArrayView>
#include <QStringList>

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

/// Matches watch events against a query. An event matches if its key matches before or after the change, so
/// the user sees a key stop matching or get deleted. For a deletion, @modified also matches the deletion's
/// revision. Use it on one worker at a time.
class EventMatcher final
{
    Q_DISABLE_COPY_MOVE(EventMatcher)

public:
    /// Returns what a list shows of an event besides its key. It is called on the worker.
    using RowTexts = std::function<QStringList(const WatchEvent &, const ChangeLine &)>;

    /// See QueryMatcher. Plain text is also searched in `rowTexts`.
    EventMatcher(const Query &query, const EventRules &rules, const StopToken &stop, RowTexts rowTexts = {});
    ~EventMatcher();

    /// `event` must not be a marker such as Missed. The verdict is unknown if it needs a lost previous value.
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
    std::optional<QueryMatcher> m_unhidden; // for plain text that withoutKey() has extended
    bool m_isOneWord = false;
};

/// Returns `filter` with one more condition, which excludes `key`. Empty if no condition can say that, as for
/// a wildcard pattern or a filter with a mistake.
[[nodiscard]] std::optional<QueryText> withoutKey(const Query &filter, const QByteArray &key);

/// Whether deleting a v2 directory at `revision` may have deleted a key that matches. The server does not
/// name those keys, so only `@key =` and a lower bound for @modified can rule that out.
[[nodiscard]] bool mayMatchInDirectory(const Query &query, QByteArrayView directory, qint64 revision);

/// The fields of the values of these events. Call it on a worker.
[[nodiscard]] FieldCatalog catalogOfEvents(const std::vector<WatchEvent> &events, const EventRules &rules);

} // namespace etcdscope
