// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

/// Options for validating a value outside an editor, as in an import or in `etcdscope check`.
struct CheckMode
{
    /// The value is a file to import or check, so it is validated as strictly as a new value.
    bool isFile = false;
    bool isStrict = false; ///< comments and trailing commas in .json are errors
};

} // namespace etcdscope
