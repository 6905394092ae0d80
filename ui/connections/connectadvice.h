// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/diagnosis/connectiontest.h"
#include "ui/connections/connectform.h"

#include <functional>

namespace etcdscope {

/// What to tell a user whose connection has failed, and what to ask for.
struct ConnectAdvice
{
    QString cause;                       ///< one sentence
    QString remedy;                      ///< may be empty
    QList<ConnectForm::Part> parts = {}; ///< the most likely first
    QString fixText = {};                ///< for a button such as "Use https"; empty = there is none
    std::function<void(Profile &)> fix = {};
    bool mayNeedTunnel = false;
};

/// `result` must have a failed stage. `tried` are the settings with which it has failed.
[[nodiscard]] ConnectAdvice adviceFor(const ConnectionTest::EndpointResult &result,
                                      const SessionSettings &tried);

/// What the error of a session says about the stages, without a test.
[[nodiscard]] ConnectionTest::EndpointResult resultOfError(const Session &session, const Error &error);

/// The endpoint that has come furthest, because it tells best what is missing. Null if there is none.
[[nodiscard]] const ConnectionTest::EndpointResult *furthestOf(const ConnectionTest &test);

} // namespace etcdscope
