// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/form/certificatefields.h"

#include "core/base/async/onworker.h"
#include "core/client/net/tls/tlsfiles.h"
#include "ui/connections/form/formgroup.h"
#include "ui/connections/tlstext.h"
#include "ui/widgets/fields/filefield.h"
#include "ui/widgets/fields/passwordfield.h"

#include <QComboBox>
#include <QDropEvent>
#include <QFileInfo>
#include <QLineEdit>
#include <QMimeData>
#include <QPushButton>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

enum CertificateRow { AuthorityRow, ClientRow, KeyRow };

constexpr int typingPause = 200; // milliseconds without typing before the files are read

} // namespace

CertificateFields::CertificateFields(FormLayout &layout, const QByteArray &prefix)
    : QObject(layout.parentWidget())
    , m_passphrase(
          named(new QLineEdit(layout.parentWidget()), (prefix + ".passphrase").constData(), tr("Passphrase")))
    , m_choice(named(new QComboBox(layout.parentWidget()), (prefix + ".clients").constData(),
                     tr("Certificates found")))
    , m_folder(named(new QPushButton(tr("Find Certificates in &Folder…"), layout.parentWidget()),
                     (prefix + ".findFiles").constData(), tr("Find Certificates in &Folder…")))
    , m_searchNote(new FieldNote(m_folder))
{
    const auto addFile = [&](CertificateRow row, const char *name, const QString &label,
                             const QString &empty) {
        auto *const field =
            new FileField((prefix + name).constData(), withoutMnemonic(label), layout.parentWidget());
        m_rows[row] = {field, new FieldNote(field->line())};
        QLabel *const text = plainLabel(label, layout.parentWidget());
        text->setBuddy(field->line());
        layout.addRow(text, field);
        layout.addRow(QString(), m_rows[row].note);
        field->line()->setPlaceholderText(empty);
        field->line()->installEventFilter(this);
        connect(field, &FileField::changed, &m_rest, qOverload<>(&QTimer::start));
        connect(field, &FileField::changed, this, &CertificateFields::changed);
    };
    addFile(AuthorityRow, ".authority", tr("&CA certificate"), tr("Drop files or a folder"));
    addFile(ClientRow, ".certificate", tr("Client c&ertificate"), tr("None"));
    addFile(KeyRow, ".key", tr("Client &key"), tr("None"));
    layout.addRow(tr("Passp&hrase:"), m_passphrase);
    layout.addRow(tr("Certificates found"), m_choice);
    layout.addRow(QString(), m_searchNote);
    layout.addRow(QString(), m_folder);

    m_rows[AuthorityRow].field->line()->setToolTip(tr("Without a file, the system's certificates are used."));
    makePasswordField(*m_passphrase);
    m_passphrase->setPlaceholderText(tr("Saved, or asked for"));
    m_choice->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_choice->setPlaceholderText(tr("Select a certificate"));
    m_choice->hide();
    m_folder->setAutoDefault(false);
    m_folder->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    m_rest.setSingleShot(true);
    m_rest.setInterval(typingPause);
    connect(&m_rest, &QTimer::timeout, this, &CertificateFields::describeFiles);
    connect(m_passphrase, &QLineEdit::textChanged, &m_rest, qOverload<>(&QTimer::start));
    connect(m_passphrase, &QLineEdit::textChanged, this, &CertificateFields::changed);
    connect(m_folder, &QPushButton::clicked, this, &CertificateFields::chooseFolder);
    connect(m_choice, &QComboBox::activated, this, [this](int index) { useClient(m_clients.at(index)); });
}

TlsSettings CertificateFields::files() const
{
    const auto pathIn = [this](CertificateRow row) {
        return m_isRemote ? m_rows[row].field->line()->text().trimmed() : m_rows[row].field->path();
    };
    TlsSettings files;
    files.authorityFile = pathIn(AuthorityRow);
    files.certificateFile = pathIn(ClientRow);
    files.keyFile = pathIn(KeyRow);
    return files;
}

void CertificateFields::setFiles(const TlsSettings &files)
{
    for (const auto &[row, path] : {std::pair{AuthorityRow, files.authorityFile},
                                    {ClientRow, files.certificateFile},
                                    {KeyRow, files.keyFile}})
        m_rows[row].field->line()->setText(m_isRemote ? path : QDir::toNativeSeparators(path));
    describeFiles();
}

std::optional<QString> CertificateFields::passphrase() const
{
    const bool isTyped = m_passphrase->isEnabled() && !m_passphrase->text().isEmpty();
    return isTyped ? std::optional(m_passphrase->text()) : std::nullopt;
}

void CertificateFields::setPassphrase(const QString &passphrase)
{
    m_passphrase->setText(passphrase);
}

void CertificateFields::setRemote(bool isRemote)
{
    m_isRemote = isRemote;
    m_folder->setVisible(!isRemote);
    for (const Row &row : m_rows)
        row.field->setBrowsable(!isRemote);
    describeFiles();
}

void CertificateFields::hideUnneededPassphrase()
{
    m_hidesPassphrase = true;
    m_passphrase->setPlaceholderText({});
    m_passphrase->hide();
}

void CertificateFields::acceptDropsOn(QWidget &area)
{
    area.setAcceptDrops(true);
    area.installEventFilter(this);
}

void CertificateFields::focusFirst()
{
    const auto *const wrong = std::ranges::find(std::as_const(m_rows), true, &Row::hasProblem);
    if (m_hidesPassphrase && !m_passphrase->isHidden())
        m_passphrase->setFocus();
    else
        (wrong == m_rows.cend() ? m_rows.front() : *wrong).field->line()->setFocus();
}

