// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/form/tunnelgroup.h"

#include "ui/text/connections/tunneltext.h"
#include "ui/widgets/fields/filefield.h"
#include "ui/widgets/plaintext.h"

#include <QCheckBox>
#include <QComboBox>
#include <QEvent>
#include <QLineEdit>
#include <QRegularExpression>

namespace etcdscope {

TunnelGroup::TunnelGroup(QWidget *parent)
    : FormGroup(tr("Tunnel"), parent)
    , m_layout(new FormLayout(this))
    , m_kind(named(new QComboBox(this), "form.tunnel", tr("Tunnel")))
    , m_kindNote(new FieldNote(m_kind))
    , m_host(named(new QLineEdit(this), "form.sshHost", tr("SSH server")))
    , m_jumpHosts(named(new QLineEdit(this), "form.jumpHosts", tr("Jump hosts")))
    , m_identity(new FileField("form.sshKey", tr("Key file"), this))
    , m_logsInOnce(
          named(new QCheckBox(tr("Log in only once"), this), "form.logsInOnce", tr("Log in only once")))
    , m_loginNote(new FieldNote(m_logsInOnce))
    , m_problemNote(new FieldNote(m_kind))
{
    using Field = TunnelSettings::Field;
    m_kind->addItem(tr("None"), int(TunnelSettings::Kind::None));
    m_kind->addItem(tr("SSH"), int(TunnelSettings::Kind::Ssh));
    m_kind->addItem(tr("kubectl port-forward"), int(TunnelSettings::Kind::Kubectl));
    setFieldHint(*m_kind, tr("Tunnels use the installed ssh or kubectl."));
    m_host->setPlaceholderText(tr("user@host:port, or an alias"));
    setFieldHint(*m_host, tr("An alias is the name of a host in ~/.ssh/config."));
    m_jumpHosts->setPlaceholderText(tr("Optional, comma-separated"));
    m_identity->line()->setPlaceholderText(tr("From ssh-agent or ~/.ssh/config"));
    m_problemNote->setObjectName(QStringLiteral("form.tunnel.problem"));

    m_layout->addRow(tr("Type:"), m_kind);
    m_layout->addRow(tr("SSH server:"), m_host);
    m_layout->addRow(tr("Jump hosts:"), m_jumpHosts);
    auto *keyLabel = plainLabel(tr("Key file:"), this);
    keyLabel->setBuddy(m_identity->line());
    m_layout->addRow(keyLabel, m_identity);
    m_layout->addRow(QString(), m_logsInOnce);
    m_layout->addRow(QString(), m_loginNote);
    addChoice(m_choices[0], Field::Context, "form.context", tr("Context:"));
    addChoice(m_choices[1], Field::Namespace, "form.namespace", tr("Namespace:"));
    addChoice(m_choices[2], Field::Target, "form.target", tr("Pod or service:"));
    m_choices[0].box->setAccessibleName(tr("Context"));
    m_choices[1].box->setAccessibleName(tr("Namespace"));
    m_choices[2].box->setAccessibleName(tr("Pod or service"));

    m_layout->addRow(QString(), m_problemNote);
    m_layout->addRow(QString(), m_kindNote);

    m_rest.setSingleShot(true);
    m_rest.setInterval(400);
    connect(&m_rest, &QTimer::timeout, this, &TunnelGroup::askKubectl);
    connect(m_kind, &QComboBox::currentIndexChanged, this, &TunnelGroup::edited);
    for (const QLineEdit *field : {m_host, m_jumpHosts})
        connect(field, &QLineEdit::textChanged, this, &TunnelGroup::edited);
    connect(m_identity, &FileField::changed, this, &TunnelGroup::edited);
    connect(m_logsInOnce, &QCheckBox::toggled, this, &TunnelGroup::edited);
    showKind();
}

void TunnelGroup::addChoice(Choice &choice, TunnelSettings::Field field, const char *name,
                            const QString &label)
{
    choice.field = field;
    choice.box = new QComboBox(this);
    choice.box->setObjectName(QLatin1String(name));
    choice.box->setEditable(true);
    choice.box->setInsertPolicy(QComboBox::NoInsert);
    choice.box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    choice.box->setCompleter(nullptr); // it would turn a typed "prod" into "production"
    choice.box->installEventFilter(this);
    choice.note = new FieldNote(choice.box);
    choice.query = new KubectlQuery(this);
    m_layout->addRow(label, choice.box);
    m_layout->addRow(QString(), choice.note);
    connect(choice.box, &QComboBox::editTextChanged, this, &TunnelGroup::edited);
    connect(choice.query, &KubectlQuery::answered, this,
            [this, &choice](const QStringList &names) { propose(choice, names); });
    connect(choice.query, &KubectlQuery::failed, this, [&choice](const TunnelFailure &failure) {
        if (failure.cause == TunnelFailure::Cause::ForwardRefused)
            choice.note->explain(tr("You are not allowed to list these. Type the name."));
        else
            choice.note->warn(tr("No suggestions. %1", "why").arg(tunnelText(failure)));
    });
}

void TunnelGroup::present(const Profile &profile)
{
    const QSignalBlocker quiet(this);
    const TunnelSettings &tunnel = profile.tunnel;
    m_kind->setCurrentIndex(m_kind->findData(int(tunnel.kind)));
    m_host->setText(tunnel.host);
    m_jumpHosts->setText(tunnel.jumpHosts.join(QLatin1String(", ")));
    m_identity->setPath(tunnel.identityFile);
    m_logsInOnce->setChecked(tunnel.logsInOnce);
    m_choices[0].box->setEditText(tunnel.context);
    m_choices[1].box->setEditText(tunnel.nameSpace);
    m_choices[2].box->setEditText(tunnel.target);
}

TunnelSettings TunnelGroup::settings() const
{
    static const QRegularExpression separators(QStringLiteral("[,\\s]+"));
    TunnelSettings tunnel{.kind = TunnelSettings::Kind(m_kind->currentData().toInt())};
    if (tunnel.kind == TunnelSettings::Kind::Ssh) {
        tunnel.host = m_host->text().trimmed();
        tunnel.jumpHosts = m_jumpHosts->text().split(separators, Qt::SkipEmptyParts);
        tunnel.identityFile = m_identity->path();
        tunnel.logsInOnce = m_logsInOnce->isChecked();
    } else if (tunnel.kind == TunnelSettings::Kind::Kubectl) {
        tunnel.context = m_choices[0].box->currentText().trimmed();
        tunnel.nameSpace = m_choices[1].box->currentText().trimmed();
        tunnel.target = m_choices[2].box->currentText().trimmed();
    }
    return tunnel;
}

void TunnelGroup::apply(Profile &profile) const
{
    profile.tunnel = settings();
}

QString TunnelGroup::problem() const
{
    switch (settings().wrongField()) {
    case TunnelSettings::Field::None:
        break;
    case TunnelSettings::Field::Host:
        return tr("Enter the SSH server as host, user@host or user@host:port.");
    case TunnelSettings::Field::JumpHosts:
        return tr("Enter each jump host as host, user@host or user@host:port.");
    case TunnelSettings::Field::IdentityFile:
        return tr("Enter the full path of the key file.");
    case TunnelSettings::Field::Context:
        return tr("Choose a context.");
    case TunnelSettings::Field::Namespace:
        return tr("Choose a namespace.");
    case TunnelSettings::Field::Target:
        return tr("Choose a pod or service, such as pod/etcd-0 or service/etcd.");
    }
    return {};
}

void TunnelGroup::focusFirst()
{
    m_kind->setFocus();
}

bool TunnelGroup::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::FocusIn)
        askKubectl();
    return FormGroup::eventFilter(watched, event);
}

