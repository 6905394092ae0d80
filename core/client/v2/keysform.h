// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v2/keysapi.h"

namespace etcdscope::v2 {

/// Encodes everything but unreserved characters (RFC 3986, 2.3), because etcd refuses a form with a bare ';'.
[[nodiscard]] QByteArray percentEncoded(const QByteArray &text);

/// Returns the path of a request for `key`, such as "/keys/a%20b". A '/' at the end is kept.
[[nodiscard]] QByteArray keyPath(const QByteArray &key);

// These return the parameters of a request. An Error of kind Local or TooLarge means that the request must
// not be sent.
[[nodiscard]] QByteArray queryOf(const GetOptions &options);
[[nodiscard]] QByteArray queryOf(const PollOptions &options);
[[nodiscard]] Result<QByteArray> formOf(const SetOptions &options);
[[nodiscard]] Result<QByteArray> formOf(const QByteArray &value, std::optional<qint64> timeToLive);
[[nodiscard]] Result<QByteArray> queryOf(const RemoveOptions &options);

} // namespace etcdscope::v2
