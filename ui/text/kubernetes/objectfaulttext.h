// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/kubernetes/objectreport.h"

#include <QCoreApplication>

namespace etcdscope {

/// The texts for a problem that Check Objects has found in a Kubernetes object, for the GUI and the CLI.
struct ObjectFaultText
{
    Q_DECLARE_TR_FUNCTIONS(ObjectAdvice)

public:
    /// The heading for all objects with this problem, such as "Stuck terminating".
    [[nodiscard]] static QString title(ObjectFault fault);
    [[nodiscard]] static QString summary(const ObjectFinding &finding);
    [[nodiscard]] static QString summary(const EncryptionFileFlaw &flaw);
};

} // namespace etcdscope
