// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/change.h"

#include <QObject>

class QLineEdit;
class QWidget;

namespace etcdscope {

class FormLayout;
class TimeToLiveField;

/// The two fields of the New Key form that say when the key ends: a TTL, or else the ID of an existing lease.
/// Both may be empty. The form owns this object and the fields.
class ExpiryFields final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ExpiryFields)

public:
    explicit ExpiryFields(QWidget &page);

    /// Adds the fields to the page's `form`, with their labels. The lease is hidden unless `hasLeases`.
    void addTo(FormLayout &form, bool hasLeases);
    void setEnabled(bool isEnabled);
    void focusTimeToLive();

    [[nodiscard]] TimeToLive timeToLive() const;
    /// The typed lease, or no lease if the field is empty or invalid.
    [[nodiscard]] LeaseChoice lease() const;
    /// These two say what is wrong with a field, and are empty if nothing is. A lease beside a TTL is wrong.
    [[nodiscard]] QString timeToLiveProblem() const;
    [[nodiscard]] QString leaseProblem() const;

    /// These two return what was typed, for a draft, and are empty for no TTL and no lease.
    [[nodiscard]] QString timeToLiveText() const;
    [[nodiscard]] QString leaseText() const;
    /// Fills the fields from a draft. An empty `timeToLive` leaves that field as it is.
    void setTexts(const QString &timeToLive, const QString &lease);
    void clear();

signals:
    /// The text of a field has changed, also through setTexts() or clear().
    void changed();
    /// The user has pressed Enter in the field for the lease.
    void leaseEntered();

private:
    [[nodiscard]] qint64 leaseId() const;

    QWidget &m_page;
    TimeToLiveField *m_timeToLive;
    QLineEdit *m_lease;
};

} // namespace etcdscope
