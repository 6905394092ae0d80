// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/expiryfields.h"

#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/fields/timetolivefield.h"
#include "ui/workspace/fields/typedtext.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>

namespace etcdscope {

ExpiryFields::ExpiryFields(QWidget &page)
    : QObject(&page)
    , m_page(page)
    , m_timeToLive(new TimeToLiveField(true, &page))
    , m_lease(new QLineEdit(&page))
{
    m_timeToLive->setObjectName(QStringLiteral("newKeyTimeToLive"));
    m_lease->setObjectName(QStringLiteral("newKeyLease"));
    m_lease->setAccessibleName(tr("Lease"));
    m_lease->setFont(monospaceFont());
    m_lease->setPlaceholderText(tr("Lease ID"));
    m_lease->setToolTip(
        tr("Lease ID as shown by etcdctl (hexadecimal). The key is deleted when the lease expires."));
    connect(m_lease, &QLineEdit::textChanged, this, &ExpiryFields::changed);
    connect(m_lease, &QLineEdit::returnPressed, this, &ExpiryFields::leaseEntered);
}

void ExpiryFields::addTo(FormLayout &form, bool hasLeases)
{
    auto *const timeLabel = new QLabel(tr("&TTL:"), &m_page);
    timeLabel->setBuddy(m_timeToLive);
    auto *const leaseLabel = new QLabel(tr("or &lease:"), &m_page);
    leaseLabel->setBuddy(m_lease);
    leaseLabel->setVisible(hasLeases);
    auto *const expiry = new QHBoxLayout;
    expiry->setSpacing(8);
    expiry->addWidget(m_timeToLive, 3);
    expiry->addWidget(leaseLabel);
    expiry->addWidget(m_lease, 2);
    form.addRow(timeLabel, expiry);
    form.addRow(QString(), m_timeToLive->makeEndNote());
    m_lease->setVisible(hasLeases);
    connect(m_timeToLive, &QComboBox::editTextChanged, this, &ExpiryFields::changed);
}

void ExpiryFields::setEnabled(bool isEnabled)
{
    m_timeToLive->setEnabled(isEnabled);
    m_lease->setEnabled(isEnabled);
}

void ExpiryFields::focusTimeToLive()
{
    m_timeToLive->setFocus(Qt::OtherFocusReason);
    m_timeToLive->lineEdit()->selectAll();
}

TimeToLive ExpiryFields::timeToLive() const
{
    const auto seconds = m_timeToLive->seconds();
    return seconds ? TimeToLive::of(*seconds) : TimeToLive::none();
}

/// Returns 0 if the field names no lease.
qint64 ExpiryFields::leaseId() const
{
    const QString text = m_lease->text().trimmed();
    return text.isEmpty() ? 0 : readLease(text).value_or(0);
}

LeaseChoice ExpiryFields::lease() const
{
    const qint64 id = leaseId();
    return id != 0 ? LeaseChoice::attach(id) : LeaseChoice::detach();
}

QString ExpiryFields::timeToLiveProblem() const
{
    return m_timeToLive->problem();
}

QString ExpiryFields::leaseProblem() const
{
    if (m_lease->text().trimmed().isEmpty())
        return {};
    if (m_timeToLive->seconds())
        return tr("Enter a TTL or a lease, not both. A TTL grants a new lease.");
    return leaseId() == 0 ? noLeaseText(m_lease->text()) : QString();
}

QString ExpiryFields::timeToLiveText() const
{
    // The word for "no TTL" depends on the language.
    const bool hasTime = m_timeToLive->seconds() || !m_timeToLive->problem().isEmpty();
    return hasTime ? m_timeToLive->currentText() : QString();
}

QString ExpiryFields::leaseText() const
{
    return m_lease->text();
}

void ExpiryFields::setTexts(const QString &timeToLive, const QString &lease)
{
    m_lease->setText(lease);
    if (!timeToLive.isEmpty())
        m_timeToLive->setEditText(timeToLive);
}

void ExpiryFields::clear()
{
    m_lease->clear();
    m_timeToLive->setSeconds(std::nullopt);
}

} // namespace etcdscope
