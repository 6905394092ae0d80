// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/diagnosis/connectiontest.h"
#include "ui/widgets/statusdot.h"

#include <functional>

namespace etcdscope {

[[nodiscard]] StatusDot::State dotOf(ConnectionTest::State state);
/// "12 ms"; empty for a stage that did not run.
[[nodiscard]] QString stageTimeText(qint64 microseconds);
[[nodiscard]] QString testedEndpointName(const ConnectionTest::EndpointResult &result);
/// Every stage of every endpoint on a line of its own, with the raw errors.
[[nodiscard]] QString testReport(const ConnectionTest &test);

/// Shows the certificate of `result`, which must have one. If accepting it would help, the user can do so.
/// `accept` then gets the new value of `accepted`, see TlsSettings::acceptedFingerprints.
void showServerCertificate(const ConnectionTest &test, const ConnectionTest::EndpointResult &result,
                           const QByteArrayList &accepted, QWidget *parent,
                           const std::function<void(const QByteArrayList &)> &accept);

} // namespace etcdscope
