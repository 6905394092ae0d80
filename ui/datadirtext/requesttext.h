// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

struct FilteredRequests;
struct LoggedRequest;
enum class RequestGroup;

/// What a request is about, in one line. Neither part has a control character or a value.
struct RequestSubjectText
{
    QString key = {};  ///< empty if the request has none
    QString note = {}; ///< follows the key, muted: "and 2 more", "694d9a3be5f1c20a, 60 s"

    [[nodiscard]] QString joined() const;
};

/// "Put", "Grant lease", "Add user".
[[nodiscard]] QString requestKindText(const LoggedRequest &request);
[[nodiscard]] RequestSubjectText requestSubjectText(const LoggedRequest &request);
/// "All requests", "Deletes".
[[nodiscard]] QString requestGroupText(RequestGroup group);
/// Sentences about the requests that a filter could not judge. Empty if it judged all.
[[nodiscard]] QString skippedRequestsText(const FilteredRequests &found);

} // namespace etcdscope
