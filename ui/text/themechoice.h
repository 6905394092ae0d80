// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

enum class ThemeChoice {
    Automatic, ///< the program's own colours, light or dark like the desktop
    Light,
    Dark,
    System, ///< the style and colours of the desktop
};

} // namespace etcdscope
