// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/loggedrequest.h"
#include "core/base/async/stoptoken.h"
#include "core/keys/query/query.h"
#include "core/keys/query/querytally.h"
#include "core/values/preferences/formatrules.h"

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
    Deletes, ///< deletes, and transactions that contain one
    Writes,  ///< puts, and transactions that contain one
    Leases,
    Members, ///< membership changes, new leaders, alarms and the cluster version
    Access,  ///< requests about authentication, users and roles, and sign-ins
};

/// Selects requests of a WAL.
/// - A request matches if one of its keys does. For a put, the query also sees the value.
/// - A range delete also matches if the range contains a key that is written literally in the query, or a
///   matching key that was put earlier in the WAL.
/// - A lease revocation matches if a matching key was put with that lease earlier in the WAL. It then also
///   counts as a delete.
/// - Plain text is also searched in the user name, and in the name or ID of the request's subject.
struct RequestFilter
{
    Query query = {};
    RequestGroup group = RequestGroup::All;
    FormatRules rules = {};
    /// Only entries from `firstIndex` to `lastIndex` match. Earlier ones are still read for keys and leases.
    qint64 firstIndex = 0;
    qint64 lastIndex = std::numeric_limits<qint64>::max();

    [[nodiscard]] bool takesAll() const
    {
        return query.kind() == Query::Kind::Empty && group == RequestGroup::All;
    }
};

struct FilteredRequests
{
    std::vector<quint32> rows = {}; ///< ascending
    QueryTally tally = {};          ///< counts the requests that the query was tested on, not their keys
    qint64 unreadable = 0; ///< rows that were skipped because their file changed or they cannot be decoded
};

/// Lets another thread read the progress of filterRequests().
struct RequestFilterProgress
{
    std::atomic<qint64> rows = 0; ///< the rows checked so far, out of RaftLog::size()
    std::atomic<qint64> matches = 0;
};

/// Blocks. Empty if it was cancelled.
[[nodiscard]] std::optional<FilteredRequests>
filterRequests(const RaftLog &log, const RequestFilter &filter,
               const std::shared_ptr<RequestFilterProgress> &progress, const StopToken &stop = {});

/// Returns whether a filter matches one range, put or delete of a transaction. Not thread-safe.
using RequestStepTest = std::function<bool(const LoggedRequest::Step &)>;
/// Null if the filter matches everything. `filter` must outlive the result. A range delete matches a key
/// inside it only if that key is written literally in the query.
[[nodiscard]] RequestStepTest requestStepTest(const RequestFilter &filter);

/// The index of the first key in `names` that matches the query by name alone. Blocks.
[[nodiscard]] std::optional<qsizetype> firstMatchingName(const QByteArrayList &names,
                                                         const RequestFilter &filter, const StopToken &stop);

} // namespace etcdscope
