// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/diagnosis/connectiontest.h"
#include "ui/widgets/statusdot.h"

#include <functional>

namespace etcdscope {

[[nodiscard]] StatusDot::State dotOf(ConnectionTest::State state);
/// Formats a duration, such as "12 ms". Empty for 0, which means that the stage did not run.
[[nodiscard]] QString stageTimeText(qint64 microseconds);
[[nodiscard]] QString testedEndpointName(const ConnectionTest::EndpointResult &result);
/// Every stage of every endpoint on a line of its own, with the raw errors.
[[nodiscard]] QString testReport(const ConnectionTest &test);

/// Shows the server certificate of `result`, which must have one, and offers to accept it if that would help.
/// `accept` then gets the new list for TlsSettings::acceptedFingerprints. `accepted` is the current list.
void showServerCertificate(const ConnectionTest &test, const ConnectionTest::EndpointResult &result,
                           const QByteArrayList &accepted, QWidget *parent,
                           const std::function<void(const QByteArrayList &)> &accept);

} // namespace etcdscope
