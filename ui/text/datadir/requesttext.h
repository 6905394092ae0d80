// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/requestfilter.h"
#include "core/datadir/requestoutcome.h"

#include <QString>

namespace etcdscope {

/// What a request is about, in one line. Neither part has a control character or a value.
struct RequestSubjectText
{
    QString key = {};  ///< empty if the request has none
    QString note = {}; ///< follows the key, muted: "and 2 more", "694d9a3be5f1c20a, 60 s"

    [[nodiscard]] QString joined() const;
};

/// "Put", "Grant lease", "Add user".
[[nodiscard]] QString requestKindText(const LoggedRequest &request);
/// For a transaction: the key that `matches`, or else the first that it wrote, and what it did with that key.
[[nodiscard]] RequestSubjectText requestSubjectText(const LoggedRequest &request,
                                                    const RequestOutcome &outcome = {},
                                                    const RequestStepTest &matches = {});
/// "All requests", "Deletes".
[[nodiscard]] QString requestGroupText(RequestGroup group);
/// Sentences about the requests that a filter could not judge. Empty if it judged all.
[[nodiscard]] QString skippedRequestsText(const FilteredRequests &found);
/// For a search that found nothing: that the end of a lease may have escaped it. Empty if it cannot have.
[[nodiscard]] QString unfoundLeasesText(const RaftLog &log, const RequestFilter &filter);

} // namespace etcdscope
