// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QObject>

#include <set>

namespace etcdscope {

class KeySpace;
class KeyTreeView;

/// Opens directories of a tree for the person. Where keys are loaded on demand, it also has the feed read the
/// open directories. Owned by the tree.
class DirectoryOpener final : public QObject
{
    Q_DISABLE_COPY_MOVE(DirectoryOpener)

public:
    /// `keys` is borrowed and outlives the tree.
    DirectoryOpener(KeySpace &keys, KeyTreeView &tree);

    /// Opens the directory with this prefix and all above it; with `children`, also the directories directly
    /// in it. Does nothing when there is no such directory.
    void open(const QByteArray &prefix, bool children);
    /// Opens the only directory of the tree, and the directories above the session's prefixes. Each is opened
    /// once. Call this when rows have arrived.
    void openFirstDirectories();
    /// Reads the directories that were opened and are still unread, for example after a lost connection.
    void readWanted();
    /// Reads the next unread directory above `key`. Does nothing for an empty key.
    void readTowards(const QByteArray &key);

private:
    void openOnlyDirectory();
    void openAboveRanges();

    KeySpace &m_keys;
    KeyTreeView &m_tree;
    std::set<QByteArray> m_wanted;      // directories that were opened and have not been read yet
    std::set<QByteArray> m_openedAbove; // beginnings of ranges
    bool m_openedOnly = false;
};

} // namespace etcdscope
