// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QString>

class QAction;

namespace etcdscope {

class ActionRegistry;
class Preferences;
class SessionView;

/// A tab's actions "Decrypt Kubernetes Objects…" and "Stop Decrypting", and its messages about the
/// EncryptionConfiguration. Owned by the view.
class DecryptionAction final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DecryptionAction)

public:
    DecryptionAction(SessionView &view, ActionRegistry &actions);

    /// Decrypts the tab's objects with this file. False if its session is not open yet.
    [[nodiscard]] bool useFile(const QString &path);

private:
    void watchEncryptionPreferences();
    void updateApplicability();
    void showEncryptionFileStatus(Preferences &preferences);

    SessionView &m_view;
    QAction *m_action;
    QAction *m_stop;
    bool m_saysSuccess = false; // the user has asked to decrypt, so confirm the next file that loads
};

} // namespace etcdscope
