// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/keytree.h"

#include <QByteArray>

#include <vector>

namespace etcdscope {

/// Moves through the rows of a tree in byte order. A directory comes before its contents. The cursor is valid
/// until rows are inserted or removed.
class KeyCursor final
{
    Q_DISABLE_COPY_MOVE(KeyCursor)

public:
    KeyCursor(const KeyTree &tree, char separator);

    /// Moves to the first row whose key is not less than `from`. If `from` lies in a directory, the row of
    /// that directory is skipped.
    void seek(QByteArrayView from);
    void advance();
    /// Moves to another row of the same block.
    void moveInBlock(int row);
    /// Moves over the keys without a lease that follow in the same block, and stays on the last of them.
    /// Returns their number. This is many times quicker than advance().
    int skipKeysWithoutLease();
    [[nodiscard]] bool isAtEnd() const { return m_path.empty(); }

    /// The key of the row; for a directory, its prefix.
    [[nodiscard]] const QByteArray &key() const { return m_key; }
    [[nodiscard]] DirectoryId directory() const { return m_path.back().directory; }
    [[nodiscard]] RowPlace place() const { return m_path.back().at; }
    [[nodiscard]] const KeyRecord &record() const { return m_tree.record(directory(), place()); }
    [[nodiscard]] QByteArrayView label() const { return m_tree.label(directory(), place()); }

private:
    struct Step
    {
        DirectoryId directory = rootDirectory;
        RowPlace at;
        qsizetype prefixSize = 0;
    };
    void settle();

    const KeyTree &m_tree;
    char m_separator;
    std::vector<Step> m_path;
    QByteArray m_key;
};

} // namespace etcdscope