void TunnelGroup::hideEvent(QHideEvent *event)
{
    FormGroup::hideEvent(event);
    for (Choice &choice : m_choices)
        choice.askedFor.reset(); // the user may log in meanwhile
}

void TunnelGroup::check()
{
    showKind();
    if (!signalsBlocked()) // present() is no edit by the user
        m_rest.start();
}

void TunnelGroup::showKind()
{
    const TunnelSettings::Kind kind = settings().kind;
    const bool isSsh = kind == TunnelSettings::Kind::Ssh;
    const bool isKubectl = kind == TunnelSettings::Kind::Kubectl;
    const auto showRow = [this](QWidget *field, bool isShown) {
        field->setVisible(isShown);
        m_layout->labelForField(field)->setVisible(isShown);
    };
    for (QWidget *field : std::initializer_list<QWidget *>{m_host, m_jumpHosts, m_identity})
        showRow(field, isSsh);
    const bool offersPort = isSsh && !sshCanUseSockets;
    m_logsInOnce->setVisible(offersPort);
    if (offersPort && m_logsInOnce->isChecked())
        m_loginNote->warn(tr("ssh opens a local port. Other users of this computer can use it to reach "
                             "everything that the SSH server reaches."));
    else
        m_loginNote->explain(offersPort ? tr("ssh logs in for each connection, so that no other user of this "
                                             "computer can use the tunnel. Log in only once if the server "
                                             "wants a one-time code or limits logins.")
                                        : QString());
    for (Choice &choice : m_choices) {
        showRow(choice.box, isKubectl);
        if (!isKubectl) {
            choice.query->cancel();
            choice.askedFor.reset();
            choice.note->explain({});
        }
    }
    // The placeholder of an empty field says what it needs.
    const TunnelSettings::Field wrong = settings().wrongField();
    bool isEmpty = wrong == TunnelSettings::Field::Host && m_host->text().isEmpty();
    for (const Choice &choice : m_choices) {
        choice.box->lineEdit()->setPlaceholderText(choice.field == wrong ? tr("Choose or type") : QString());
        isEmpty = isEmpty || (choice.field == wrong && choice.box->currentText().isEmpty());
    }
    m_problemNote->warn(isEmpty ? QString() : problem());
    m_kindNote->explain(
        isSsh
            ? tr("Enter the addresses as the SSH server sees them: 127.0.0.1 is that server. The proxy under "
                 "Advanced is not used.")
        : isKubectl ? tr("The first address is forwarded to the pod or service. Use etcd's port and a host "
                         "named in the certificate, such as 127.0.0.1:2379. Other members are unreachable. "
                         "Other users of this computer can use the tunnel too.")
                    : QString());
}

