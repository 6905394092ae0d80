// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/validation/validator.h"

#include <optional>

namespace etcdscope {

class ProblemList;
class ValueDocument;
class ValueProblems;
class ViewerStack;

/// Shows the problems of an editor's value in the list below it and as marks in its text, and applies their
/// fixes. The value editor owns it.
class ProblemDisplay final
{
    Q_DISABLE_COPY_MOVE(ProblemDisplay)

public:
    /// All arguments are borrowed.
    ProblemDisplay(const ValueDocument &document, ValueProblems &problems, const ViewerStack &viewers,
                   ProblemList &list);

    /// Call it when the problems, the viewer or its text have changed.
    void update();
    /// What to validate: the document, with the decoded text if that is shown.
    [[nodiscard]] Validation validation() const;
    /// Whether the shown text is the validated text, so that the lines and columns of problems apply to it.
    [[nodiscard]] bool showsCheckedText() const;
    /// The first problem after the cursor, or else the first of all.
    [[nodiscard]] std::optional<Problem> nextProblem() const;
    /// Edits the shown text, unless that has changed since it was validated. Then validates again.
    void applyFix(const Problem &problem);

private:
    const ValueDocument &m_document;
    ValueProblems &m_problems;
    const ViewerStack &m_viewers;
    ProblemList &m_list;
};

} // namespace etcdscope
