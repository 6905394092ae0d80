// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/validation/problem.h"

#include <QCoreApplication>

namespace etcdscope {

/// The words for the validator's problems. They never quote a value.
struct ProblemText
{
    Q_DECLARE_TR_FUNCTIONS(ProblemText)

public:
    /// "“port” was a number and is now a string." An app's problem is followed by its effect.
    [[nodiscard]] static QString sentence(const Problem &problem);
    /// "line 218"; empty for a problem without a line.
    [[nodiscard]] static QString place(const Problem &problem);
    /// The label of the button: "Remove Quotes". Empty without a fix.
    [[nodiscard]] static QString fix(const Problem &problem);
    /// "Duplicate keys".
    [[nodiscard]] static QString checkName(Problem::Kind kind);
    /// "3 keys have new problems. 1 key was not checked." Empty for an empty report.
    [[nodiscard]] static QString summary(const ProblemReport &report);
    /// Empty if there are none.
    [[nodiscard]] static QString changedSecrets(const ProblemReport &report);

    /// A text of a definition in the UI language, if it is one of the built-in texts.
    [[nodiscard]] static QString appText(const QString &text);

private:
    [[nodiscard]] static QString cause(const Problem &problem);
    [[nodiscard]] static QString appCause(const Problem &problem);
    [[nodiscard]] static QString appTypes(const QString &names);
    [[nodiscard]] static QString typeName(Problem::Type type);
    [[nodiscard]] static QString changedType(const Problem &problem);
    [[nodiscard]] static QString whitespace(const Problem &problem);
    [[nodiscard]] static QString notChecked(const Problem &problem);
};

} // namespace etcdscope
