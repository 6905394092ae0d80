// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/client/net/tls/tlssettings.h"
#include "core/connections/profiles/certificatesearch.h"

#include <QObject>
#include <QTimer>

#include <array>
#include <optional>

class QComboBox;
class QLineEdit;
class QPushButton;

namespace etcdscope {

class FieldNote;
class FileField;
class FormLayout;

/// The rows of a form for the CA certificate, the client certificate, its key and the passphrase. Each file
/// is described below its field. Several files or a folder can be dropped, and are sorted into the fields.
class CertificateFields final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CertificateFields)

public:
    /// Adds the rows to `layout`, whose widget becomes the parent. Object names begin with `prefix`.
    CertificateFields(FormLayout &layout, const QByteArray &prefix);

    /// Only the three file paths of the result are set.
    [[nodiscard]] TlsSettings files() const;
    void setFiles(const TlsSettings &files);
    /// Empty if the user has typed no passphrase, or if no file needs one.
    [[nodiscard]] std::optional<QString> passphrase() const;
    void setPassphrase(const QString &passphrase);
    /// If true, the paths are on the SSH server: they are used as typed, and the files are not read.
    void setRemote(bool isRemote);
    void hideUnneededPassphrase();
    /// The certificates that the server has sent. They decide which of several dropped CAs is proposed.
    void setServerChain(const QList<QSslCertificate> &chain) { m_serverChain = chain; }
    /// Files that are dropped anywhere on `area` are sorted into the fields too.
    void acceptDropsOn(QWidget &area);
    void describeFiles();
    void focusFirst();

signals:
    void changed();
    void fileReadingStarted();
    void filesDropped();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void chooseFolder();
    void searchForCertificates(const QStringList &paths);
    void showSearchResult(const CertificateSearch &found);
    void useClient(const CertificateSearch::Client &client);

    struct Row
    {
        FileField *field = nullptr;
        FieldNote *note = nullptr;
        bool hasProblem = false;
    };
    std::array<Row, 3> m_rows; // CA, certificate, key
    QLineEdit *m_passphrase;
    QComboBox *m_choice;
    QPushButton *m_folder;
    FieldNote *m_searchNote;
    QList<CertificateSearch::Client> m_clients;
    QList<QSslCertificate> m_serverChain;
    bool m_isRemote = false;
    bool m_hidesPassphrase = false;
    Call<void> m_searching;
    Call<void> m_reading;
    QTimer m_rest; // delays reading the files until the user stops typing
};

} // namespace etcdscope
