// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tree/directoryopener.h"

#include "core/edit/writes/keyspace.h"
#include "core/models/keytreemodel.h"
#include "ui/keys/tree/keytreeview.h"

namespace etcdscope {

DirectoryOpener::DirectoryOpener(KeySpace &keys, KeyTreeView &tree)
    : QObject(&tree)
    , m_keys(keys)
    , m_tree(tree)
{
    connect(&m_tree, &KeyTreeView::expanded, this, [this](const QModelIndex &index) {
        const QByteArray opened = index.data(KeyTreeModel::KeyBytesRole).toByteArray();
        if (m_keys.feed().mode() == LoadMode::OnDemand)
            m_wanted.insert(opened);
        m_keys.feed().openDirectory(opened);
    });
    connect(&m_tree, &KeyTreeView::collapsed, this, [this](const QModelIndex &index) {
        m_wanted.erase(index.data(KeyTreeModel::KeyBytesRole).toByteArray());
    });
}

void DirectoryOpener::openFirstDirectories()
{
    if (!m_openedOnly && m_keys.index().rowCount(rootDirectory) > 0)
        openOnlyDirectory();
    if (m_openedAbove.size() < m_keys.feed().ranges().size())
        openAboveRanges();
}

void DirectoryOpener::readWanted()
{
    const KeyIndex &index = m_keys.index();
    LiveFeed &feed = m_keys.feed();
    std::erase_if(m_wanted, [&](const QByteArray &prefix) {
        const auto directory = index.findDirectory(prefix);
        return !directory || (!index.isPartial(*directory) && !feed.isReading());
    });
    if (feed.state() != LiveFeed::State::Live || feed.demandLoader().readError())
        return;
    for (const QByteArray &prefix : m_wanted)
        feed.openDirectory(prefix);
}

void DirectoryOpener::readTowards(const QByteArray &key)
{
    if (key.isEmpty() || m_keys.feed().isComplete() || m_keys.feed().isReading() ||
        m_keys.feed().demandLoader().readError())
        return;
    const KeyIndex &index = m_keys.index();
    const bool isTyped = isInSlot(key, index.separator());
    for (qsizetype end = isTyped ? slotLabelSize : directorySize(key, index.separator()); end > 0;
         end = key.lastIndexOf(index.separator(), end - 2) + 1) {
        const auto directory = index.findDirectory(key.first(end));
        if (directory && index.isPartial(*directory)) {
            m_keys.feed().openDirectory(key.first(end));
            return;
        }
        if (end < 2)
            return;
    }
}

/// Opens what is above the prefixes that a session is limited to, once: it shows nothing else there.
void DirectoryOpener::openAboveRanges()
{
    const char separator = m_keys.index().separator();
    for (const KeyRange &range : m_keys.feed().ranges()) {
        const QByteArray &begin = range.begin;
        const qsizetype last = begin.size() < 2 ? 0 : begin.lastIndexOf(separator, begin.size() - 2) + 1;
        if (last < 2 || m_openedAbove.contains(begin) ||
            !m_tree.keys().indexOfDirectory(QByteArrayView(begin).first(last)).isValid())
            continue;
        m_openedAbove.insert(begin);
        for (qsizetype end = begin.indexOf(separator, 1) + 1; end > 0 && end <= last;
             end = begin.indexOf(separator, end) + 1)
            m_tree.expand(m_tree.keys().indexOfDirectory(QByteArrayView(begin).first(end)));
    }
}

void DirectoryOpener::openOnlyDirectory()
{
    m_openedOnly = true;
    const QModelIndex only = m_tree.keys().index(0, 0);
    if (m_tree.keys().rowCount() == 1 && m_tree.keys().hasChildren(only))
        m_tree.expand(only);
}

void DirectoryOpener::open(const QByteArray &prefix, bool children)
{
    KeyTreeModel &model = m_tree.keys();
    const QModelIndex directory = model.indexOfDirectory(prefix);
    if (!directory.isValid())
        return;
    for (QModelIndex above = directory; above.isValid(); above = above.parent())
        m_tree.expand(above);
    if (!children)
        return;
    for (int row = 0; row < model.rowCount(directory); ++row) {
        const QModelIndex child = model.index(row, KeyTreeModel::NameColumn, directory);
        if (model.directoryAt(child) != noDirectory)
            m_tree.expand(child);
    }
}

} // namespace etcdscope
