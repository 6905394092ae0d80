// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/tlsgroup.h"

#include "core/base/background.h"
#include "ui/connections/tlstext.h"
#include "ui/widgets/filefield.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QDir>
#include <QFileInfo>
#include <QLineEdit>
#include <QPushButton>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {
constexpr int typingPause = 200; // milliseconds until files are looked at
} // namespace

TlsGroup::TlsGroup(QWidget *parent)
    : FormGroup(parent)
    , m_onSshHost(named(new QCheckBox(tr("&Files are on the SSH server"), this), "form.filesOnSshHost",
                        tr("&Files are on the SSH server")))
    , m_placeNote(new FieldNote(m_onSshHost))
    , m_sudo(named(new QCheckBox(tr("Read them with su&do"), this), "form.sudo", tr("Read them with su&do")))
    , m_sudoNote(new FieldNote(m_sudo))
    , m_installer(named(new QComboBox(this), "form.installer", tr("Default paths")))
    , m_useKnown(
          named(new QPushButton(tr("&Use These Files"), this), "form.useKnownFiles", tr("Use These Files")))
    , m_knownNote(new FieldNote(m_useKnown))
    , m_authority(new FileField("form.authority", tr("CA certificate"), this))
    , m_authorityNote(new FieldNote(m_authority->line()))
    , m_certificate(new FileField("form.certificate", tr("Client certificate"), this))
    , m_certificateNote(new FieldNote(m_certificate->line()))
    , m_key(new FileField("form.key", tr("Client key"), this))
    , m_keyNote(new FieldNote(m_key->line()))
    , m_passphrase(named(new QLineEdit(this), "form.passphrase", tr("Passphrase")))
    , m_serverName(named(new QLineEdit(this), "form.serverName", tr("Server name")))
    , m_serverNameNote(new FieldNote(m_serverName))
    , m_pin(named(new QLineEdit(this), "form.pin", tr("Accepted certificates")))
    , m_unpin(named(new QPushButton(tr("&Remove"), this), "form.unpin", tr("Remove")))
    , m_pinNote(new FieldNote(m_pin))
{
    m_unpin->setAccessibleDescription(tr("No longer accept these certificates"));
    m_authority->line()->setPlaceholderText(tr("System certificates"));
    m_certificate->line()->setPlaceholderText(tr("None"));
    m_key->line()->setPlaceholderText(tr("None"));
    m_passphrase->setEchoMode(QLineEdit::Password);
    m_passphrase->setPlaceholderText(tr("Saved, or prompt when needed"));
    m_serverName->setPlaceholderText(tr("Same as the endpoint's host"));
    m_serverNameNote->explain(tr("TLS settings only apply to https:// endpoints."));
    m_pin->setReadOnly(true);
    m_pin->setFont(monospaceFont());

    auto *pinRow = new QHBoxLayout;
    pinRow->setSpacing(8);
    pinRow->addWidget(m_pin, 1);
    pinRow->addWidget(m_unpin);
    auto *layout = new FormLayout(this);
    const auto addFile = [layout, this](const QString &label, FileField *field, FieldNote *note) {
        auto *text = plainLabel(label, this);
        text->setBuddy(field->line());
        layout->addRow(text, field);
        layout->addRow(QString(), note);
    };
    m_useKnown->setAutoDefault(false);
    m_useKnown->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    m_useKnown->hide();
    m_onSshHost->hide();
    m_installer->addItem(tr("Custom", "paths"));
    for (const KnownCertificates &known : KnownCertificates::onNodes())
        m_installer->addItem(known.installer);
    layout->addRow(QString(), m_onSshHost);
    layout->addRow(QString(), m_placeNote);
    layout->addRow(QString(), m_sudo);
    layout->addRow(QString(), m_sudoNote);
    layout->addRow(tr("Defa&ult paths:"), m_installer);
    layout->addRow(QString(), m_knownNote);
    layout->addRow(QString(), m_useKnown);
    addFile(tr("C&A certificate:"), m_authority, m_authorityNote);
    addFile(tr("Client c&ertificate:"), m_certificate, m_certificateNote);
    addFile(tr("Client &key:"), m_key, m_keyNote);
    layout->addRow(tr("&Passphrase:"), m_passphrase);
    layout->addRow(tr("Server &name:"), m_serverName);
    layout->addRow(QString(), m_serverNameNote);
    auto *pinLabel = new QLabel(tr("Accepted certificates:"), this);
    pinLabel->setBuddy(m_pin);
    layout->addRow(pinLabel, pinRow);
    layout->addRow(QString(), m_pinNote);

    m_rest.setSingleShot(true);
    m_rest.setInterval(typingPause);
    connect(&m_rest, &QTimer::timeout, this, &TlsGroup::showFacts);
    for (FileField *field : {m_authority, m_certificate, m_key})
        connect(field, &FileField::changed, this, &TlsGroup::edited);
    for (const QLineEdit *field : {m_passphrase, m_serverName})
        connect(field, &QLineEdit::textChanged, this, &TlsGroup::edited);
    connect(m_onSshHost, &QCheckBox::toggled, this, [this] {
        m_sudo->setChecked(false);
        showFacts();
        emit changed();
    });
    connect(m_sudo, &QCheckBox::toggled, this, &TlsGroup::changed);
    connect(m_installer, &QComboBox::activated, this, [this](int index) {
        if (index > 0)
            showPaths(KnownCertificates::onNodes().at(index - 1).files);
    });
    connect(m_useKnown, &QPushButton::clicked, this, &TlsGroup::useKnownFiles);
    connect(m_unpin, &QPushButton::clicked, this, [this] {
        m_fingerprints.clear();
        showPin();
        emit changed();
    });
    showPin();
    showPlace();
}

