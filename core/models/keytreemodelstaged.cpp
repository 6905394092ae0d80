// SPDX-License-Identifier: Apache-2.0
//
// The rows of KeyTreeModel for keys that exist only in the stage.
#include "core/base/async/background.h"
#include "core/base/printable.h"
#include "core/edit/writes/stage/stage.h"
#include "core/edit/writes/stage/stagedchange.h"
#include "core/edit/writes/write.h"
#include "core/keys/feed/valuepreviews.h"
#include "core/keys/index/keyindex.h"
#include "core/keys/index/keytree.h"
#include "core/models/keytreemodel.h"
#include "core/values/content/encoding.h"
#include "core/values/content/valueline.h"
#include "core/values/preferences/preferences.h"

#include <QByteArray>
#include <QHash>
#include <QString>
#include <QVariant>

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

int KeyTreeModel::storedRows(DirectoryId directory) const
{
    return isStaged(directory) ? 0 : m_index.rowCount(directory);
}

int KeyTreeModel::storedRowCount(const QModelIndex &parent) const
{
    return storedRows(directoryAt(parent));
}

int KeyTreeModel::allRows(DirectoryId directory) const
{
    const auto staged = m_stagedRows.find(directory);
    return storedRows(directory) + (staged == m_stagedRows.end() ? 0 : int(staged->second.size()));
}

const KeyTreeModel::StagedRow *KeyTreeModel::stagedRow(RowRef at) const
{
    const auto staged = m_stagedRows.find(at.directory);
    if (staged == m_stagedRows.end())
        return nullptr;
    const int place = at.row - storedRows(at.directory);
    return place >= 0 && place < int(staged->second.size()) ? &staged->second[size_t(place)] : nullptr;
}

std::optional<RowRef> KeyTreeModel::findStaged(DirectoryId directory, QByteArrayView key) const
{
    const auto staged = m_stagedRows.find(directory);
    if (staged == m_stagedRows.end())
        return std::nullopt;
    const StagedRows &rows = staged->second;
    const auto row =
        std::ranges::partition_point(rows, [key](const StagedRow &one) { return key.compare(one.key) > 0; });
    if (row == rows.end() || key.compare(row->key) != 0)
        return std::nullopt;
    return RowRef{directory, storedRows(directory) + int(row - rows.begin())};
}

QModelIndex KeyTreeModel::indexOfStaged(QByteArrayView key, bool isDirectory)
{
    for (const auto &[directory, rows] : m_stagedRows) {
        const std::optional<RowRef> row = findStaged(directory, key);
        if (!row || stagedRow(*row)->isDirectory != isDirectory)
            continue;
        exposeUpTo(isStaged(directory) ? m_stagedDirectories.at(directory).stored : directory);
        return indexOfRow(*row);
    }
    return {};
}

QVariant KeyTreeModel::stagedLine(const QByteArray &key) const
{
    const SharedChange change = m_stage != nullptr && m_stagedLines ? m_stage->find(key) : nullptr;
    if (!change || change->write.wanted != Write::Wanted::Value)
        return {};
    if (m_stagedLines->contains(key))
        return m_stagedLines->value(key);
    const QByteArray &value = change->write.value;
    const Encoding encoding =
        m_preferences != nullptr ? m_preferences->rules().ruleOf(key).encoding : Encoding();
    if (const std::optional<ValueLine> line = quickValueLine(value, value.size(), encoding))
        return *m_stagedLines->insert(key, QVariant::fromValue(*line));
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast): data() is const, and starts the work
    auto *const self = const_cast<KeyTreeModel *>(this);
    inBackground(
        self, [value, encoding] { return valueLine(value, encoding); },
        [self, key, lines = m_stagedLines](const ValueLine &line) {
            lines->insert(key, QVariant::fromValue(line));
            if (const QModelIndex row = self->indexOfStaged(key, false); row.isValid())
                emit self->dataChanged(row, row.siblingAtColumn(ValueColumn), {Qt::DisplayRole, ValueRole});
        });
    return *m_stagedLines->insert(key, QVariant());
}

QVariant KeyTreeModel::stagedData(const QModelIndex &index, const StagedRow &row, int role) const
{
    const auto value = [&](int fact) -> QVariant {
        const SharedChange change = m_stage && !row.isDirectory ? m_stage->find(row.key) : nullptr;
        if (!change || change->write.wanted != Write::Wanted::Value)
            return {};
        const QByteArray &bytes = change->write.value;
        return fact == SizeRole ? QVariant(qlonglong(bytes.size()))
                                : QVariant(bytes.left(ValuePreviews::keptBytes));
    };
    const auto label = [&]() -> QString {
        if (QString typed = typedName(rowAt(index)); !typed.isEmpty())
            return typed;
        const QByteArray own = row.key.mid(index.parent().data(KeyBytesRole).toByteArray().size());
        return own.size() == (row.isDirectory ? 1 : 0) ? QStringLiteral("\"\"") + printable(own)
                                                       : printable(own);
    };
    switch (role) {
    case Qt::DisplayRole:
    case Qt::AccessibleTextRole:
        if (index.column() == NameColumn)
            return label();
        if (index.column() == ValueColumn)
            return row.isDirectory ? QVariant() : stagedLine(row.key);
        return index.column() == SizeColumn ? value(SizeRole) : QVariant();
    case Qt::TextAlignmentRole:
        return headerData(index.column(), Qt::Horizontal, role);
    case KeyBytesRole:
        return row.key;
    case IsDirectoryRole:
        return row.isDirectory;
    case StagedRole:
        return int(StagedCreation);
    case DraftRole:
        return row.isDirectory ? m_hasDraftBelow && m_hasDraftBelow(row.key)
                               : m_hasDraft && m_hasDraft(row.key);
    case ValueRole:
    case SizeRole:
        return value(role);
    default:
        return {};
    }
}

