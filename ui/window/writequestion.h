// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QMessageBox>

namespace etcdscope {

class KeySpace;
class Session;
struct WriteFindings;

/// The question of a WriteGuard: it shows the findings of a review that no sheet has shown. Enter and Escape
/// never confirm it, because it appears just after the user has confirmed something else.
class WriteQuestion final : public QMessageBox
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WriteQuestion)

public:
    /// Gives the guard of a key space of `session` its question, unless it has one. The questions appear over
    /// `view`.
    static void install(Session &session, KeySpace &keys, QWidget &view);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    WriteQuestion(Session &session, const WriteFindings &findings, QWidget &view);

    QPushButton *m_confirm;
};

} // namespace etcdscope