QString TlsGroup::title() const
{
    return tr("TLS");
}

void TlsGroup::present(const Profile &profile)
{
    const QSignalBlocker quiet(this);
    m_onSshHost->setChecked(profile.tls.isOnSshHost);
    m_sudo->setChecked(profile.tls.usesSudo);
    showPaths(profile.tls);
    m_serverName->setText(profile.tls.serverName);
    m_fingerprints = profile.tls.acceptedFingerprints;
    showPin();
    showFacts();
}

void TlsGroup::apply(Profile &profile) const
{
    profile.tls = {.authorityFile = pathIn(m_authority),
                   .certificateFile = pathIn(m_certificate),
                   .keyFile = pathIn(m_key),
                   .serverName = m_serverName->text().trimmed(),
                   .acceptedFingerprints = m_fingerprints};
    profile.tls.isOnSshHost = m_onSshHost->isChecked() && !profile.tls.files().isEmpty();
    profile.tls.usesSudo = profile.tls.isOnSshHost && m_sudo->isChecked();
}

/// A path on the SSH server follows neither the home folder nor the separators of this computer.
QString TlsGroup::pathIn(FileField *field) const
{
    return m_onSshHost->isChecked() ? field->line()->text().trimmed() : field->path();
}

void TlsGroup::showPaths(const TlsSettings &files)
{
    for (const auto &[field, path] : {std::pair{m_authority, files.authorityFile},
                                      {m_certificate, files.certificateFile},
                                      {m_key, files.keyFile}}) {
        if (m_onSshHost->isChecked())
            field->line()->setText(path);
        else
            field->setPath(path);
    }
}

QString TlsGroup::problem() const
{
    return m_onSshHost->isChecked() && !m_hasSshTunnel
               ? tr("Files on the SSH server need an SSH tunnel. Choose one under Tunnel.")
               : QString();
}

void TlsGroup::setHasSshTunnel(bool hasTunnel)
{
    m_hasSshTunnel = hasTunnel;
    showPlace();
}

void TlsGroup::showPlace()
{
    const bool isRemote = m_onSshHost->isChecked();
    if (isRemote || m_hasSshTunnel)
        m_onSshHost->show(); // and it stays, because it may have the focus
    if (const QString wrong = problem(); !wrong.isEmpty())
        m_placeNote->complain(wrong);
    else
        m_placeNote->explain(
            isRemote ? tr("The tunnel reads them into memory. They are never saved on this computer.")
                     : QString());
    m_sudo->setVisible(isRemote);
    m_sudoNote->explain(isRemote ? tr("Runs “sudo -n cat” there for each file that your user may not read.")
                                 : QString());
    m_installer->setVisible(isRemote);
    const QList<KnownCertificates> usual = KnownCertificates::onNodes();
    const QStringList paths{pathIn(m_authority), pathIn(m_certificate), pathIn(m_key)};
    const auto same =
        std::ranges::find(usual, paths, [](const KnownCertificates &known) { return known.files.files(); });
    m_installer->setCurrentIndex(same == usual.end() ? 0 : int(same - usual.begin()) + 1);
    for (FileField *field : {m_authority, m_certificate, m_key})
        field->findChild<QToolButton *>(QString(), Qt::FindDirectChildrenOnly)->setEnabled(!isRemote);
}

