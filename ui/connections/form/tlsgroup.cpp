// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/form/tlsgroup.h"

#include "ui/connections/form/certificatefields.h"
#include "ui/connections/tlstext.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"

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

TlsGroup::TlsGroup(QWidget *parent)
    : FormGroup(tr("TLS"), parent)
    , m_onSshHost(named(new QCheckBox(tr("Files are on the SSH server"), this), "form.filesOnSshHost",
                        tr("Files are on the SSH server")))
    , m_placeNote(new FieldNote(m_onSshHost))
    , m_sudo(named(new QCheckBox(tr("Read them with sudo"), this), "form.sudo", tr("Read them with sudo")))
    , m_installer(named(new QComboBox(this), "form.installer", tr("Default paths")))
    , m_useKnown(
          named(new QPushButton(tr("Use These Files"), this), "form.useKnownFiles", tr("Use These Files")))
    , m_knownNote(new FieldNote(m_useKnown))
    , m_serverName(named(new QLineEdit(this), "form.serverName", tr("Server name")))
    , m_pin(named(new QLineEdit(this), "form.pin", tr("Accepted certificates")))
    , m_unpin(named(new QPushButton(tr("Remove"), this), "form.unpin", tr("Remove")))
    , m_pinNote(new FieldNote(m_pin))
{
    m_unpin->setAccessibleDescription(tr("Remove accepted certificates"));
    m_serverName->setPlaceholderText(tr("Same as endpoint host"));
    setFieldHint(*m_serverName, tr("TLS settings only apply to https:// endpoints."));
    setFieldHint(*m_onSshHost,
                 tr("The tunnel reads them into memory. They are never saved on this computer."));
    setFieldHint(*m_sudo, tr("Runs “sudo -n cat” there for each file that your user may not read."));
    m_pin->setReadOnly(true);
    m_pin->setFont(monospaceFont());

    auto *const pins = new QWidget(this);
    QHBoxLayout *const pinRow = newRow(pins, 8);
    pinRow->addWidget(m_pin, 1);
    pinRow->addWidget(m_unpin);
    auto *layout = new FormLayout(this);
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
    layout->addRow(tr("Default paths:"), m_installer);
    layout->addRow(QString(), m_knownNote);
    layout->addRow(QString(), m_useKnown);
    m_files = new CertificateFields(*layout, "form");
    m_files->acceptDropsOn(*this);
    layout->addRow(tr("Server name:"), m_serverName);
    auto *pinLabel = new QLabel(tr("Accepted certificates:"), this);
    layout->addRow(pinLabel, pins);
    pinLabel->setBuddy(m_pin);
    layout->addRow(QString(), m_pinNote);

    connect(m_files, &CertificateFields::changed, this, &TlsGroup::changed);
    connect(m_files, &CertificateFields::fileReadingStarted, this, [this] {
        showPlace();
        offerKnownFiles();
    });
    connect(m_serverName, &QLineEdit::textChanged, this, &TlsGroup::changed);
    connect(m_onSshHost, &QCheckBox::toggled, this, [this](bool isRemote) {
        m_sudo->setChecked(false);
        m_files->setRemote(isRemote);
        emit changed();
    });
    connect(m_sudo, &QCheckBox::toggled, this, &TlsGroup::changed);
    connect(m_installer, &QComboBox::activated, this, [this](int index) {
        if (index > 0)
            m_files->setFiles(KnownCertificates::onNodes().at(index - 1).files);
    });
    connect(m_useKnown, &QPushButton::clicked, this, &TlsGroup::useKnownFiles);
    connect(m_unpin, &QPushButton::clicked, this, [this] {
        m_serverName->setFocus(); // the button is about to go
        m_fingerprints.clear();
        showPin();
        emit changed();
    });
    showPin();
    showPlace();
}

void TlsGroup::present(const Profile &profile)
{
    const QSignalBlocker quiet(this);
    m_onSshHost->setChecked(profile.tls.isOnSshHost);
    m_sudo->setChecked(profile.tls.usesSudo);
    m_files->setFiles(profile.tls);
    m_serverName->setText(profile.tls.serverName);
    m_fingerprints = profile.tls.acceptedFingerprints;
    showPin();
}

void TlsGroup::apply(Profile &profile) const
{
    profile.tls = m_files->files();
    profile.tls.serverName = m_serverName->text().trimmed();
    profile.tls.acceptedFingerprints = m_fingerprints;
    profile.tls.isOnSshHost = m_onSshHost->isChecked() && !profile.tls.files().isEmpty();
    profile.tls.usesSudo = profile.tls.isOnSshHost && m_sudo->isChecked();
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
    m_onSshHost->setVisible(isRemote || m_hasSshTunnel || m_onSshHost->hasFocus());
    m_placeNote->complain(problem());
    m_sudo->setVisible(isRemote);
    m_installer->setVisible(isRemote);
    const QList<KnownCertificates> usual = KnownCertificates::onNodes();
    const QStringList paths = m_files->files().files();
    const auto same =
        std::ranges::find(usual, paths, [](const KnownCertificates &known) { return known.files.files(); });
    m_installer->setCurrentIndex(same == usual.end() ? 0 : int(same - usual.begin()) + 1);
}

void TlsGroup::applySecrets(ProfileSecrets &secrets) const
{
    if (const std::optional<QString> typed = m_files->passphrase())
        secrets.passphrase = typed;
}

void TlsGroup::takeSecrets(const ProfileSecrets &secrets)
{
    if (secrets.passphrase)
        m_files->setPassphrase(*secrets.passphrase);
}

void TlsGroup::focusFirst()
{
    if (problem().isEmpty())
        m_files->focusFirst();
    else
        m_onSshHost->setFocus();
}

void TlsGroup::showPin()
{
    const bool pinned = !m_fingerprints.isEmpty();
    QStringList texts;
    for (const QByteArray &fingerprint : std::as_const(m_fingerprints))
        texts += fingerprintText(fingerprint);
    m_pin->setText(texts.join(tr(", ")));
    m_pin->setCursorPosition(0);
    m_pin->setToolTip(plainToolTip(texts.join(QLatin1Char('\n'))));
    m_pin->parentWidget()->setVisible(pinned);
    m_pinNote->explain(
        pinned ? tr("This connection trusts only these server certificates, even if they are not valid.")
               : QString());
}

void TlsGroup::offerKnownFiles()
{
    const TlsSettings typed = m_files->files();
    const QString &authority = typed.authorityFile;
    const bool isComplete =
        !authority.isEmpty() && !typed.certificateFile.isEmpty() && !typed.keyFile.isEmpty();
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
    focusFirst(); // the button is about to go
    m_files->setFiles(TlsSettings(m_known->files));
}

} // namespace etcdscope
