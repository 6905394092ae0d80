// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QtGlobal>

#include <optional>
#include <vector>

namespace etcdscope {

/// The bytes that a HexView edits, with undo and redo.
class HexEdits final
{
public:
    /// Sets new bytes. The undo history is empty, and isModified() is false.
    void reset(QByteArray bytes);

    [[nodiscard]] const QByteArray &bytes() const { return m_bytes; }

    /// Replaces `count` bytes at `offset` by `inserted`. With `joined`, this edit and the one before are
    /// undone together, such as the two hex digits of one byte.
    void replace(qsizetype offset, qsizetype count, QByteArrayView inserted, bool joined = false);

    [[nodiscard]] bool canUndo() const { return m_done > 0; }
    [[nodiscard]] bool canRedo() const { return m_done < m_edits.size(); }

    /// Undoes one edit. Returns the offset after the restored bytes; std::nullopt when there is nothing to
    /// undo.
    std::optional<qsizetype> undo();
    std::optional<qsizetype> redo();

    /// Whether an edit since reset() is in effect.
    [[nodiscard]] bool isModified() const { return canUndo(); }

private:
    struct Edit
    {
        qsizetype offset;
        QByteArray removed;
        QByteArray inserted;
    };

    QByteArray m_bytes;
    std::vector<Edit> m_edits;
    size_t m_done = 0; // the edits before this index are in effect
};

} // namespace etcdscope
