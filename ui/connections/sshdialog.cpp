// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/sshdialog.h"

#include "core/client/tunnel/sshquestion.h"
#include "core/connections/profiles/secretstore.h"
#include "ui/connections/form/formgroup.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/fields/passwordfield.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/sheets/formkeys.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QString>
#include <QTextCursor>
#include <Qt>

#include <algorithm>

namespace etcdscope {

SshDialog::SshDialog(const SshQuestion &question, const Options &options, QWidget *parent)
    : QDialog(parent)
    , m_layout(new QVBoxLayout(this))
{
    using Kind = SshQuestion::Kind;
    setObjectName(QStringLiteral("ssh"));
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("SSH Login for %1", "a connection").arg(options.connection));
    setMinimumWidth(fontMetrics().averageCharWidth() * 72);
    m_layout->setSpacing(8);
    switch (question.kind) {
    case Kind::Password:
        addField(tr("SSH password for %1", "user@host").arg(question.subject), options);
        break;
    case Kind::Passphrase:
        addField(tr("Passphrase for the SSH key %1", "a file").arg(question.subject), options);
        break;
    case Kind::OfServer:
        addSentence("ssh.asker", tr("The SSH server of %1 asks:", "user@host").arg(question.subject));
        addQuotation(QString(question.preface + u'\n' + question.text).trimmed());
        addField(tr("Answer"), options);
        break;
    case Kind::NewHostKey:
        addHostKey(question);
        break;
    case Kind::Notice:
        addSentence("ssh.asker", tr("ssh is waiting:"));
        addQuotation(question.text);
        break;
    case Kind::OtherHostKey:
    case Kind::KeyUpdate:
    case Kind::Other:
        addSentence("ssh.asker", tr("ssh asks:"));
        addQuotation(question.text);
        addField(tr("Answer"), options);
        break;
    }
    addButtons(question.kind);
}

QString SshDialog::answer() const
{
    return m_field ? m_field->text() : QStringLiteral("yes");
}

bool SshDialog::wantsSaving() const
{
    return m_save && m_save->isChecked();
}

void SshDialog::addSentence(const char *name, const QString &text)
{
    QLabel *const label = plainLabel(text, this);
    label->setObjectName(QLatin1String(name));
    label->setWordWrap(true);
    m_layout->addWidget(label);
}

void SshDialog::addQuotation(const QString &text)
{
    auto *const view = named(new QPlainTextEdit(this), "ssh.question", tr("Question"));
    view->setPlainText(text);
    view->setReadOnly(true);
    view->setTabChangesFocus(true);
    view->moveCursor(QTextCursor::End); // the question is the last line
    const int lines = std::clamp(int(text.count(u'\n') + text.size() / 60) + 2, 2, 10);
    view->setFixedHeight(view->fontMetrics().lineSpacing() * lines + 4);
    m_layout->addWidget(view);
}

void SshDialog::addHostKey(const SshQuestion &question)
{
    addSentence("ssh.asker", tr("The host key of %1 is unknown. Its fingerprint is:").arg(question.subject));
    auto *const fingerprint =
        named(new QLineEdit(question.fingerprint, this), "ssh.fingerprint", tr("Fingerprint"));
    fingerprint->setReadOnly(true);
    fingerprint->setFont(monospaceFont());
    fingerprint->setMinimumWidth(fingerprint->fontMetrics().horizontalAdvance(question.fingerprint.left(70)) +
                                 24);
    m_layout->addWidget(fingerprint);
    addSentence("ssh.advice", tr("Accept the key only if the server's administrator gives you the same "
                                 "fingerprint. ssh then adds it to known_hosts."));
}

void SshDialog::addField(const QString &label, const Options &options)
{
    addSentence("ssh.label", label);
    m_field = named(new QLineEdit(this), "ssh.answer", label);
    makePasswordField(*m_field);
    m_field->setFocus();
    m_layout->addWidget(m_field);
    auto *const note = new FieldNote(m_field);
    m_layout->addWidget(note);
    if (options.refusal.isEmpty())
        note->explain(tr("Your answer is only passed to ssh."));
    else
        note->complain(options.refusal);
    if (!options.canSave)
        return;
    const QString save = options.isInMemory     ? tr("&Keep in memory until you quit")
                         : hasCredentialManager ? tr("Sa&ve in the Credential Manager")
                                                : tr("Sa&ve in the keychain");
    m_save = named(new QCheckBox(save, this), "ssh.save", save);
    m_save->setChecked(options.wantsSaving);
    m_layout->addWidget(m_save);
}

void SshDialog::addButtons(SshQuestion::Kind kind)
{
    auto *const buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addStretch(1);
    m_layout->addLayout(buttons);
    auto *const cancel = named(new QPushButton(tr("&Cancel"), this), "ssh.cancel", tr("&Cancel"));
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    buttons->addWidget(cancel);
    if (kind == SshQuestion::Kind::Notice)
        return;
    const QString text = m_field ? tr("C&ontinue") : tr("&Accept Key");
    auto *const proceed = named(new QPushButton(text, this), "ssh.proceed", text);
    connect(proceed, &QPushButton::clicked, this, &QDialog::accept);
    buttons->addWidget(proceed);
    placeCancel(*cancel);
    if (m_field) {
        proceed->setDefault(true);
        new FormKeys(*this, [this] { accept(); });
    } else { // Cancel is the default, so that a stray Enter cannot accept a host key
        cancel->setDefault(true);
        cancel->setFocus();
    }
}

} // namespace etcdscope
