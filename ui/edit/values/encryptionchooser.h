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

/// The "Decrypt Secrets with" control, which chooses the EncryptionConfiguration file of one key space. An
/// unusable file only gets a warning icon; the tooltip and the tab's message bar say why. The loaded keys
/// appear in FormatRules::encryptionKeys(), and Preferences::changed() announces them.
class EncryptionChooser final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EncryptionChooser)

public:
    /// `preferences` may be destroyed before the chooser.
    explicit EncryptionChooser(Preferences &preferences, QWidget *parent = nullptr);
    ~EncryptionChooser() override;

    void chooseFile();

private:
    void refresh();

    QPointer<Preferences> m_preferences;
    QPushButton *m_button;
    QMenu *m_menu;
};

/// Opens a file dialog, and passes the file to Preferences::chooseEncryptionFile(). The tab reports errors.
void askForEncryptionFile(Preferences &preferences, QWidget &parent);

/// Adds a "Choose EncryptionConfiguration…" button to `bar`, for the caller to connect. For a value that is
/// encrypted by KMS, no file helps, so it returns null.
[[nodiscard]] QPushButton *addEncryptionFileButton(MessageBar &bar, DecryptionProblem problem);

} // namespace etcdscope
