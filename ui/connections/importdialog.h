// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/profiles/profileimport.h"
#include "core/profiles/profilestore.h"
#include "ui/connections/formgroup.h"

#include <QDialog>

class QLineEdit;
class QPlainTextEdit;
class QPushButton;

namespace etcdscope {

class MessageBar;

/// Lets the user import a text with addresses, etcdctl flags or variables, the variables of this program's
/// environment, or an exported file. Says which parts were not understood.
class ImportDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ImportDialog)

public:
    enum class Purpose {
        Connections, ///< to create a new connection, or several from a file
        FillForm,    ///< to fill the fields of an open form
    };

    explicit ImportDialog(Purpose purpose, QWidget *parent = nullptr);

    /// Says in one line which settings were found, without the password. Empty if there are none.
    [[nodiscard]] static QString understoodText(const ProfileImport &read);
    [[nodiscard]] static QString noteText(const ProfileImport::Note &note);

    /// Takes the contents of a chosen file. Emits fileRead(), after asking for a passphrase if one is needed.
    void takeFile(const QByteArray &bytes);
    void showProblem(const QString &text);
    /// Shows the result of importing a file.
    void showImported(const ProfileStore::Imported &imported);

signals:
    /// These are emitted when the dialog closes.
    void profileRead(const etcdscope::Profile &profile, const std::optional<QString> &password);
    void fileRead(const QByteArray &bytes);

private:
    void show(const ProfileImport &read);
    void offerExport();
    void chooseFile();
    void decrypt();
    void proceed();

    MessageBar *m_message;
    QPlainTextEdit *m_text;
    FieldNote *m_note;
    QPushButton *m_continue;
    QPushButton *m_cancel;
    ProfileImport m_read;
    bool m_isExportPasted = false;
    QWidget *m_unlocking; // the row that asks for the passphrase of m_encrypted
    QLineEdit *m_passphrase;
    QByteArray m_encrypted;
    Call<QByteArray> m_decrypting;
};

} // namespace etcdscope
