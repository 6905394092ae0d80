// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/requestfilter.h"
#include "core/analysis/datadir/requestoutcome.h"

#include <QString>

namespace etcdscope {

/// The key or other subject of a WAL request, for one line. Neither part has a control character or a value.
struct RequestSubjectText
{
    QString key = {};  ///< empty if the request has none
    QString note = {}; ///< follows the key, muted: "and 2 more", "694d9a3be5f1c20a, 60 s"

    [[nodiscard]] QString joined() const;
};

/// "Put", "Grant lease", "Add user".
[[nodiscard]] QString requestKindText(const LoggedRequest &request);
/// For a transaction, names the key that `matches` accepts, or else the first written key, and its operation.
[[nodiscard]] RequestSubjectText requestSubjectText(const LoggedRequest &request,
                                                    const RequestOutcome &outcome = {},
                                                    const RequestStepTest &matches = {});
[[nodiscard]] QString requestGroupText(RequestGroup group);
/// Sentences about the requests that a filter could not search. Empty if there are none.
[[nodiscard]] QString skippedRequestsText(const FilteredRequests &found);
/// For a search without matches: warns that it can miss a key that was deleted with its lease, if the key's
/// put is not in the WAL. Empty if that cannot apply.
[[nodiscard]] QString unfoundLeasesText(const RaftLog &log, const RequestFilter &filter);

} // namespace etcdscope
