// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/kubernetes/owners.h"

#include <QByteArray>
#include <QList>
#include <QTimer>
#include <QWidget>

#include <memory>
#include <optional>
#include <vector>

class QPushButton;

namespace etcdscope {

class CutLabel;
class MessageBar;
class OpenKey;
class Remark;

/// The line below the value of a stored Kubernetes object: its owners, and a link to what it owns. It is
/// hidden for any other value. It updates when the key, the owners or the encryption keys change.
class ObjectPanel final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ObjectPanel)

public:
    ObjectPanel(OpenKey &key, QWidget *parent);

    /// The bar that warns of an invalid Kubernetes quantity, such as "2GB". The caller adds it to a layout.
    [[nodiscard]] MessageBar *invalidQuantityBar() const;

private:
    void updateFromOpenKey();
    void showObject(const std::optional<PlacedObject> &object);
    [[nodiscard]] QList<qint64> ownerRevisions() const;
    void readOwners();
    void showOwners();
    void goToOwner();
    void open(const QByteArray &key);
    [[nodiscard]] static QString ownerText(const ObjectOwner &owner);

    OpenKey &m_key;
    QPushButton *m_ownerLink;
    CutLabel *m_ownerText;
    QPushButton *m_owned;
    Remark *m_defect;

    // The inputs from which the shown content was computed, to detect changes.
    QByteArray m_shownKey;
    QByteArray m_value;
    std::weak_ptr<const EncryptionKeys> m_encryptionKeys;
    std::optional<QList<qint64>> m_revisions; // ownerRevisions() at the last read; empty = read again

    std::optional<PlacedObject> m_object;
    std::vector<ObjectOwner> m_owners;
    Call<void> m_examining;
    Call<std::vector<ObjectOwner>> m_reading;
    QTimer m_recheck;
};

} // namespace etcdscope
