// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QPointer>
#include <QWidget>

class QMenu;
class QPushButton;

namespace etcdscope {

class MessageBar;
class Preferences;
enum class DecryptionProblem;

/// "Decrypt Secrets with", and the choice of the EncryptionConfiguration of one key space: a file, another
/// one, or none. It is one line high, so it only marks a file that cannot be used; its tooltip and the tab's
/// bar say why. The keys arrive in
/// FormatRules::encryptionKeys(), and Preferences::changed() announces them.
class EncryptionChooser final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EncryptionChooser)

public:
    /// `preferences` may end before the chooser does.
    explicit EncryptionChooser(Preferences &preferences, QWidget *parent = nullptr);
    ~EncryptionChooser() override;

    /// Asks for a file, as "Choose a File…" does.
    void chooseFile();

private:
    void refresh();

    QPointer<Preferences> m_preferences;
    QPushButton *m_button;
    QMenu *m_menu;
};

/// Opens a file dialog, and gives the file to Preferences::chooseEncryptionFile(). The tab says if that
/// fails.
void askForEncryptionFile(Preferences &preferences, QWidget &parent);

/// Adds "Choose EncryptionConfiguration…" to the message of the bar, for the caller to connect. Null if no
/// file can help.
[[nodiscard]] QPushButton *offerEncryptionFile(MessageBar &bar, DecryptionProblem problem);

} // namespace etcdscope
