// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"

#include <QByteArray>

namespace etcdscope::v2 {

/// Returns the kind of error for an errorCode of etcd. If the code is unknown, the HTTP status decides.
[[nodiscard]] ErrorKind kindOfCode(int v2Code, int httpStatus);

/// Makes an Error from an answer that is not a success. The body may be etcd's JSON (there is one format for
/// keys and one for other paths), or plain text of a proxy. The fate is MaybeSent when the server itself did
/// not know the outcome (5xx).
[[nodiscard]] Error errorOfAnswer(int httpStatus, const QByteArray &body);

/// Returns the error for the log. etcd repeats values in its message when a comparison fails; these are
/// removed.
[[nodiscard]] Error withoutValues(const Error &error);

} // namespace etcdscope::v2