void TlsGroup::applySecrets(ProfileSecrets &secrets) const
{
    if (m_passphrase->isEnabled() && !m_passphrase->text().isEmpty())
        secrets.passphrase = m_passphrase->text();
}

void TlsGroup::takeSecrets(const ProfileSecrets &secrets)
{
    if (secrets.passphrase)
        m_passphrase->setText(*secrets.passphrase);
}

void TlsGroup::focusFirst()
{
    if (problem().isEmpty())
        m_authority->line()->setFocus();
    else
        m_onSshHost->setFocus();
}

void TlsGroup::showPin()
{
    const bool pinned = !m_fingerprints.isEmpty();
    QStringList texts;
    for (const QByteArray &fingerprint : std::as_const(m_fingerprints))
        texts += fingerprintText(fingerprint);
    m_pin->setText(pinned ? texts.join(tr(", ")) : tr("None"));
    m_pin->setCursorPosition(0);
    m_pin->setToolTip(plainToolTip(texts.join(QLatin1Char('\n'))));
    m_unpin->setEnabled(pinned);
    m_pinNote->explain(
        pinned ? tr("This connection trusts only these server certificates, even if they are not valid.")
               : QString());
}

void TlsGroup::offerKnownFiles()
{
    const QString authority = m_authority->path();
    const bool isComplete =
        !authority.isEmpty() && !m_certificate->path().isEmpty() && !m_key->path().isEmpty();
    QList<KnownCertificates> found;
    if (!isComplete && !m_onSshHost->isChecked())
        found = authority.isEmpty() ? KnownCertificates::installed()
                                    : KnownCertificates::inFolder(QFileInfo(authority).path());
    m_known = found.isEmpty() ? std::nullopt : std::optional(found.first());
    m_useKnown->setVisible(m_known && m_known->isReadable);
    if (!m_known)
        m_knownNote->explain({});
    else if (m_known->isReadable)
        m_knownNote->explain(tr("The certificates of %1 are in %2.", "an installer, a folder")
                                 .arg(m_known->installer, QDir::toNativeSeparators(m_known->folder)));
    else
        m_knownNote->explain(tr("%1 keeps its certificates in %2, which you cannot read. Copy that folder as "
                                "root, and choose %3 in the copy as the CA certificate.",
                                "an installer, a folder, a file")
                                 .arg(m_known->installer, QDir::toNativeSeparators(m_known->folder),
                                      QFileInfo(m_known->files.authorityFile).fileName()));
}

void TlsGroup::useKnownFiles()
{
    showPaths(m_known->files);
    focusFirst(); // the button is about to go
    showFacts();
    emit changed();
}

void TlsGroup::edited()
{
    m_rest.start();
    emit changed();
}

void TlsGroup::showFacts()
{
    m_rest.stop();
    showPlace();
    offerKnownFiles();
    Profile typed;
    apply(typed);
    if (!typed.tls.certificateFile.isEmpty() || !typed.tls.keyFile.isEmpty())
        m_passphrase->setEnabled(true);
    const quint64 reading = ++m_readings;
    if (typed.tls.authorityFile.isEmpty() && typed.tls.certificateFile.isEmpty() &&
        typed.tls.keyFile.isEmpty())
        return showNotes({});
    inBackground(
        this, [tls = typed.tls, passphrase = m_passphrase->text()] { return tlsFacts(tls, passphrase); },
        [this, reading](const TlsFacts &all) {
            if (reading == m_readings)
                showNotes(all);
        });
}

void TlsGroup::showNotes(const TlsFacts &all)
{
    m_passphrase->setEnabled(all.mayNeedPassphrase);
    const auto show = [](FieldNote *note, const FileFacts &facts) {
        if (facts.isProblem)
            note->complain(facts.text);
        else
            note->explain(facts.text);
    };
    show(m_authorityNote, all.authority);
    show(m_certificateNote, all.certificate);
    show(m_keyNote, all.key);
}

} // namespace etcdscope
