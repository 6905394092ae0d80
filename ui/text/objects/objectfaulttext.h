// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/objects/objectreport.h"

#include <QCoreApplication>

namespace etcdscope {

/// What the window and the subcommand check say about a finding of Check Objects.
struct ObjectFaultText
{
    Q_DECLARE_TR_FUNCTIONS(ObjectAdvice)

public:
    /// The head of a group: "Stuck terminating".
    [[nodiscard]] static QString title(ObjectFault fault);
    [[nodiscard]] static QString summary(const ObjectFinding &finding);
    [[nodiscard]] static QString summary(const EncryptionFileFlaw &flaw);
};

} // namespace etcdscope
