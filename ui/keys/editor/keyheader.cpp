// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/keyheader.h"

#include "core/connections/session/link.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "ui/coordination/ttl/leasenote.h"
#include "ui/coordination/ttl/leasepanel.h"
#include "ui/coordination/ttl/timetolivepanel.h"
#include "ui/keys/editor/keyfacts.h"
#include "ui/keys/editor/keynotes.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/commandplaces.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/locationrow.h"

#include <QHBoxLayout>
#include <QToolButton>

namespace etcdscope {

KeyHeader::KeyHeader(OpenKey &key, WriteTarget &target, const CommandPlaces &actions, Link &link,
                     QWidget &page)
    : QObject(&page)
    , m_key(key)
    , m_locks(link.lockObserver())
    , m_history(newHeadButton(actions.actionAt(CommandPlace::History), &page))
    , m_title(new KeyLabel(&page))
    , m_facts(new KeyFacts(key.keys(), &page))
{
    if (key.features().timeToLive) {
        m_timeToLive = new TimeToLivePanel(key.keys(), target, &page);
        connect(m_timeToLive, &TimeToLivePanel::written, &key, &OpenKey::reload);
    }
    if (link.leases() && !link.leases()->countsDown()) {
        m_leaseNote = new LeaseNote(*link.leases(), &page);
    } else if (link.leaseBoard()) {
        m_lease = new LeasePanel(link, target, &page);
        connect(m_lease, &LeasePanel::written, &key, &OpenKey::reload);
    }
    m_lock = new Remark(QStringLiteral("keyLock"), &page);
    m_title->setObjectName(QStringLiteral("keyTitle"));
    m_title->setSeparator(key.keys().index().separator());
    m_title->linkFolders();
    connect(m_title, &KeyLabel::folderClicked, this, &KeyHeader::folderRequested);
    m_row = newLocationRow(actions, &page);
    m_row->setObjectName(QStringLiteral("keyHeader"));
    fillRow(actions);
}

void KeyHeader::fillRow(const CommandPlaces &actions)
{
    QHBoxLayout &parts = m_row->parts();
    parts.addWidget(m_title);
    parts.addWidget(m_facts->label(), 1);
    if (m_timeToLive)
        parts.addWidget(m_timeToLive);
    if (m_lease)
        parts.addWidget(m_lease);
    m_valueToolBox = new QWidget(m_row);
    m_valueTools = new QHBoxLayout(m_valueToolBox);
    m_valueTools->setContentsMargins(4, 0, 4, 0);
    m_valueTools->setSpacing(0);
    parts.addWidget(m_valueToolBox);
    QToolButton *const copy = newHeadButton(actions.actionAt(CommandPlace::CopyValue), m_row);
    copy->setToolButtonStyle(Qt::ToolButtonIconOnly);
    parts.addWidget(copy);
    parts.addWidget(m_history);
    QToolButton *const more = newMoreMenuButton(
        QStringLiteral("keyMore"), tr("Key actions"), [&actions](QMenu &menu) { actions.fillKeyMenu(menu); },
        m_row);
    more->setFocusPolicy(Qt::StrongFocus);
    parts.addWidget(more);
}

QWidget *KeyHeader::lockNote() const
{
    return m_lock->bar();
}

QList<QWidget *> KeyHeader::expiryNotes() const
{
    QList<QWidget *> notes;
    if (m_leaseNote)
        notes += m_leaseNote->bar();
    if (m_timeToLive)
        notes += &m_timeToLive->message();
    if (m_lease)
        notes += &m_lease->message();
    return notes;
}

void KeyHeader::setValueToolsVisible(bool isVisible)
{
    m_valueToolBox->setVisible(isVisible);
}

void KeyHeader::setNarrow(bool isNarrow)
{
    m_history->setToolButtonStyle(isNarrow ? Qt::ToolButtonIconOnly : Qt::ToolButtonTextBesideIcon);
}

void KeyHeader::updateTitle()
{
    m_title->setKey(m_key.key());
}

/// Says why the value on the screen is not that of a stored key. Without a value, KeyNotice says it.
QString KeyHeader::stateText() const
{
    const OpenKey::State state = m_key.state();
    if (!m_key.hasValue() || state == OpenKey::State::Present)
        return {};
    if (state == OpenKey::State::Reading)
        return tr("loading…");
    if (state == OpenKey::State::Failed)
        return tr("not loaded");
    if (m_key.wasDeleted() && m_key.author() == Author::Expiry)
        return tr("expired", "of a key that is gone");
    if (m_key.wasDeleted() || (m_key.draft() && !m_key.draft()->isNew && !m_key.staged()))
        return tr("deleted");
    return tr("new key");
}

void KeyHeader::updateMetadata()
{
    m_facts->setFacts(m_key.current(), stateText());
    if (m_timeToLive)
        m_timeToLive->setEntry(m_key.key(), m_key.current(), m_key.readTime());
    if (m_lease)
        m_lease->setEntry(m_key.key(), m_key.current());
    updateLockNote(*m_lock, m_key, m_locks);
    if (m_leaseNote)
        m_leaseNote->setLease(m_key.current() ? m_key.current()->lease.idIfKnown() : 0);
}

void KeyHeader::editTimeToLive()
{
    if (m_lease)
        m_lease->open();
    else if (m_timeToLive)
        m_timeToLive->open();
}

} // namespace etcdscope
