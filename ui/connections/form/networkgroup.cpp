// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/form/networkgroup.h"

#include "ui/widgets/fields/passwordfield.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/workspace/fields/durationbox.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QSpinBox>

namespace etcdscope {

namespace {

QSpinBox *timeField(QWidget *parent)
{
    auto *field = new DurationBox(std::chrono::milliseconds(1), NetworkGroup::tr(" ms"), parent);
    field->setRange(100, 600'000);
    field->setSingleStep(1'000);
    field->setGroupSeparatorShown(true);
    return field;
}

} // namespace

NetworkGroup::NetworkGroup(QWidget *parent)
    : FormGroup(tr("Network"), parent)
    , m_transport(named(new QComboBox(this), "form.transport", tr("Transport")))
    , m_proxy(named(new QComboBox(this), "form.proxy", tr("Proxy")))
    , m_host(named(new QLineEdit(this), "form.proxyHost", tr("Host")))
    , m_port(named(new QSpinBox(this), "form.proxyPort", tr("Port")))
    , m_user(named(new QLineEdit(this), "form.proxyUser", tr("User")))
    , m_password(named(new QLineEdit(this), "form.proxyPassword", tr("Password")))
    , m_proxyNote(new FieldNote(m_proxy))
    , m_connectTimeout(named(timeField(this), "form.connectTimeout", tr("Connection timeout")))
    , m_callTimeout(named(timeField(this), "form.callTimeout", tr("Request timeout")))
    , m_compression(
          named(new QCheckBox(tr("Use compression"), this), "form.compression", tr("Use compression")))
{
    m_transport->addItem(tr("Detect automatically"), int(Transport::Auto));
    m_transport->addItem(tr("gRPC"), int(Transport::Grpc));
    m_transport->addItem(tr("JSON gateway"), int(Transport::Gateway));
    using Kind = ProxySettings::Kind;
    m_proxy->addItem(tr("Default (from Settings)"), int(Kind::System));
    m_proxy->addItem(tr("None"), int(Kind::None));
    m_proxy->addItem(tr("HTTP"), int(Kind::Http));
    m_proxy->addItem(tr("SOCKS5"), int(Kind::Socks5));
    m_port->setRange(0, 65'535);
    m_port->setSpecialValueText(tr("Port"));
    m_host->setPlaceholderText(tr("Host"));
    makePasswordField(*m_password);
    m_password->setPlaceholderText(tr("Saved, or asked for"));

    auto *const address = new QWidget(this);
    QHBoxLayout *const hostRow = newRow(address, 8);
    hostRow->addWidget(m_host, 1);
    hostRow->addWidget(m_port);
    auto *layout = new FormLayout(this);
    layout->addRow(tr("Transport:"), m_transport);
    layout->addRow(tr("Proxy:"), m_proxy);
    auto *hostLabel = new QLabel(tr("Address:"), this);
    layout->addRow(hostLabel, address);
    hostLabel->setBuddy(m_host);
    layout->addRow(tr("User:"), m_user);
    layout->addRow(tr("Password:"), m_password);
    layout->addRow(QString(), m_proxyNote);
    layout->addRow(tr("Connection timeout:"), m_connectTimeout);
    layout->addRow(tr("Request timeout:"), m_callTimeout);
    layout->addRow(QString(), m_compression);
    setFieldHint(*m_compression, tr("Speeds up a slow link, but costs CPU time on the server."));

    connect(m_compression, &QCheckBox::toggled, this, &NetworkGroup::edited);
    connect(m_transport, &QComboBox::currentIndexChanged, this, &NetworkGroup::edited);
    connect(m_proxy, &QComboBox::currentIndexChanged, this, &NetworkGroup::edited);
    for (const QLineEdit *field : {m_host, m_user, m_password})
        connect(field, &QLineEdit::textChanged, this, &NetworkGroup::edited);
    for (const QSpinBox *field : {m_port, m_connectTimeout, m_callTimeout})
        connect(field, &QSpinBox::valueChanged, this, &NetworkGroup::edited);
    check();
}

void NetworkGroup::present(const Profile &profile)
{
    const QSignalBlocker quiet(this);
    m_transport->setCurrentIndex(m_transport->findData(int(profile.transport)));
    m_proxy->setCurrentIndex(m_proxy->findData(int(profile.proxy.kind)));
    m_host->setText(profile.proxy.host);
    m_port->setValue(profile.proxy.port);
    m_user->setText(profile.proxy.user);
    m_connectTimeout->setValue(profile.connectTimeout);
    m_callTimeout->setValue(profile.callTimeout);
    m_compression->setChecked(profile.compression);
    check();
}

void NetworkGroup::apply(Profile &profile) const
{
    profile.transport = Transport(m_transport->currentData().toInt());
    profile.proxy = {.kind = ProxySettings::Kind(m_proxy->currentData().toInt()),
                     .host = m_host->text().trimmed(),
                     .port = m_port->value(),
                     .user = m_user->text().trimmed()};
    if (!hasOwnProxy())
        profile.proxy = {.kind = profile.proxy.kind, .host = {}, .user = {}};
    profile.connectTimeout = m_connectTimeout->value();
    profile.callTimeout = m_callTimeout->value();
    profile.compression = m_compression->isChecked();
}

void NetworkGroup::applySecrets(ProfileSecrets &secrets) const
{
    if (hasOwnProxy() && !m_password->text().isEmpty())
        secrets.proxyPassword = m_password->text();
}

void NetworkGroup::takeSecrets(const ProfileSecrets &secrets)
{
    if (secrets.proxyPassword)
        m_password->setText(*secrets.proxyPassword);
}

QString NetworkGroup::problem() const
{
    const bool complete = !m_host->text().trimmed().isEmpty() && m_port->value() > 0;
    return hasOwnProxy() && !complete ? tr("Enter a host and port for the proxy.") : QString();
}

void NetworkGroup::focusFirst()
{
    (hasOwnProxy() ? static_cast<QWidget *>(m_host) : m_transport)->setFocus();
}

bool NetworkGroup::hasOwnProxy() const
{
    const auto kind = ProxySettings::Kind(m_proxy->currentData().toInt());
    return kind == ProxySettings::Kind::Http || kind == ProxySettings::Kind::Socks5;
}

void NetworkGroup::check()
{
    const bool own = hasOwnProxy();
    for (QWidget *const field : QWidgetList{m_host->parentWidget(), m_user, m_password})
        field->setVisible(own);
    m_password->setEnabled(own && !m_user->text().trimmed().isEmpty());
    m_proxyNote->complain(problem());
}

} // namespace etcdscope
