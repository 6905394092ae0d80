// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/validation/document.h"

// INI has no standard. These functions know where its dialects differ.

namespace etcdscope {

/// Whether this is an ordinary `.ini` file, unlike MySQL's (bare names) or WireGuard's (repeated sections).
[[nodiscard]] bool isCommonIni(const Document &document);
/// Whether this is a file of systemd or uWSGI, which make a list of any setting that is repeated.
[[nodiscard]] bool repeatsAnySetting(const Document &document);
/// Whether MySQL, PHP, git or Jetty make a list of this setting when it is repeated.
[[nodiscard]] bool isListSetting(const std::string &name);

/// Returns the name that has probably lost its "=": the only one without a value in the file. Else null.
[[nodiscard]] const Datum *findLoneSwitch(const Document &document);
/// Returns a section header that is indented below a value, or null. Python reads it as part of that value.
[[nodiscard]] const Datum *findIndentedSection(const Document &document);

} // namespace etcdscope
