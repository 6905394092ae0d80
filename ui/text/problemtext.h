// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/validation/problem.h"

#include <QCoreApplication>

namespace etcdscope {

/// User-visible texts for the problems that the validator finds. They never quote a value.
struct ProblemText
{
    Q_DECLARE_TR_FUNCTIONS(ProblemText)

public:
    /// "“port” was a number and is now a string." For a broken app rule, the effect on the app is appended.
    [[nodiscard]] static QString sentence(const Problem &problem);
    /// "line 218"; empty for a problem without a line.
    [[nodiscard]] static QString locationText(const Problem &problem);
    /// The label of the quick-fix button, such as "Remove Quotes". Empty if the problem has no fix.
    [[nodiscard]] static QString fixLabel(const Problem &problem);
    /// The display name of a kind of check, such as "Duplicate keys".
    [[nodiscard]] static QString checkName(Problem::Kind kind);
    /// Counts the keys with new problems and the keys that were not checked. Empty if there are neither.
    [[nodiscard]] static QString summary(const ProblemReport &report);
    /// "This changes 2 secrets." Empty if no secret changes.
    [[nodiscard]] static QString changedSecrets(const ProblemReport &report);

    /// Translates a text from a built-in app definition. Any other text is returned unchanged.
    [[nodiscard]] static QString appText(const QString &text);
    /// sentence() without the effect that an app definition adds.
    [[nodiscard]] static QString causeSentence(const Problem &problem);

private:
    [[nodiscard]] static QString appCauseSentence(const Problem &problem);
    [[nodiscard]] static QString expectedTypesText(const QString &names);
    [[nodiscard]] static QString typeName(Problem::Type type);
    [[nodiscard]] static QString changedTypeSentence(const Problem &problem);
    [[nodiscard]] static QString whitespaceSentence(const Problem &problem);
    [[nodiscard]] static QString notCheckedSentence(const Problem &problem);
};

} // namespace etcdscope
