// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

struct DefinitionError;

[[nodiscard]] QString skippedDefinitionText(const DefinitionError &error);

} // namespace etcdscope
