// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>

class QWidget;

namespace etcdscope {

class KeySpace;
class Session;

/// The confirmation that a WriteGuard asks for. It lists the risks of a write that no sheet has shown yet.
/// Enter and Escape never confirm it, because it appears just after the user has confirmed something else.
class WriteQuestion final
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::WriteQuestion)

public:
    /// Makes the WriteGuard of `keys` ask this question over `view`, unless the guard already has a question.
    static void install(Session &session, KeySpace &keys, QWidget &view);
};

} // namespace etcdscope
