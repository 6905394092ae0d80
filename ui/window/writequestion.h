// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>

class QWidget;

namespace etcdscope {

class KeySpace;
class Session;

/// The question of a WriteGuard: it shows the findings of a review that no sheet has shown. Enter and Escape
/// never confirm it, because it appears just after the user has confirmed something else.
class WriteQuestion final
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::WriteQuestion)

public:
    /// Gives the guard of a key space of `session` its question, unless it has one. The questions appear over
    /// `view`.
    static void install(Session &session, KeySpace &keys, QWidget &view);
};

} // namespace etcdscope
