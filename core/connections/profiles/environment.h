// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

/// What a cluster is used for. This decides how careful the window is.
struct Environment
{
    enum class Kind { Unspecified, Development, Test, Production, Own };

    Kind kind = Kind::Unspecified;
    QString label;  ///< shown beside the name; empty = the name of the kind
    QString colour; ///< "#rrggbb"; empty = the colour of the kind

    [[nodiscard]] bool isProduction() const { return kind == Kind::Production; }

    bool operator==(const Environment &) const = default;
};

} // namespace etcdscope
