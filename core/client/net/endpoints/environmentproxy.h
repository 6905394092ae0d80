// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QNetworkProxy>
#include <QProcessEnvironment>
#include <QUrl>

#include <optional>

namespace etcdscope {

/// The proxy that etcdctl would use for the https URL `url`, which may be NoProxy. Returns std::nullopt if
/// neither http_proxy nor https_proxy is set, in either letter case.
[[nodiscard]] std::optional<QNetworkProxy> environmentProxyFor(const QUrl &url,
                                                               const QProcessEnvironment &environment);

} // namespace etcdscope
