// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/treeupdater.h"

#include "core/edit/writes/keyspace.h"
#include "core/models/keytreemodel.h"
#include "ui/keys/tree/directoryopener.h"
#include "ui/keys/tree/keytreeview.h"

namespace etcdscope {

namespace {
constexpr int goingTime = 1'200; // milliseconds a deleted row is still seen
} // namespace

TreeUpdater::TreeUpdater(KeySpace &keys, KeyTreeView &tree, DirectoryOpener &opener, QObject *parent)
    : QObject(parent)
    , m_keys(keys)
    , m_tree(tree)
    , m_opener(opener)
{
    const LiveFeed *feed = &m_keys.feed();
    connect(feed, &LiveFeed::firstRows, this, &TreeUpdater::applyFeed);
    connect(feed, &LiveFeed::progressed, this, &TreeUpdater::applyFeed);
    connect(feed, &LiveFeed::applied, this, &TreeUpdater::applyFeed);
    connect(feed, &LiveFeed::stateChanged, this, &TreeUpdater::applyFeed);
    connect(feed, &LiveFeed::recentChanged, this, [this] {
        if (const Position since = m_keys.feed().recentSince(); since.isValid())
            m_tree.keys().setRecentSince(since.value);
        emit marksChanged();
    });
    connect(&m_keys.drafts(), &DraftStore::changed, this, [this](const QByteArray &key) {
        m_tree.keys().noteDraft(key);
        emit marksChanged();
    });
    m_tree.keys().setStage(&m_keys.stage());
    m_tree.keys().readStage();
    connect(&m_keys.stage(), &Stage::changed, this, [this] {
        changeStagedRows(&KeyTreeModel::readStage);
        emit rowsChanged();
        m_tree.viewport()->update();
        emit marksChanged();
    });
    m_purge.setSingleShot(true);
    m_purge.setInterval(goingTime);
    connect(&m_purge, &QTimer::timeout, this, [this] {
        m_keys.index().purge();
        changeStagedRows(&KeyTreeModel::updateStagedRows);
        emit rowsChanged();
    });
}

void TreeUpdater::changeStagedRows(void (KeyTreeModel::*change)())
{
    const KeyTarget before = m_tree.currentTarget();
    (m_tree.keys().*change)();
    if (before.isStaged && m_tree.currentTarget().kind == KeyTarget::Kind::None && before.isKey())
        emit currentStagedRowRemoved(before);
    emit stagedRowsUpdated();
}

void TreeUpdater::applyFeed()
{
    changeStagedRows(&KeyTreeModel::updateStagedRows);
    if (m_keys.feed().recentSince().isValid())
        m_tree.keys().setRecentSince(m_keys.feed().recentSince().value);
    if (m_keys.index().goingCount() > 0 && !m_purge.isActive())
        m_purge.start();
    emit rowsChanged();
    m_opener.openFirstDirectories();
    if (m_keys.feed().state() == LiveFeed::State::Live || m_keys.feed().isPolling() ||
        m_keys.feed().isFromCache())
        m_tree.setJoinsDirectories(true);
    if (m_keys.feed().mode() == LoadMode::OnDemand)
        m_opener.readWanted();
    emit feedApplied();
}

} // namespace etcdscope
