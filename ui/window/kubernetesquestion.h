// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QMessageBox>

namespace etcdscope {

class KeySpace;
class Session;
class WriteEffects;

/// The question of a WriteGuard: it says what a Kubernetes API server will make of a write. Enter and Escape
/// never confirm it, because it appears just after the user has confirmed something else.
class KubernetesQuestion final : public QMessageBox
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KubernetesQuestion)

public:
    /// Gives the guard of a key space of `session` its question, unless it has one. The questions appear over
    /// `view`.
    static void install(Session &session, KeySpace &keys, QWidget &view);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    KubernetesQuestion(Session &session, const WriteEffects &effects, QWidget &view);

    QPushButton *m_confirm;
};

} // namespace etcdscope
