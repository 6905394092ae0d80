// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

/// Options for validating a value outside an editor, as in an import or in `etcdscope check`.
struct CheckMode
{
    /// The value is a file to import or check. It is validated like a new value, more strictly than a stored
    /// one.
    bool isFile = false;
    bool isStrict = false; ///< comments and trailing commas in .json are errors
};

} // namespace etcdscope