bool CertificateFields::eventFilter(QObject *watched, QEvent *event)
{
    if (m_isRemote || (event->type() != QEvent::DragEnter && event->type() != QEvent::DragMove &&
                       event->type() != QEvent::Drop))
        return false;
    auto *const drop =
        static_cast<QDropEvent *>(event); // NOLINT(cppcoreguidelines-pro-type-static-cast-downcast)
    QStringList paths;
    for (const QUrl &url : drop->mimeData()->urls())
        paths += url.toLocalFile();
    if (paths.isEmpty() || paths.contains(QString()))
        return false;
    if (qobject_cast<QLineEdit *>(watched) && paths.size() == 1 && !QFileInfo(paths.first()).isDir())
        return false;                    // the field itself handles a single file
    drop->setDropAction(Qt::CopyAction); // with MoveAction, the source would delete the files
    drop->accept();
    if (event->type() == QEvent::Drop) {
        emit filesDropped();
        // A single dropped file may be the key for the certificate already entered, so search both.
        const bool isOneFile = paths.size() == 1 && !QFileInfo(paths.first()).isDir();
        if (isOneFile && files().keyFile.isEmpty() && !files().certificateFile.isEmpty())
            paths += files().certificateFile;
        searchForCertificates(paths);
    }
    return true;
}

void CertificateFields::chooseFolder()
{
    QFileDialog *const dialog = newFileDialog(m_folder, tr("Certificate Folder"), QFileDialog::Directory);
    dialog->setObjectName(QStringLiteral("form.files"));
    connect(dialog, &QFileDialog::fileSelected, this,
            [this](const QString &folder) { searchForCertificates({folder}); });
    dialog->open();
}

void CertificateFields::searchForCertificates(const QStringList &paths)
{
    m_searchNote->explain(tr("Reading files…"));
    m_searching = onWorker(
        this, [paths, chain = m_serverChain] { return CertificateSearch::searchPaths(paths, chain); },
        [this](const CertificateSearch &found) { showSearchResult(found); });
}

void CertificateFields::showSearchResult(const CertificateSearch &found)
{
    m_clients = found.clients;
    m_choice->clear();
    for (const CertificateSearch::Client &client : found.clients) {
        const QString file = QFileInfo(client.certificateFile).fileName();
        m_choice->addItem(
            client.certificate.isNull()
                ? file
                : tr("%1: %2", "a file, its certificate").arg(file, certificateText(client.certificate)));
    }
    m_choice->setVisible(found.clients.size() > 1);
    if (found.hasTooManyFiles)
        m_searchNote->complain(
            tr("Too many files (over %1). Choose the certificate folder.").arg(CertificateSearch::maxFiles));
    else if (found.clients.isEmpty() && found.authorityFile.isEmpty())
        m_searchNote->complain(tr("No CA certificate or client certificate was found in these files."));
    else
        m_searchNote->explain({});

    if (!found.authorityFile.isEmpty())
        m_rows[AuthorityRow].field->setPath(found.authorityFile);
    // Preselect the only client-only certificate. The other certificates usually belong to members.
    const bool isClear =
        std::ranges::count(found.clients, true, &CertificateSearch::Client::isForClientsOnly) == 1;
    if (found.clients.size() == 1 || isClear) {
        m_choice->setCurrentIndex(0);
        useClient(found.clients.first());
    } else if (!found.clients.isEmpty()) {
        m_choice->setFocus();
    }
}

void CertificateFields::useClient(const CertificateSearch::Client &client)
{
    TlsSettings chosen = files();
    if (!client.authorityFile.isEmpty())
        chosen.authorityFile = client.authorityFile;
    chosen.certificateFile = client.certificateFile;
    chosen.keyFile = client.keyFile == client.certificateFile ? QString() : client.keyFile;
    setFiles(chosen);
}

/// Reads the files on a worker, because trying a passphrase is slow by design.
void CertificateFields::describeFiles()
{
    m_rest.stop();
    emit fileReadingStarted();
    TlsSettings typed = files();
    typed.isOnSshHost = m_isRemote && !typed.files().isEmpty();
    if (!typed.certificateFile.isEmpty() || !typed.keyFile.isEmpty())
        m_passphrase->setEnabled(true);
    m_reading.cancel();
    const auto show = [this](const std::pair<TlsFacts, bool> &read) {
        const auto &[all, isEncrypted] = read;
        m_passphrase->setEnabled(all.mayNeedPassphrase);
        m_passphrase->setVisible(!m_hidesPassphrase || isEncrypted);
        for (const auto &[row, facts] :
             {std::pair{AuthorityRow, all.authority}, {ClientRow, all.certificate}, {KeyRow, all.key}}) {
            m_rows[row].hasProblem = facts.isProblem;
            if (facts.isProblem)
                m_rows[row].note->complain(facts.text);
            else
                m_rows[row].note->explain(facts.text);
        }
    };
    if (typed.files().isEmpty() || typed.isOnSshHost) {
        show({tlsFacts(typed, {}), typed.isOnSshHost});
        return;
    }
    m_reading = onWorker(
        this,
        [typed, passphrase = m_passphrase->text()] {
            return std::pair(tlsFacts(typed, passphrase), !TlsFiles(typed, {}).lockedFile().isEmpty());
        },
        show);
}

} // namespace etcdscope
