// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/rowspan.h"

#include <memory>
#include <unordered_map>
#include <vector>

namespace etcdscope {

/// Converts between the rows of a tree and the lines of a view that shows the rows of all open directories,
/// one below the other. Plain data. It needs memory only for directories that were opened, not for rows.
///
/// Lines are numbered from 0. Unknown directories are closed. A directory remembers that it is open while a
/// directory above it is closed.
///
/// Complexity, where c is the number of known directories in the directory concerned: line to row and row to
/// line O(depth * log c), every change O(c) on sequential integers.
class ExpandedRows final
{
    Q_DISABLE_COPY_MOVE(ExpandedRows)

public:
    using Span = RowSpan;

    ExpandedRows();
    ~ExpandedRows();

    /// Forgets all directories. The root has `rootRows` rows.
    void reset(int rootRows);
    /// Adds a directory, closed. The directory that contains its row must be known. Precondition: `directory`
    /// is not known yet.
    void add(DirectoryId directory, RowRef place, int rows);
    /// Opens or closes a known directory. A closed directory is forgotten if it contains no known ones.
    void setOpen(DirectoryId directory, bool open);
    /// Says whether the only row of an open directory shares the line of that directory. This ends when the
    /// directory is closed, or when rows are inserted or removed in it.
    void setJoined(DirectoryId directory, bool joined);
    /// Rows were inserted, and now have the numbers `first` to `last`. Ignored for unknown directories.
    void insertRows(DirectoryId directory, int first, int last);
    /// Rows were removed. Forgets all known directories below them.
    void removeRows(DirectoryId directory, int first, int last);

    [[nodiscard]] bool isKnown(DirectoryId directory) const { return find(directory) != nullptr; }
    [[nodiscard]] bool isOpen(DirectoryId directory) const;
    [[nodiscard]] bool isJoined(DirectoryId directory) const;
    /// Returns the row of a known directory; {noDirectory, -1} for the root.
    [[nodiscard]] RowRef placeOf(DirectoryId directory) const;
    /// Returns the open directories among `directory` and everything below it. A directory comes before those
    /// that it contains.
    [[nodiscard]] std::vector<DirectoryId> openBelow(DirectoryId directory) const;

    [[nodiscard]] int lineCount() const;
    /// Returns {noDirectory, -1} when there is no such line. Of rows that share a line, returns the
    /// innermost.
    [[nodiscard]] RowRef rowAt(int line) const;
    /// Returns -1 when a directory above the row is closed.
    [[nodiscard]] int lineOf(RowRef row) const;
    /// Returns the rows on the lines `first` to `last`: one span for each directory, outer directories first.
    /// One span is enough, because all lines between two rows of a directory belong to the same directory or
    /// to directories in it. Rows that share a line are all among them.
    [[nodiscard]] std::vector<Span> spans(int first, int last) const;

private:
    struct Node;

    [[nodiscard]] Node *find(DirectoryId directory) const;
    void forget(Node *top);
    static void grow(Node *node, int lines);

    std::unordered_map<DirectoryId, std::unique_ptr<Node>> m_nodes;
    Node *m_root = nullptr;
};

} // namespace etcdscope
