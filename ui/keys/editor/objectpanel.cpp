// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/objectpanel.h"

#include "core/base/async/onworker.h"
#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/values/objecttext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/remark.h"
#include "ui/workspace/workspace.h"

#include <QBoxLayout>
#include <QMenu>
#include <QPushButton>

#include <algorithm>

namespace etcdscope {

namespace {
constexpr int ownerRecheckInterval = 500; // ms from a key change until the owners are checked again
constexpr size_t maxOwnersRead = 100;
constexpr int maxOwnerLinkWidth = 320;
} // namespace

ObjectPanel::ObjectPanel(OpenKey &key, QWidget *parent)
    : QWidget(parent)
    , m_key(key)
    , m_ownerLink(newLinkButton(QStringLiteral("objectOwnerLink"), {}, this))
    , m_ownerText(new CutLabel(this))
    , m_owned(newLinkButton(QStringLiteral("objectOwned"), tr("Show Dependents"), this))
    , m_defect(new Remark(QStringLiteral("objectDefect"), parent, Severity::Warning))
{
    setObjectName(QStringLiteral("objectPanel"));
    m_ownerText->setObjectName(QStringLiteral("objectOwner"));
    m_owned->setToolTip(tr("Finds the objects with an ownerReference to this one."));
    m_ownerLink->setMinimumWidth(1); // a long name must not widen the page
    auto *const row = new QHBoxLayout(this);
    row->setContentsMargins(16, 2, 12, 2);
    row->addWidget(m_ownerLink);
    row->addWidget(m_ownerText, 1);
    row->addWidget(m_owned);
    hide();

    connect(m_ownerLink, &QPushButton::clicked, this, &ObjectPanel::goToOwner);
    connect(m_owned, &QPushButton::clicked, this, [this] {
        if (m_object)
            Workspace::lead(this, ToResults{ownedObjectsQuery(*m_object), m_key.keys().store().api()});
    });
    connect(&key, &OpenKey::opened, this, &ObjectPanel::updateFromOpenKey);
    connect(&key, &OpenKey::factsChanged, this, &ObjectPanel::updateFromOpenKey);
    connect(&key.keys().preferences(), &Preferences::changed, this, &ObjectPanel::updateFromOpenKey);

    m_recheck.setSingleShot(true);
    m_recheck.setInterval(ownerRecheckInterval);
    connect(&m_recheck, &QTimer::timeout, this, [this] {
        if (m_object && !m_reading.isActive() && m_revisions != ownerRevisions())
            readOwners();
    });
    const auto scheduleRecheck = [this] {
        if (m_object && !m_object->head.owners.empty() && !m_recheck.isActive())
            m_recheck.start();
    };
    connect(&key.keys().feed(), &LiveFeed::applied, this, scheduleRecheck);
    connect(&key.keys().feed(), &LiveFeed::stateChanged, this, scheduleRecheck);
}

MessageBar *ObjectPanel::invalidQuantityBar() const
{
    return m_defect->bar();
}

void ObjectPanel::updateFromOpenKey()
{
    if (m_key.key() != m_shownKey) {
        m_shownKey = m_key.key();
        m_examining.cancel();
        m_reading.cancel();
        m_value.clear();
        m_object.reset();
        m_owners.clear();
        m_defect->setText({});
        showOwners();
    }
    // While the value loads, the panel stays visible, so that it does not flicker between two objects.
    if (m_key.state() == OpenKey::State::Reading)
        return;
    const QByteArray value = m_key.current() ? m_key.current()->value : QByteArray();
    const std::shared_ptr<const EncryptionKeys> keys = m_key.keys().preferences().rules().encryptionKeys();
    const bool hasSameKeys = !m_encryptionKeys.owner_before(keys) && !keys.owner_before(m_encryptionKeys);
    if (!value.isEmpty() && value.isSharedWith(m_value) && hasSameKeys)
        return;
    m_value = value;
    m_encryptionKeys = keys;
    if (value.isEmpty()) {
        m_examining.cancel();
        return showObject({});
    }
    m_examining = onWorker(
        this, [key = m_shownKey, value, keys] { return placedObject(key, value, keys.get()); },
        [this](const std::optional<PlacedObject> &object) { showObject(object); });
}

void ObjectPanel::showObject(const std::optional<PlacedObject> &object)
{
    m_object = object;
    m_reading.cancel();
    setVisible(object && !object->head.uid.isEmpty());
    // Warn only of an invalid quantity, such as "2GB". The editor reports other defects, as decoding fails.
    const std::optional<ObjectDefect> defect = object ? object->head.defect : std::nullopt;
    m_defect->setText(defect && defect->kind == ObjectDefect::Kind::InvalidQuantity
                          ? ObjectText::defect(*defect)
                          : QString());
    if (m_object && !m_object->head.owners.empty())
        return readOwners();
    m_owners.clear();
    showOwners();
}

/// A fingerprint of the owners' keys in the index. It changes whenever the owners need to be read again.
QList<qint64> ObjectPanel::ownerRevisions() const
{
    QList<qint64> revisions;
    const KeyIndex &index = m_key.keys().index();
    for (const ObjectOwner &owner : m_owners) {
        const OwnerKeys places = ownerKeys(m_key.keys(), *m_object, owner.reference);
        revisions += places.isExhaustive ? -1 : -2;
        for (const QByteArray &key : places.candidates) {
            const std::optional<RowRef> row = index.find(key);
            revisions += row && !index.row(*row).isGoing ? index.row(*row).modRevision : 0;
        }
    }
    return revisions;
}

void ObjectPanel::readOwners()
{
    PlacedObject object = *m_object;
    object.head.owners.resize(std::min(object.head.owners.size(), maxOwnersRead));
    const auto uidOf = [](const ObjectOwner &owner) { return owner.reference.uid; };
    if (!std::ranges::equal(m_owners, object.head.owners, {}, uidOf, &OwnerReference::uid)) {
        m_owners.clear();
        for (const OwnerReference &reference : object.head.owners)
            m_owners.push_back({reference});
    }
    m_revisions = ownerRevisions();
    m_reading = findOwners(m_key.keys(), object);
    m_reading.then(this, [this](const Result<std::vector<ObjectOwner>> &owners) {
        if (owners) {
            m_owners = *owners;
            m_recheck.start(); // the owners' keys may have changed during the read
        } else {
            for (ObjectOwner &owner : m_owners)
                owner = {owner.reference};
            if (owners.error().mayPass())
                m_revisions.reset();
        }
        showOwners();
    });
}

QString ObjectPanel::ownerText(const ObjectOwner &owner)
{
    QString name = printable(QByteArray(owner.reference.kind + ' ' + owner.reference.name).left(320));
    switch (owner.status) {
    case ObjectOwner::Status::Found:
        return name;
    case ObjectOwner::Status::Unverified:
        return tr("%1 (its uid cannot be read)").arg(name);
    case ObjectOwner::Status::Gone:
        return tr("%1 (missing)").arg(name);
    case ObjectOwner::Status::Replaced:
        return tr("%1 (missing; another object has its name)").arg(name);
    case ObjectOwner::Status::Unknown:
        return tr("%1 (cannot be looked up)").arg(name);
    }
    return {};
}

void ObjectPanel::showOwners()
{
    const auto exists = [](const ObjectOwner &owner) {
        return owner.status == ObjectOwner::Status::Found || owner.status == ObjectOwner::Status::Unverified;
    };
    QString link;
    QString text;
    if (m_object && m_owners.size() > 1) {
        link = tr("Owned by %Ln object(s)", nullptr, int(m_object->head.owners.size()));
        const auto gone = std::ranges::count_if(m_owners, [](const ObjectOwner &owner) {
            return owner.status == ObjectOwner::Status::Gone || owner.status == ObjectOwner::Status::Replaced;
        });
        text = gone > 0 ? tr("%Ln missing owner(s)", nullptr, int(gone)) : QString();
    } else if (!m_owners.empty()) {
        (exists(m_owners.front()) ? link : text) = tr("Owned by %1").arg(ownerText(m_owners.front()));
    }
    m_ownerLink->setText(
        withPlainAmpersands(fontMetrics().elidedText(link, Qt::ElideMiddle, maxOwnerLinkWidth)));
    m_ownerLink->setAccessibleName(link);
    m_ownerLink->setToolTip(plainToolTip(link));
    m_ownerLink->setVisible(!link.isEmpty());
    m_ownerText->setText(text);
}

void ObjectPanel::goToOwner()
{
    if (m_owners.size() == 1)
        return open(QByteArray(m_owners.front().key));
    auto *const menu = new QMenu(this);
    menu->setObjectName(QStringLiteral("objectOwners"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const ObjectOwner &owner : m_owners) {
        menu->addAction(withPlainAmpersands(ownerText(owner)), this, [this, key = owner.key] { open(key); })
            ->setEnabled(!owner.key.isEmpty() && owner.status != ObjectOwner::Status::Replaced);
    }
    menu->popup(m_ownerLink->mapToGlobal(QPoint(0, m_ownerLink->height())));
}

void ObjectPanel::open(const QByteArray &key)
{
    if (!key.isEmpty())
        Workspace::lead(this, ToKey{key, m_key.keys().store().api()});
}

} // namespace etcdscope
