// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/form/authenticationgroup.h"

#include "core/client/net/token.h"
#include "core/connections/profiles/secretstore.h"
#include "ui/connections/tokentext.h"
#include "ui/widgets/fields/passwordfield.h"

#include <QComboBox>
#include <QLineEdit>

namespace etcdscope {

using Keeping = Profile::SecretKeeping;

AuthenticationGroup::AuthenticationGroup(bool isNew, const std::function<void(FormLayout &)> &addFirstRows,
                                         QWidget *parent)
    : FormGroup(tr("General"), parent)
    , m_isNew(isNew)
    , m_method(named(new QComboBox(this), "form.method", tr("Sign in with")))
    , m_user(named(new QLineEdit(this), "form.user", tr("User")))
    , m_password(named(new QLineEdit(this), "form.password", tr("Password")))
    , m_passwordNote(new FieldNote(m_password))
    , m_token(named(new QLineEdit(this), "form.token", tr("Token")))
    , m_tokenNote(new FieldNote(m_token))
    , m_keeping(named(new QComboBox(this), "form.keeping", tr("Save passwords")))
    , m_keepingNote(new FieldNote(m_keeping))
{
    m_user->setPlaceholderText(tr("None"));
    setFieldHint(*m_user, tr("Leave empty if authentication is off or you use a client certificate."));
    setFieldHint(*m_keeping,
                 tr("Also applies to the key passphrase, proxy password and SSH login. They are never "
                    "written to a file."));
    m_method->addItems({tr("User and password"), tr("Token")});
    makePasswordField(*m_token);
    makePasswordField(*m_password);
    m_keeping->addItem(hasCredentialManager ? tr("In the Credential Manager") : tr("In the keychain"),
                       int(Keeping::Keychain));
    m_keeping->addItem(tr("In memory only"), int(Keeping::ThisRun));
    m_keeping->addItem(tr("Never (always ask)"), int(Keeping::AskEachTime));

    auto *layout = new FormLayout(this);
    addFirstRows(*layout);
    layout->addRow(tr("Sign in &with:"), m_method);
    layout->addRow(tr("&User:"), m_user);
    layout->addRow(tr("&Password:"), m_password);
    layout->addRow(QString(), m_passwordNote);
    layout->addRow(tr("To&ken:"), m_token);
    layout->addRow(QString(), m_tokenNote);
    layout->addRow(tr("Sa&ve passwords:"), m_keeping);
    layout->addRow(QString(), m_keepingNote);

    connect(m_method, &QComboBox::currentIndexChanged, this, &AuthenticationGroup::edited);
    connect(m_token, &QLineEdit::textChanged, this, &AuthenticationGroup::edited);
    connect(m_user, &QLineEdit::textChanged, this, &AuthenticationGroup::edited);
    connect(m_password, &QLineEdit::textChanged, this, &AuthenticationGroup::edited);
    connect(m_keeping, &QComboBox::activated, this, [this] { m_keepingChosen = true; });
    connect(m_keeping, &QComboBox::currentIndexChanged, this, &AuthenticationGroup::edited);
    check();
}

void AuthenticationGroup::present(const Profile &profile)
{
    const QSignalBlocker quiet(this);
    m_method->setCurrentIndex(profile.usesToken ? 1 : 0);
    m_user->setText(profile.user);
    m_keeping->setCurrentIndex(m_keeping->findData(int(profile.secretKeeping)));
    check();
}

void AuthenticationGroup::apply(Profile &profile) const
{
    profile.usesToken = usesToken();
    profile.user = usesToken() ? QString() : m_user->text().trimmed();
    profile.secretKeeping = keeping();
}

void AuthenticationGroup::applySecrets(ProfileSecrets &secrets) const
{
    if (m_password->isEnabled() && !m_password->text().isEmpty())
        secrets.password = m_password->text();
    if (isToken(token()))
        secrets.token = token();
}

QString AuthenticationGroup::problem() const
{
    return tokenProblem(token());
}

void AuthenticationGroup::focusFirst()
{
    (usesToken() ? m_token : m_user)->setFocus();
}

void AuthenticationGroup::takeSecrets(const ProfileSecrets &secrets)
{
    if (secrets.password)
        m_password->setText(*secrets.password);
    if (secrets.token)
        m_token->setText(*secrets.token);
}

void AuthenticationGroup::setKeychainProblem(const QString &problem)
{
    m_keychainProblem = problem;
    if (!problem.isEmpty() && m_isNew && !m_keepingChosen && keeping() == Keeping::Keychain) {
        const QSignalBlocker quiet(this); // nobody has edited anything
        m_keeping->setCurrentIndex(m_keeping->findData(int(Keeping::ThisRun)));
    }
    check();
}

Keeping AuthenticationGroup::keeping() const
{
    return Keeping(m_keeping->currentData().toInt());
}

bool AuthenticationGroup::usesToken() const
{
    return m_method->currentIndex() == 1;
}

QString AuthenticationGroup::token() const
{
    return usesToken() ? cleanToken(m_token->text()) : QString();
}

void AuthenticationGroup::check()
{
    m_user->setVisible(!usesToken());
    m_password->setVisible(!usesToken());
    m_token->setVisible(usesToken());
    describeToken(*m_tokenNote, token());
    const bool hasUser = !usesToken() && !m_user->text().trimmed().isEmpty();
    m_password->setEnabled(hasUser);
    if (m_isNew || keeping() == Keeping::AskEachTime)
        m_password->setPlaceholderText(tr("Prompt on connect"));
    else
        m_password->setPlaceholderText(tr("Unchanged"));
    m_token->setPlaceholderText(m_password->placeholderText());
    const bool idle = !usesToken() && keeping() == Keeping::AskEachTime && !m_password->text().isEmpty();
    m_passwordNote->explain(idle ? tr("Only used for the test.") : QString());
    if (m_keychainProblem.isEmpty())
        m_keepingNote->explain({});
    else if (keeping() == Keeping::Keychain)
        m_keepingNote->warn(
            (hasCredentialManager
                 ? tr("The Credential Manager is not available (%1). Choose another option.", "why")
                 : tr("The keychain is not available (%1). Choose another option.", "why"))
                .arg(m_keychainProblem));
    else
        m_keepingNote->explain(hasCredentialManager ? tr("The Credential Manager is not available.")
                                                    : tr("The keychain is not available."));
    m_keepingNote->setToolTip(plainToolTip(m_keychainProblem));
}

} // namespace etcdscope
