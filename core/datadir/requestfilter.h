// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/loggedrequest.h"
#include "core/preferences/formatrules.h"
#include "core/query/query.h"
#include "core/query/querytally.h"

#include <QByteArrayList>
#include <QtGlobal>

#include <atomic>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class RaftLog;

enum class RequestGroup {
    All,
    Deletes, ///< also transactions that have one
    Writes,  ///< puts, likewise
    Leases,
    Members, ///< also alarms and the cluster's version
    Access,  ///< also sign-ins
};

/// Chooses requests of a log.
/// - A request matches if one of its keys does, with the value if it puts one.
/// - The delete of a range also matches for a key inside it: one that the query spells out, or a matching
///   name that was put earlier in the log.
/// - The revocation of a lease matches if a matching name was put with that lease earlier in the log. It then
///   counts as a delete too.
/// - Plain text is also searched in the user, and in the name or id of what else the request is about.
struct RequestFilter
{
    Query query = {};
    RequestGroup group = RequestGroup::All;
    FormatRules rules = {};
    /// Only entries from this index to `lastIndex` are chosen. Earlier ones still tell of names and leases.
    qint64 firstIndex = 0;
    qint64 lastIndex = std::numeric_limits<qint64>::max();

    /// Between the two indexes.
    [[nodiscard]] bool takesAll() const
    {
        return query.kind() == Query::Kind::Empty && group == RequestGroup::All;
    }
};

struct FilteredRequests
{
    std::vector<quint32> rows = {}; ///< ascending
    QueryTally tally = {};          ///< counts the requests of the group, not keys
    qint64 unreadable = 0;          ///< rows that were not judged: their files changed, or they are Unknown
};

/// Lets another thread follow and cancel filterRequests().
struct RequestFilterProgress
{
    std::atomic<qint64> rows = 0; ///< that were looked at, of RaftLog::size()
    std::atomic<qint64> matches = 0;
    std::atomic<bool> isCancelled = false;
};

/// Blocks. Empty if it was cancelled.
[[nodiscard]] std::optional<FilteredRequests>
filterRequests(const RaftLog &log, const RequestFilter &filter,
               const std::shared_ptr<RequestFilterProgress> &progress);

/// Tells whether a filter matches one read, put or delete of a transaction. For one thread at a time.
using RequestStepTest = std::function<bool(const LoggedRequest::Step &)>;
/// Null if the filter takes all. `filter` is borrowed. A range matches only for keys that the query spells
/// out.
[[nodiscard]] RequestStepTest requestStepTest(const RequestFilter &filter);

/// The place of the first of `names` that the query matches without a value. Blocks.
[[nodiscard]] std::optional<qsizetype>
firstMatchingName(const QByteArrayList &names, const RequestFilter &filter,
                  const std::shared_ptr<std::atomic<bool>> &isCancelled);

} // namespace etcdscope
