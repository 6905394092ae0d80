// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/layout/framerow.h"

class QLineEdit;

namespace etcdscope {

/// Asks for a line, such as "12", or for a line and a column, such as "12:5". The value editor owns it.
class GoToLineBar final : public FrameRow
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(GoToLineBar)

public:
    explicit GoToLineBar(QWidget *parent);

    void open(int lineCount);

signals:
    /// Both count from 1. The line may be beyond the end of the text. closeRequested() follows.
    void chosen(int line, int column);
    /// The user has confirmed or closed the bar. The receiver must take the focus back and hide the bar.
    void closeRequested();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    QLineEdit *m_field;
};

} // namespace etcdscope
