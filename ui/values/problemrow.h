// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/noteline.h"

namespace etcdscope {

/// The row below a value that shows its error in full. A click anywhere in it emits linkClicked().
class ProblemRow final : public NoteLine
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ProblemRow)

public:
    ProblemRow(const QString &name, QWidget *parent);

    /// An empty text hides the row.
    void setProblem(const QString &text);

protected:
    void mousePressEvent(QMouseEvent *event) override;

private:
    QString m_problem;
};

} // namespace etcdscope
