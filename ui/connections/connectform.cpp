// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/connectform.h"

#include "core/client/net/token.h"
#include "ui/connections/form/certificatefields.h"
#include "ui/connections/form/tunnelgroup.h"
#include "ui/connections/tokentext.h"
#include "ui/widgets/fields/passwordfield.h"

#include <QComboBox>
#include <QLineEdit>
#include <QRegularExpression>
#include <QVBoxLayout>

namespace etcdscope {

namespace {

/// Gives each part's label column the same width, so that the fields of all parts line up.
void alignFields(QWidget &part)
{
    constexpr int labelDigits = 18;
    auto *const form = qobject_cast<QGridLayout *>(part.layout());
    form->setContentsMargins(0, 0, 0, 0);
    form->setColumnMinimumWidth(0, labelDigits * part.fontMetrics().horizontalAdvance(u'0'));
}

} // namespace

ConnectForm::ConnectForm(const Profile &profile, QWidget &page)
    : QWidget(&page)
{
    (new QVBoxLayout(this))->setContentsMargins(0, 0, 0, 0);
    layout()->setSpacing(8);
    m_address = addLine(addPart(Part::Address), "connect.address", tr("Add&ress"));
    m_basePath = addLine(addPart(Part::BasePath), "connect.basePath", tr("&Base path"));
    m_basePath->setPlaceholderText(tr("If a proxy serves etcd below a path, such as /etcd"));
    addPart(Part::Tunnel);
    m_serverName = addLine(addPart(Part::ServerName), "connect.serverName", tr("Server &name"));
    m_certificates = new CertificateFields(addPart(Part::Certificates), "connect");
    m_certificates->hideUnneededPassphrase();
    m_certificates->acceptDropsOn(page);

    FormLayout &login = addPart(Part::Login);
    m_method = named(new QComboBox(this), "connect.method", tr("Sign in with"));
    m_method->addItems({tr("User and password"), tr("Token")});
    login.addRow(tr("Sign in &with:"), m_method);
    m_user = addLine(login, "connect.user", tr("&User"));
    m_password = addLine(login, "connect.password", tr("Passwor&d"));
    m_token = addLine(login, "connect.token", tr("&Token"));
    m_tokenNote = new FieldNote(m_token);
    m_loginNote = new FieldNote(m_method);
    login.addRow(QString(), m_tokenNote);
    login.addRow(QString(), m_loginNote);
    m_proxyPassword = addLine(addPart(Part::ProxyPassword), "connect.proxyPassword", tr("Pro&xy password"));
    for (QLineEdit *secret : {m_password, m_token, m_proxyPassword})
        makePasswordField(*secret);

    setProfile(profile);
    connect(m_method, &QComboBox::currentIndexChanged, this, &ConnectForm::updateLoginFields);
    connect(m_token, &QLineEdit::textChanged, this, &ConnectForm::updateLoginFields);
    connect(m_certificates, &CertificateFields::changed, this, &ConnectForm::edited);
    connect(m_certificates, &CertificateFields::filesDropped, this, [this] {
        if (!m_asked.contains(Part::Certificates))
            showParts(m_asked + QList{Part::Certificates});
    });
}

FormLayout &ConnectForm::addPart(Part part)
{
    auto *const rows = new QWidget(this);
    auto *const form = new FormLayout(rows);
    alignFields(*rows);
    rows->hide();
    layout()->addWidget(rows);
    m_parts.insert(part, rows);
    return *form;
}

QLineEdit *ConnectForm::addLine(FormLayout &layout, const char *name, const QString &label)
{
    QLineEdit *const line = named(new QLineEdit(layout.parentWidget()), name, label);
    layout.addRow(label, line);
    connect(line, &QLineEdit::textEdited, this, &ConnectForm::edited);
    return line;
}

Profile ConnectForm::profile() const
{
    static const QRegularExpression separators(QStringLiteral("\\s*,\\s*"));
    Profile typed = m_profile;
    typed.endpoints = m_address->text().trimmed().split(separators, Qt::SkipEmptyParts);
    typed.basePath = m_basePath->text().trimmed();
    if (m_tunnel)
        m_tunnel->apply(typed);
    const TlsSettings files = m_certificates->files();
    typed.tls.authorityFile = files.authorityFile;
    typed.tls.certificateFile = files.certificateFile;
    typed.tls.keyFile = files.keyFile;
    typed.tls.serverName = m_serverName->text().trimmed();
    typed.usesToken = usesToken();
    typed.user = usesToken() ? QString() : m_user->text().trimmed();
    return typed;
}

void ConnectForm::setProfile(const Profile &profile)
{
    const QSignalBlocker quiet(this);
    m_profile = profile;
    m_address->setText(profile.endpoints.join(QStringLiteral(", ")));
    m_basePath->setText(profile.basePath);
    if (m_tunnel)
        m_tunnel->present(profile);
    m_certificates->setRemote(profile.tls.isOnSshHost);
    m_certificates->setFiles(profile.tls);
    m_serverName->setText(profile.tls.serverName);
    m_method->setCurrentIndex(profile.usesToken ? 1 : 0);
    m_user->setText(profile.user);
    updateLoginFields();
}

ProfileSecrets ConnectForm::secrets() const
{
    const auto typed = [](const QString &text) {
        return text.isEmpty() ? std::nullopt : std::optional(text);
    };
    return {.password = usesToken() ? std::nullopt : typed(m_password->text()),
            .passphrase = m_certificates->passphrase(),
            .proxyPassword = typed(m_proxyPassword->text()),
            .token = usesToken() ? typed(cleanToken(m_token->text())) : std::nullopt};
}

void ConnectForm::prefillLogin(const Login &login, const QString &note)
{
    if (!login.isSet() || !m_user->text().isEmpty() || !m_token->text().isEmpty())
        return;
    m_user->setText(login.user);
    m_password->setText(login.password);
    m_token->setText(login.token);
    m_method->setCurrentIndex(login.token.isEmpty() ? 0 : 1);
    m_loginNote->explain(note);
}

void ConnectForm::forgetLoginSecrets()
{
    m_password->clear();
    m_token->clear();
    m_loginNote->explain({});
}

QString ConnectForm::problem() const
{
    const QString ofTunnel = m_tunnel ? m_tunnel->problem() : QString();
    return ofTunnel.isEmpty() && usesToken() ? tokenProblem(cleanToken(m_token->text())) : ofTunnel;
}

void ConnectForm::showParts(const QList<Part> &parts)
{
    m_asked = parts;
    if (parts.contains(Part::Tunnel) && !m_tunnel) {
        m_tunnel = new TunnelGroup(this);
        alignFields(*m_tunnel);
        m_tunnel->present(m_profile);
        qobject_cast<QGridLayout *>(m_parts[Part::Tunnel]->layout())->addWidget(m_tunnel, 0, 0, 1, 2);
        connect(m_tunnel, &FormGroup::changed, this, &ConnectForm::edited);
    }
    if (parts.contains(Part::Certificates))
        m_certificates->describeFiles(); // the files may have changed
    for (const auto &[part, rows] : m_parts.asKeyValueRange())
        rows->setVisible(parts.contains(part));
    setVisible(!parts.isEmpty());
}

void ConnectForm::focusFirst()
{
    const Part part = m_asked.value(0);
    if (part == Part::Tunnel)
        return m_tunnel->focusFirst();
    if (part == Part::Certificates)
        return m_certificates->focusFirst();
    QLineEdit *line = m_parts.value(part)->findChild<QLineEdit *>();
    if (part == Part::Login)
        line = usesToken() ? m_token : m_user->text().isEmpty() ? m_user : m_password;
    if (part != Part::Address)
        line->selectAll();
    line->setFocus();
}

void ConnectForm::updateLoginFields()
{
    m_user->setVisible(!usesToken());
    m_password->setVisible(!usesToken());
    m_token->setVisible(usesToken());
    describeToken(*m_tokenNote, usesToken() ? cleanToken(m_token->text()) : QString());
}

bool ConnectForm::usesToken() const
{
    return m_method->currentIndex() == 1;
}

} // namespace etcdscope