/// Only when the user enters or edits the fields, and not when their page is opened for TLS: kubectl may
/// start a login.
void TunnelGroup::askKubectl()
{
    const TunnelSettings tunnel = settings();
    if (!isVisible() || tunnel.kind != TunnelSettings::Kind::Kubectl)
        return;
    QStringList above;
    for (Choice &choice : m_choices) {
        if (std::exchange(choice.askedFor, above) != above) {
            choice.query->cancel();
            propose(choice, {});
            const bool canAsk = !above.contains(QString());
            choice.note->explain(canAsk ? tr("Running kubectl…") : QString());
            if (canAsk)
                choice.query->ask(choice.field, tunnel);
        }
        above << choice.box->currentText().trimmed();
    }
}

void TunnelGroup::propose(Choice &choice, const QStringList &names)
{
    choice.note->explain(names.isEmpty() ? tr("kubectl found none.") : QString());
    const QSignalBlocker quiet(choice.box);
    const QString typed = choice.box->currentText();
    const int cursor = choice.box->lineEdit()->cursorPosition();
    choice.box->clear();
    choice.box->addItems(names);
    choice.box->setCurrentIndex(int(names.indexOf(typed)));
    choice.box->setEditText(typed);
    choice.box->lineEdit()->setCursorPosition(cursor);
    choice.box->lineEdit()->setPlaceholderText(names.isEmpty() ? QString()
                                                               : tr("For example %1").arg(names.first()));
}

} // namespace etcdscope
