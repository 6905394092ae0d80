// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

/// Translates the name of a format or of a type of keys, as core/values/content gives it: "gzip > Text",
/// "OID, String".
[[nodiscard]] QString formatName(const QString &english);

} // namespace etcdscope
