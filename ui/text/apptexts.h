// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

struct DefinitionError;

/// Says which definition file was skipped, with the line and the reason.
[[nodiscard]] QString skippedDefinitionText(const DefinitionError &error);

} // namespace etcdscope
