// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/secretdialog.h"

#include "core/client/net/tls/tlsfiles.h"
#include "core/client/net/token.h"
#include "core/connections/profiles/secretstore.h"
#include "ui/connections/environmentchip.h"
#include "ui/connections/tokentext.h"
#include "ui/text/connections/profiletext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/fields/passwordfield.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/sheets/formkeys.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QFileInfo>
#include <QLineEdit>
#include <QPushButton>

namespace etcdscope {

using Keeping = Profile::SecretKeeping;

namespace {

/// The object name and the label of the field for a secret.
std::pair<const char *, QString> nameAndLabelOf(SecretKind kind, const Profile &profile)
{
    switch (kind) {
    case SecretKind::KeyPassphrase:
        return {"secrets.passphrase",
                SecretDialog::tr("Passphrase for %1", "a file")
                    .arg(QFileInfo(profile.tls.isOnSshHost
                                       ? profile.tls.files().value(profile.tls.files().size() - 1)
                                       : TlsFiles(profile.tls, {}).lockedFile())
                             .fileName())};
    case SecretKind::ProxyPassword:
        return {"secrets.proxyPassword",
                SecretDialog::tr("Proxy password for %1", "a user").arg(profile.proxy.user)};
    case SecretKind::Token:
        return {"secrets.token", SecretDialog::tr("Token")};
    default:
        return {"secrets.password", SecretDialog::tr("Password for %1").arg(profile.user)};
    }
}

/// The title of the dialog, in which %1 is the connection, and the text of its main button.
std::pair<QString, QString> titleAndButtonOf(SecretDialog::Purpose purpose)
{
    if (purpose == SecretDialog::Purpose::Open)
        return {SecretDialog::tr("Open %1", "a connection"), SecretDialog::tr("&Open")};
    if (purpose == SecretDialog::Purpose::SignIn)
        return {SecretDialog::tr("Sign in to %1", "a connection"), SecretDialog::tr("&Sign In")};
    return {SecretDialog::tr("Test %1", "a connection"), SecretDialog::tr("&Test")};
}

} // namespace

SecretDialog::SecretDialog(const Profile &profile, const Question &question, QWidget *parent)
    : QDialog(parent)
    , m_question(question)
    , m_tls(profile.tls)
    , m_layout(new QVBoxLayout(this))
    , m_keeping(named(new QComboBox(this), "secrets.keeping", tr("Save")))
    , m_note(new FieldNote(m_keeping))
{
    setObjectName(QStringLiteral("secrets"));
    setAttribute(Qt::WA_DeleteOnClose);
    const auto [title, button] = titleAndButtonOf(question.purpose);
    setWindowTitle(title.arg(profileTitle(profile)));
    m_layout->setSpacing(8);
    addHead(profile);
    addFields(profile);
    addKeeping(profile);
    addButtons(button);
    explain();
    setMinimumWidth(fontMetrics().averageCharWidth() * 64);
    if (m_user && m_user->text().isEmpty())
        (usesToken() ? field(SecretKind::Token) : m_user)->setFocus();
    else if (!m_fields.isEmpty())
        m_fields.first().second->setFocus();
}

void SecretDialog::addHead(const Profile &profile)
{
    auto *place = plainLabel(
        profileTitle(profile) == profilePlace(profile)
            ? profileTitle(profile)
            : tr("%1 at %2", "a connection, an address").arg(profileTitle(profile), profilePlace(profile)),
        this);
    auto *chip = new EnvironmentChip(this);
    chip->setEnvironment(profile.environment);
    auto *head = new QHBoxLayout;
    head->setSpacing(8);
    head->addWidget(place);
    head->addWidget(chip);
    head->addStretch(1);
    m_layout->addLayout(head);
    if (m_question.remark.isEmpty())
        return;
    auto *remark = plainLabel(m_question.remark, this);
    remark->setObjectName(QStringLiteral("secrets.remark"));
    remark->setWordWrap(true);
    m_layout->addWidget(remark);
}

void SecretDialog::addFields(const Profile &profile)
{
    const auto add = [this](QWidget *field, bool isOfToken = false) {
        QLabel *const label = plainLabel(field->accessibleName(), this);
        addColon(*label);
        label->setContentsMargins(0, 4, 0, 0); // nearer to its own field than to the one above
        m_layout->addWidget(label);
        m_layout->addWidget(field);
        if (m_method && field != m_method)
            m_rowsOfMethod += {{label, isOfToken}, {field, isOfToken}};
    };
    if (m_question.purpose == Purpose::SignIn) {
        m_method = named(new QComboBox(this), "secrets.method", tr("Sign in with"));
        m_method->addItems({tr("User and password"), tr("Token")});
        m_method->setCurrentIndex(profile.usesToken || !m_question.offered.token.isEmpty() ? 1 : 0);
        connect(m_method, &QComboBox::currentIndexChanged, this, &SecretDialog::explain);
        add(m_method);
        m_user = named(new QLineEdit(this), "secrets.user", tr("User"));
        m_user->setText(profile.user.isEmpty() ? m_question.offered.user : profile.user);
        connect(m_user, &QLineEdit::textChanged, this, &SecretDialog::explain);
        add(m_user);
    }
    for (const SecretKind kind : m_question.kinds) {
        const auto [name, label] = nameAndLabelOf(kind, profile);
        auto *field =
            named(new QLineEdit(this), name, m_user && kind == SecretKind::Password ? tr("Password") : label);
        makePasswordField(*field);
        add(field, kind == SecretKind::Token);
        if (kind == SecretKind::Password)
            field->setText(m_question.offered.password);
        if (kind == SecretKind::Token) {
            field->setText(m_question.offered.token);
            m_tokenNote = new FieldNote(field);
            m_layout->addWidget(m_tokenNote);
            connect(field, &QLineEdit::textChanged, this, &SecretDialog::explain);
        }
        if (kind == SecretKind::KeyPassphrase) {
            m_keyNote = new FieldNote(field);
            m_layout->addWidget(m_keyNote);
        }
        m_fields.append({kind, field});
    }
}

void SecretDialog::addKeeping(const Profile &profile)
{
    m_keeping->addItem(hasCredentialManager ? tr("In the Credential Manager") : tr("In the keychain"),
                       int(Keeping::Keychain));
    m_keeping->addItem(tr("In memory only"), int(Keeping::ThisRun));
    m_keeping->addItem(tr("Never (always ask)"), int(Keeping::AskEachTime));
    const bool none = !m_question.keychainProblem.isEmpty() && profile.secretKeeping == Keeping::Keychain;
    m_keeping->setCurrentIndex(m_keeping->findData(int(none ? Keeping::ThisRun : profile.secretKeeping)));
    auto *label = new QLabel(tr("Sa&ve"), this);
    label->setBuddy(m_keeping);
    addColon(*label);
    label->setContentsMargins(0, 4, 0, 0);
    m_layout->addWidget(label);
    m_layout->addWidget(m_keeping);
    m_layout->addWidget(m_note);
    label->setVisible(m_question.isKept);
    m_keeping->setVisible(m_question.isKept);
    connect(m_keeping, &QComboBox::currentIndexChanged, this, &SecretDialog::explain);
}

/// In the order of all forms here, whatever that of the desktop's own dialogs is.
void SecretDialog::addButtons(const QString &proceed)
{
    auto *cancel = named(new QPushButton(tr("&Cancel"), this), "secrets.cancel", tr("Cancel"));
    m_proceed = named(new QPushButton(proceed, this), "secrets.open", proceed);
    m_proceed->setDefault(true);
    auto *buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addStretch(1);
    buttons->addWidget(cancel);
    buttons->addWidget(m_proceed);
    m_layout->addLayout(buttons);
    placeCancel(*cancel);
    connect(m_proceed, &QPushButton::clicked, this, &SecretDialog::accept);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    new FormKeys(*this, [this] { m_proceed->click(); });
}

void SecretDialog::accept()
{
    const QLineEdit *passphrase = field(SecretKind::KeyPassphrase);
    if (passphrase && !TlsFiles(m_tls, passphrase->text()).lockedFile().isEmpty()) {
        m_keyNote->complain(tr("This passphrase is wrong. Try again."));
        field(SecretKind::KeyPassphrase)->selectAll();
        field(SecretKind::KeyPassphrase)->setFocus();
        return;
    }
    QDialog::accept();
}

Keeping SecretDialog::keeping() const
{
    return Keeping(m_keeping->currentData().toInt());
}

QLineEdit *SecretDialog::field(SecretKind kind) const
{
    for (const auto &[of, field] : m_fields) {
        if (of == kind)
            return field;
    }
    return nullptr;
}

QString SecretDialog::secret(SecretKind kind) const
{
    const QLineEdit *typed = field(kind);
    const QString text = typed ? typed->text() : QString();
    return kind == SecretKind::Token ? cleanToken(text) : text;
}

Login SecretDialog::login() const
{
    if (usesToken())
        return {.user = {}, .password = {}, .token = secret(SecretKind::Token)};
    return {.user = m_user->text().trimmed(), .password = secret(SecretKind::Password)};
}

bool SecretDialog::usesToken() const
{
    return m_method ? m_method->currentIndex() == 1 : m_tokenNote != nullptr;
}

void SecretDialog::explain()
{
    for (const auto &[row, isOfToken] : std::as_const(m_rowsOfMethod))
        row->setVisible(isOfToken == usesToken());
    const QString token = usesToken() ? secret(SecretKind::Token) : QString();
    if (!token.isEmpty() && token == cleanToken(m_question.offered.token) && isToken(token))
        m_tokenNote->explain(
            tr("The token comes from ETCDCTL_AUTH_JWT_TOKEN. It is only sent to the cluster above."));
    else if (m_tokenNote)
        describeToken(*m_tokenNote, token);
    m_proceed->setEnabled(usesToken() ? isToken(token) : !m_user || !m_user->text().trimmed().isEmpty());
    const QString &problem = m_question.keychainProblem;
    if (m_question.purpose == Purpose::TestOfForm)
        m_note->explain(tr("Saved together with the connection."));
    else if (!m_question.isKept)
        m_note->explain(tr("Only used for this session. Not saved."));
    else if (problem.isEmpty())
        m_note->explain(tr("It is never written to a file."));
    else if (keeping() == Keeping::Keychain)
        m_note->warn(
            (hasCredentialManager
                 ? tr("The Credential Manager is not available (%1). The password is kept until you quit.",
                      "why")
                 : tr("The keychain is not available (%1). The password is kept until you quit.", "why"))
                .arg(problem));
    else
        m_note->explain(hasCredentialManager ? tr("The Credential Manager is not available.")
                                             : tr("The keychain is not available."));
    m_note->setToolTip(plainToolTip(problem));
}

} // namespace etcdscope
