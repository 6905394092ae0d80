// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/connections/profiles/profileimport.h"
#include "core/connections/profiles/profilestore.h"
#include "core/text/charset.h"
#include "ui/connections/form/formgroup.h"

#include <QDialog>

class QLineEdit;
class QPlainTextEdit;
class QPushButton;

namespace etcdscope {

class CharsetBox;
class MessageBar;
struct WholeText;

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

    /// Reads a file. For exported connections it emits fileRead(), after asking for a passphrase or a
    /// character set if one is needed. Any other file is read like a pasted text.
    void takePath(const QString &path);
    void showProblem(const QString &text);
    /// Shows the result of importing a file.
    void showImported(const ProfileStore::Imported &imported);

signals:
    /// These are emitted when the dialog closes.
    void profileRead(const etcdscope::Profile &profile, const std::optional<QString> &password);
    void fileRead(const QByteArray &bytes);

private:
    void show(const ProfileImport &read);
    void readText();
    void readCommands(const QString &text);
    void takeText(const WholeText &text);
    void takeExport(const QByteArray &bytes);
    void offerExport(const QByteArray &bytes);
    void chooseFile();
    void readFile(std::optional<Charset> charset);
    void decrypt();
    void proceed();

    MessageBar *m_message;
    QPlainTextEdit *m_text;
    FieldNote *m_note;
    QPushButton *m_continue;
    QPushButton *m_cancel;
    const Purpose m_purpose;
    ProfileImport m_read;
    QByteArray m_export;  // that Continue imports
    QWidget *m_unlocking; // the row that asks for the passphrase of m_encrypted
    QLineEdit *m_passphrase;
    QWidget *m_charsetRow; // shown while the file at m_path is not UTF-8
    CharsetBox *m_charset;
    QString m_path;
    QByteArray m_encrypted;
    Call<void> m_reading;
    Call<void> m_parsing;
    Call<QByteArray> m_decrypting;
};

} // namespace etcdscope