void KeyTreeModel::readStage()
{
    m_stagedLines = std::make_shared<QHash<QByteArray, QVariant>>();
    m_newKeys.clear();
    for (const SharedChange &change : m_stage->changes()) {
        const Write &write = change->write;
        if (write.expected || write.wanted == Write::Wanted::Gone || write.wanted == Write::Wanted::Unchanged)
            continue;
        m_newKeys.push_back({.key = write.key, .isDirectory = write.wanted == Write::Wanted::Directory});
        if (m_newKeys.size() == maxStagedKeys)
            break;
    }
    m_stagedFor.reset();
    updateStagedRows();
}

void KeyTreeModel::updateStagedRows()
{
    if (std::exchange(m_stagedFor, m_index.keySet()) == m_index.keySet() ||
        (m_newKeys.empty() && m_stagedRows.empty()))
        return;
    std::map<QByteArray, StagedRows> wanted; // the staged rows, by the prefix of their directory
    for (const StagedRow &added : m_newKeys) {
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
                StagedRows &rows = wanted[key.first(from)];
                if (QByteArray name = key.first(piece.end); rows.empty() || rows.back().key != name)
                    rows.push_back({.key = std::move(name), .isDirectory = piece.isDirectory});
            }
            if (!piece.isDirectory)
                break;
            from = piece.end;
        }
    }

    std::vector<std::pair<QByteArray, DirectoryId>> waiting;
    for (const auto &[directory, rows] : m_stagedRows) {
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
        setStagedRows(directory, wanted[prefix]);
        for (int row = storedRows(directory); row < allRows(directory); ++row) {
            if (const StagedRow *const staged = stagedRow({directory, row}); staged->isDirectory)
                waiting.emplace_back(staged->key, staged->directory);
        }
    }
}

/// Removes and inserts only the rows that differ, so that the others keep their persistent indexes.
void KeyTreeModel::setStagedRows(DirectoryId directory, const StagedRows &wanted)
{
    StagedRows &rows = m_stagedRows[directory];
    const int stored = storedRows(directory);
    const bool isShown = isExposed(directory);
    const auto stays = [&wanted](const StagedRow &row) {
        return std::ranges::binary_search(wanted, row.key, {}, &StagedRow::key);
    };
    for (int last = int(rows.size()) - 1; last >= 0; --last) {
        if (stays(rows[size_t(last)]))
            continue;
        int first = last;
        while (first > 0 && !stays(rows[size_t(first) - 1]))
            --first;
        if (isShown)
            beginRemoveRows(indexOfDirectory(directory), stored + first, stored + last);
        const StagedRows gone(rows.begin() + first, rows.begin() + last + 1);
        rows.erase(rows.begin() + first, rows.begin() + last + 1);
        for (const StagedRow &row : gone)
            forgetStagedIn(row.directory);
        m_lastParent = {};
        if (isShown)
            endRemoveRows();
        last = first;
    }
    // `rows` is now a subsequence of `wanted`. Insert the missing rows.
    for (size_t first = 0; first < wanted.size(); ++first) {
        size_t end = first;
        while (end < wanted.size() && (first >= rows.size() || wanted[end].key != rows[first].key))
            ++end;
        if (end == first)
            continue;
        if (isShown)
            beginInsertRows(indexOfDirectory(directory), stored + int(first), stored + int(end) - 1);
        rows.insert(rows.begin() + qptrdiff(first), wanted.begin() + qptrdiff(first),
                    wanted.begin() + qptrdiff(end));
        for (; first < end; ++first) {
            if (!rows[first].isDirectory)
                continue;
            rows[first].directory = m_nextStagedDirectory++;
            const DirectoryId above =
                isStaged(directory) ? m_stagedDirectories.at(directory).stored : directory;
            m_stagedDirectories[rows[first].directory] = {directory, above, rows[first].key};
        }
        m_lastParent = {};
        if (isShown)
            endInsertRows();
    }
    if (rows.empty())
        m_stagedRows.erase(directory);
}

void KeyTreeModel::forgetStagedIn(DirectoryId directory)
{
    if (m_stagedRows.empty())
        return;
    for (std::vector<DirectoryId> waiting{directory}; !waiting.empty();) {
        const DirectoryId one = waiting.back();
        waiting.pop_back();
        m_stagedDirectories.erase(one);
        const auto rows = m_stagedRows.find(one);
        if (rows == m_stagedRows.end())
            continue;
        for (const StagedRow &row : rows->second) {
            if (row.isDirectory)
                waiting.push_back(row.directory);
        }
        m_stagedRows.erase(rows);
    }
}

} // namespace etcdscope
