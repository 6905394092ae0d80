// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

class FieldNote;

/// Says why the text cannot be sent as a token. Empty if it can, or if the text is empty.
[[nodiscard]] QString tokenProblem(const QString &token);
/// Shows tokenProblem() in `note`, or else the token's user and expiry. Never shows the token itself.
void describeToken(FieldNote &note, const QString &token);
/// Says that the cluster has refused the token, and when it expired if that is known.
[[nodiscard]] QString refusedTokenText(const QString &token);

} // namespace etcdscope
