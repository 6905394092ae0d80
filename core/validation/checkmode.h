// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

/// How a value is judged that nobody is editing.
struct CheckMode
{
    /// It is about to be imported, so it gets the verdict of the import's preview, without the excuses of
    /// stored values.
    bool isFile = false;
    bool isStrict = false; ///< comments and trailing commas in .json are errors
};

} // namespace etcdscope
