// SPDX-License-Identifier: Apache-2.0
#include "core/models/stagedrows.h"

#include "core/edit/writes/stage/stage.h"
#include "core/edit/writes/stage/stagedchange.h"
#include "core/edit/writes/write.h"
#include "core/keys/index/keytree.h"

#include <algorithm>
#include <map>
#include <utility>

namespace etcdscope {

StagedRows::StagedRows(const KeyIndex &index, KeyIndexObserver &observer)
    : m_index(index)
    , m_observer(observer)
{
}

std::optional<RowRef> StagedRows::findIn(DirectoryId directory, QByteArrayView key) const
{
    const auto staged = m_rows.find(directory);
    if (staged == m_rows.end())
        return std::nullopt;
    const Rows &rows = staged->second;
    const auto row =
        std::ranges::partition_point(rows, [key](const Row &one) { return key.compare(one.key) > 0; });
    if (row == rows.end() || key.compare(row->key) != 0)
        return std::nullopt;
    return RowRef{directory, storedRows(directory) + int(row - rows.begin())};
}

RowRef StagedRows::rowOf(DirectoryId directory) const
{
    const Directory &staged = m_directories.at(directory);
    return findIn(staged.parent, staged.prefix).value_or(RowRef());
}

std::optional<RowRef> StagedRows::find(QByteArrayView key, bool isDirectory) const
{
    for (const auto &[directory, rows] : m_rows) {
        const std::optional<RowRef> row = findIn(directory, key);
        if (row && rowAt(*row)->isDirectory == isDirectory)
            return row;
    }
    return std::nullopt;
}

void StagedRows::read(const Stage &stage)
{
    m_newKeys.clear();
    for (const SharedChange &change : stage.changes()) {
        const Write &write = change->write;
        if (write.expected || write.wanted == Write::Wanted::Gone || write.wanted == Write::Wanted::Unchanged)
            continue;
        m_newKeys.push_back({.key = write.key, .isDirectory = write.wanted == Write::Wanted::Directory});
        if (m_newKeys.size() == maxKeys)
            break;
    }
    m_keySet.reset();
    update();
}

void StagedRows::update()
{
    if (std::exchange(m_keySet, m_index.keySet()) == m_index.keySet() ||
        (m_newKeys.empty() && m_rows.empty()))
        return;
    std::map<QByteArray, Rows> wanted; // the staged rows, by the prefix of their directory
    for (const Row &added : m_newKeys) {
        const QByteArray &key = added.key;
        DirectoryId stored = rootDirectory;
        for (qsizetype from = 0; !added.isDirectory || from < key.size();) {
            const KeyPiece piece = keyPiece(key, from, m_index.separator());
            const int row = stored == noDirectory ? 0 : m_index.lowerBound(stored, piece.label);
            if (stored != noDirectory && row < m_index.rowCount(stored) &&
                m_index.row(stored, row).label == piece.label) {
                stored = m_index.row(stored, row).directory;
            } else {
                stored = noDirectory;
                Rows &rows = wanted[key.first(from)];
                if (QByteArray name = key.first(piece.end); rows.empty() || rows.back().key != name)
                    rows.push_back({.key = std::move(name), .isDirectory = piece.isDirectory});
            }
            if (!piece.isDirectory)
                break;
            from = piece.end;
        }
    }

    std::vector<std::pair<QByteArray, DirectoryId>> waiting;
    for (const auto &[directory, rows] : m_rows) {
        if (!isStaged(directory) && !wanted.contains(m_index.prefix(directory)))
            waiting.emplace_back(m_index.prefix(directory), directory);
    }
    for (const auto &[prefix, rows] : wanted) {
        if (const auto directory = m_index.findDirectory(prefix))
            waiting.emplace_back(prefix, *directory);
    }
    while (!waiting.empty()) {
        const auto [prefix, directory] = waiting.back();
        waiting.pop_back();
        setRows(directory, wanted[prefix]);
        for (int row = storedRows(directory); row < allRows(directory); ++row) {
            if (const Row *const staged = rowAt({directory, row}); staged->isDirectory)
                waiting.emplace_back(staged->key, staged->directory);
        }
    }
}

/// Removes and inserts only the rows that differ, so that the others keep their persistent indexes.
void StagedRows::setRows(DirectoryId directory, const Rows &wanted)
{
    Rows &rows = m_rows[directory];
    const int stored = storedRows(directory);
    const bool isShown = m_observer.observes(directory);
    const auto stays = [&wanted](const Row &row) {
        return std::ranges::binary_search(wanted, row.key, {}, &Row::key);
    };
    for (int last = int(rows.size()) - 1; last >= 0; --last) {
        if (stays(rows[size_t(last)]))
            continue;
        int first = last;
        while (first > 0 && !stays(rows[size_t(first) - 1]))
            --first;
        if (isShown)
            m_observer.rowsAboutToBeRemoved(directory, stored + first, stored + last);
        const Rows gone(rows.begin() + first, rows.begin() + last + 1);
        rows.erase(rows.begin() + first, rows.begin() + last + 1);
        for (const Row &row : gone)
            forgetBelow(row.directory);
        if (isShown)
            m_observer.rowsRemoved(directory, stored + first, stored + last);
        last = first;
    }
    // `rows` is now a subsequence of `wanted`. Insert the missing rows.
    for (size_t first = 0; first < wanted.size(); ++first) {
        size_t end = first;
        while (end < wanted.size() && (first >= rows.size() || wanted[end].key != rows[first].key))
            ++end;
        if (end == first)
            continue;
        const int firstRow = stored + int(first);
        const int lastRow = stored + int(end) - 1;
        if (isShown)
            m_observer.rowsAboutToBeInserted(directory, firstRow, lastRow);
        rows.insert(rows.begin() + qptrdiff(first), wanted.begin() + qptrdiff(first),
                    wanted.begin() + qptrdiff(end));
        for (; first < end; ++first) {
            if (!rows[first].isDirectory)
                continue;
            rows[first].directory = m_nextDirectory++;
            m_directories[rows[first].directory] = {directory, nearestStored(directory), rows[first].key};
        }
        if (isShown)
            m_observer.rowsInserted(directory, firstRow, lastRow);
    }
    if (rows.empty())
        m_rows.erase(directory);
}

void StagedRows::forgetBelow(DirectoryId directory)
{
    if (m_rows.empty())
        return;
    for (std::vector<DirectoryId> waiting{directory}; !waiting.empty();) {
        const DirectoryId one = waiting.back();
        waiting.pop_back();
        m_directories.erase(one);
        const auto rows = m_rows.find(one);
        if (rows == m_rows.end())
            continue;
        for (const Row &row : rows->second) {
            if (row.isDirectory)
                waiting.push_back(row.directory);
        }
        m_rows.erase(rows);
    }
}

void StagedRows::forgetAll()
{
    m_rows.clear();
    m_directories.clear();
    m_keySet.reset();
}

} // namespace etcdscope
