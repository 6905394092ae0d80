// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v2/client.h"

#include <QJsonObject>
#include <QStringList>

namespace etcdscope::v2 {

/// Returns the JSON object in the answer's body. An error of kind Protocol when there is none.
[[nodiscard]] Result<QJsonObject> objectOf(const Result<Response> &response);

/// Converts a JSON list of texts. etcd writes `null` for an empty list.
[[nodiscard]] QStringList textsOf(const QJsonValue &value);

/// The context for chained() and onWorker(). It cannot be the client, which answers its calls after its end.
[[nodiscard]] QObject *lastingContext();

[[nodiscard]] Request jsonRequest(Request::Verb verb, const QByteArray &path, const QJsonObject &body);

} // namespace etcdscope::v2
