// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/diagnosis/connectiontest.h"
#include "ui/connections/connectform.h"

#include <functional>

namespace etcdscope {

/// The explanation of a failed connection, and the form fields that can fix it.
struct ConnectAdvice
{
    QString cause;                       ///< one sentence
    QString remedy;                      ///< may be empty
    QList<ConnectForm::Part> parts = {}; ///< the fields to show, the most likely fix first
    QString fixText = {};                ///< for a button such as "Use https"; empty = there is none
    std::function<void(Profile &)> fix = {};
    bool mayNeedTunnel = false;
    bool isFixRisky = false; ///< `fix` needs a button of its own, so that Enter does not choose it
};

/// `result` must have a failed stage. `tried` are the settings with which it has failed.
[[nodiscard]] ConnectAdvice adviceFor(const ConnectionTest::EndpointResult &result,
                                      const SessionSettings &tried);

/// Builds a test result from a session's error, without running a ConnectionTest.
[[nodiscard]] ConnectionTest::EndpointResult resultOfError(const Session &session, const Error &error);

/// Returns the endpoint that passed the most stages, since its failure is the most telling. Null if none.
[[nodiscard]] const ConnectionTest::EndpointResult *furthestOf(const ConnectionTest &test);

} // namespace etcdscope
