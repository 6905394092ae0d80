// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/parts/keytabs.h"

#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "ui/keys/editor/keypage.h"
#include "ui/keys/editor/keytabbar.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/workspace/commandplaces.h"

#include <QMenu>

namespace etcdscope {

namespace {

/// Unsaved edits that are restored or made outside the editor open tabs only up to this total.
constexpr int maxAutomaticTabs = 20;

} // namespace

KeyTabs::KeyTabs(KeyPanel &panel, OpenKey &key, const CommandPlaces &actions, QObject *parent)
    : QObject(parent)
    , m_key(key)
    , m_bar(panel.tabBar())
{
    m_bar.setContextMenuPolicy(Qt::CustomContextMenu);
    connect(&m_bar, &QWidget::customContextMenuRequested, this, [this, &actions](const QPoint &place) {
        auto *const menu = new QMenu(m_bar.parentWidget());
        menu->setObjectName(QStringLiteral("keyTabMenu"));
        menu->setAttribute(Qt::WA_DeleteOnClose);
        menu->addActions(actions.actionsAt(CommandPlace::TabMenu));
        menu->popup(m_bar.mapToGlobal(place));
    });
    connect(&m_bar, &KeyTabBar::keyTabSelected, this, &KeyTabs::showRequested);
    connect(&m_bar, &KeyTabBar::closeRequested, this, [this](const KeyTab &tab) { close({tab}); });
    connect(&m_bar, &KeyTabBar::countChanged, this, &KeyTabs::updateUndoState);
    connect(&m_bar, &KeyTabBar::keyTabRemoved, this, [this, &page = panel.page()](const QByteArray &name) {
        page.releaseEditor(name);
        m_entries.remove(name);
    });
    const auto remember = [this] {
        if (m_entries.contains(m_key.key()))
            m_entries[m_key.key()] = m_key.current();
    };
    connect(&key, &OpenKey::opened, this, remember);
    connect(&key, &OpenKey::factsChanged, this, remember);
    connect(&key, &OpenKey::opened, this, &KeyTabs::updateUndoState);
    connect(&key.keys().feed(), &LiveFeed::stateChanged, this, [this] {
        for (std::optional<Entry> &entry : m_entries)
            // The feed's state changed. Drop cached values: a restored cluster may reuse their revisions.
            entry.reset();
    });

    connect(&key.keys().pending(), &PendingChanges::renamed, this, &KeyTabs::renameTabs);

    const DraftStore *const drafts = &key.keys().drafts();
    const auto addTab = [this](const QByteArray &name) {
        if (m_bar.count() < maxAutomaticTabs)
            m_bar.pin(name);
    };
    connect(drafts, &DraftStore::restored, this, addTab);
    connect(drafts, &DraftStore::replaced, this, addTab);
    connect(drafts, &DraftStore::replaced, this, &KeyTabs::updateUndoState);
    connect(drafts, &DraftStore::discarded, this, [this](const QByteArray &name) {
        m_discarded += name;
        updateUndoState();
    });
}

void KeyTabs::updateUndoState()
{
    m_discarded.removeIf(
        [this](const QByteArray &key) { return !m_key.keys().drafts().canUndoDiscard(key); });
    emit changed();
}

void KeyTabs::reopen()
{
    const KeyTab tab = m_closed.takeLast().tab;
    m_bar.pin(tab);
    emit showRequested(tab, true);
    updateUndoState();
}

QByteArrayList KeyTabs::closedKeys() const
{
    QByteArrayList keys;
    for (const ClosedKey &closed : m_closed) {
        if (!closed.tab.isFolder)
            keys += closed.tab.name;
    }
    return keys;
}

void KeyTabs::addClosedKeys(const QByteArrayList &keys)
{
    for (const QByteArray &key : keys)
        m_closed += ClosedKey{key, Clock::now()};
    updateUndoState();
}

void KeyTabs::open(const QByteArray &key, const std::optional<Entry> &listed)
{
    if (!key.isEmpty())
        m_bar.select(key);
    const std::optional<Entry> known = m_entries[key];
    m_key.open(key, known && (!listed || known->modRevision >= listed->modRevision) ? known : listed);
}

void KeyTabs::showAdjacentTab(int offset)
{
    const int index = m_bar.currentIndex() + (m_bar.isActive() ? offset : 0);
    emit showRequested(m_bar.contentAt((index + m_bar.count()) % m_bar.count()), true);
}

void KeyTabs::close(const QList<KeyTab> &tabs)
{
    const bool closesCurrent =
        tabs.contains(KeyTab(m_key.key())) || (m_bar.isActive() && tabs.contains(m_bar.current()));
    for (const KeyTab &tab : tabs) {
        m_closed += ClosedKey{tab, Clock::now()};
        m_bar.remove(tab);
    }
    if (!closesCurrent)
        return;
    if (m_bar.count() > 0)
        emit showRequested(m_bar.current(), true);
    else
        emit lastTabClosed();
}

void KeyTabs::renameTabs(const Stage::Renames &renames)
{
    const QByteArrayList keys = m_bar.keys();
    for (const QByteArray &key : keys) {
        const auto to = renames.constFind(key);
        if (to == renames.cend() || m_key.keys().drafts().contains(key))
            continue;
        m_bar.rename(key, to->key);
        if (key != m_key.key())
            continue;
        if (m_bar.isActive()) {
            emit showRequested(to->key, false);
        } else {
            emit openKeyRenamed(to->key);
            open(to->key);
        }
    }
}

/// Restores the open key's discarded edit if it has one and no newer edit. Otherwise restores the edit that
/// was discarded last.
void KeyTabs::undoDiscard()
{
    const QByteArray key = m_key.canBringBack() && !m_key.draft() ? m_key.key() : m_discarded.last();
    m_key.keys().pending().undoDiscard(key);
    emit showRequested(key, true);
}

} // namespace etcdscope
