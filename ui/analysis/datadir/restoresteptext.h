// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/commands/restorecommands.h"

#include <QCoreApplication>
#include <QString>

namespace etcdscope {

/// A RestoreStep in words. All texts are plain.
struct RestoreStepText
{
    Q_DECLARE_TR_FUNCTIONS(RestoreStepText)

public:
    [[nodiscard]] static RestoreStepText of(const RestoreStep &step, const RestoreTask &task,
                                            Installation installation);
    /// The note above the steps, which applies to all of them.
    [[nodiscard]] static QString generalAdvice(Installation installation);

    QString title = {};
    QString advice = {};

private:
    [[nodiscard]] static QString variableText(const QString &name);
    [[nodiscard]] static RestoreStepText ofKind(const RestoreStep &step, const RestoreTask &task,
                                                Installation installation);
};

} // namespace etcdscope
