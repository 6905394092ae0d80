// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>

class QWidget;

namespace etcdscope {

class KeySpace;
class Session;

/// The last confirmation before a risky write. It lists the risks that no earlier dialog has shown. Enter and
/// Escape never confirm it, because it appears just after the user has confirmed something else.
class WriteQuestion final
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::WriteQuestion)

public:
    /// Makes the WriteGuard of `keys` ask over `view` before risky writes, unless that is already set up.
    static void install(Session &session, KeySpace &keys, QWidget &view);
};

} // namespace etcdscope
