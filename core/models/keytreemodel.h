// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/rowspan.h"
#include "core/models/stagedrows.h"
#include "core/models/visiblerows.h"

#include <QAbstractItemModel>

#include <array>
#include <functional>
#include <limits>
#include <optional>
#include <vector>

namespace etcdscope {

class KeyStore;
class Leases;
class Preferences;
class RowDetails;
class Stage;
class StagedLines;

/// Shows a KeyIndex as a tree. The model stores no keys itself.
///
/// The rows of a directory are exposed by fetchMore() or indexOf(). Before that, canFetchMore() is true,
/// rowCount() is 0, and the index changes the rows without telling the view. The root is always exposed. An
/// exposed directory stays exposed until it is removed, and persistent indexes in it follow every change.
///
/// A key that the stage will create has a row too, behind the stored rows of its directory, and so has a
/// directory that only such keys are in. The index knows nothing of these rows, so they count nowhere.
///
/// The model has no words and no icons. The view sets header texts with setHeaderData() and formats numbers.
class KeyTreeModel final : public QAbstractItemModel, private KeyIndexObserver
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyTreeModel)

public:
    enum Column {
        NameColumn,
        ValueColumn,   ///< a ValueLine; invalid until the value was read and decoded
        SizeColumn,    ///< SizeRole
        ExpiresColumn, ///< ExpiresRole
        VersionColumn,
        RevisionColumn,
        LeaseColumn,
        ColumnCount
    };
    enum Role {
        KeyBytesRole = Qt::UserRole, ///< QByteArray: the full key; for a directory, its prefix
        IsDirectoryRole,             ///< bool
        IsExplicitRole,              ///< bool: an explicit directory (v2)
        CountRole,                   ///< qlonglong: number of keys below a directory
        VersionRole,                 ///< qlonglong
        LeaseRole,                   ///< qlonglong: KeyLease::stored()
        ExpiresRole,                 ///< qlonglong: as steadyNow(); 0 = never, or not known yet
        RecentRole,                  ///< bool: see setRecentSince()
        GoingRole,                   ///< bool: deleted, but still shown
        DraftRole,                   ///< bool: the key, or a key in the directory, has an unsaved draft
        StagedRole,                  ///< int: a Staged
        MarkRole,                    ///< QString: words that stand behind the name, see setMarks()
        ValueRole,    ///< QByteArray: the first bytes of the value, not for showing; or invalid
        SizeRole,     ///< qlonglong: bytes of the value; invalid until it was read
        LifetimeRole, ///< qlonglong: the TTL of the lease in milliseconds; 0 = not known
    };
    /// The rows of one directory that are on screen.
    using VisibleRange = RowSpan;

    /// Becomes the observer of `index`, which is borrowed and must outlive the model.
    explicit KeyTreeModel(KeyIndex &index, QObject *parent = nullptr);
    ~KeyTreeModel() override;

    /// Returns the row of an index; {root, -1} for the invalid index.
    [[nodiscard]] RowRef rowAt(const QModelIndex &index) const;
    /// Returns the directory of an index: the root for the invalid index, noDirectory for a key.
    [[nodiscard]] DirectoryId directoryAt(const QModelIndex &index) const;
    /// Whether the index is a directory that holds one directory and nothing else. False for a directory that
    /// exists by itself (v2), because it needs a row of its own.
    [[nodiscard]] bool holdsOneDirectory(const QModelIndex &index) const;
    /// Returns the index of a row. The row must exist, and its directory must be exposed.
    [[nodiscard]] QModelIndex indexOfRow(RowRef row, int column = NameColumn) const;
    [[nodiscard]] bool isExposed(DirectoryId directory) const;
    /// How many rows of `parent` are of the index. Staged rows follow them.
    [[nodiscard]] int storedRowCount(const QModelIndex &parent) const;
    /// Returns the index of the key, and exposes the directories above it. Invalid if there is no such key.
    [[nodiscard]] QModelIndex indexOf(QByteArrayView key);
    /// Returns the index of the directory with this full prefix, and exposes the directories above it.
    /// Invalid if there is none, and for the root.
    [[nodiscard]] QModelIndex indexOfDirectory(QByteArrayView prefix);
    /// Keyboard search. Looks for a name that begins with `labelPrefix` in the directory that contains
    /// `start`, or in the root if `start` is invalid. Returns `start` if its name matches, otherwise the
    /// first match. In the root, a leading separator may be left out. Invalid if there is no match.
    [[nodiscard]] QModelIndex findByLabelPrefix(const QModelIndex &start, QByteArrayView labelPrefix) const;

    /// Sets the rows that are on screen. Afterwards dataChanged() is emitted only for them, and only they
    /// stay visible after a deletion, as "going", until KeyIndex::purge(). The ranges follow insertions and
    /// removals. With std::nullopt, dataChanged() is emitted for every changed row, and deleted rows go at
    /// once.
    void setVisibleRows(std::optional<std::vector<VisibleRange>> ranges);
    [[nodiscard]] const std::optional<std::vector<VisibleRange>> &visibleRows() const
    {
        return m_visible.ranges();
    }

    /// Starts reading values and the end of leases for the rows on screen. Call it once. All arguments are
    /// borrowed; `leases` is null where the API has none. Without `preferences`, all formats are detected.
    void readDetails(KeyStore &store, Leases *leases, const Preferences *preferences = nullptr);
    /// Null before readDetails().
    [[nodiscard]] RowDetails *details() const { return m_details; }

    /// Rows with a later modification count as recent. Before the first call no row does.
    void setRecentSince(qint64 revision);
    /// What is staged for a key, or for keys in a directory.
    enum Staged {
        NotStaged,
        StagedWrite,
        StagedDeletion,
        StagedCreation, ///< the row is not stored; only the stage has it
    };
    [[nodiscard]] static Staged stagedIn(const Stage &stage, const QByteArray &key, bool isDirectory);
    /// Sets the function that answers MarkRole.
    void setMarks(std::function<QString(const QByteArray &key, bool isDirectory)> marks)
    {
        m_marks = std::move(marks);
    }
    /// Sets the function that names the app of a directory. MarkRole begins with that name.
    void setAppNames(std::function<QString(const QModelIndex &)> names) { m_appNames = std::move(names); }
    /// Sets the stage that answers StagedRole. It is borrowed. Repaint the view when the stage changes.
    void setStage(const Stage *stage) { m_stage = stage; }
    /// Gives rows to the new keys of the stage. Call it when the stage has changed.
    void readStage();
    /// Fits these rows to the index. Call it after the index has changed; it is cheap when nothing is to do.
    void updateStagedRows() { m_staged.update(); }
    /// Sets the function that names a slot, and the keys in it. It gets the slot's prefix, or the full key.
    void setSlotNames(std::function<QString(const QByteArray &key, bool isDirectory)> names)
    {
        m_slotNames = std::move(names);
    }
    /// Sets the function that answers DraftRole for a full key.
    void setDraftTest(std::function<bool(const QByteArray &key)> hasDraft);
    /// Sets the function that answers DraftRole for the full prefix of a directory.
    void setDraftTestBelow(std::function<bool(const QByteArray &prefix)> hasDraftBelow);
    /// Call this when a draft of the key was made or removed.
    void noteDraft(QByteArrayView key);

    [[nodiscard]] QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    [[nodiscard]] QModelIndex parent(const QModelIndex &child) const override;
    [[nodiscard]] QModelIndex sibling(int row, int column, const QModelIndex &index) const override;
    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] bool hasChildren(const QModelIndex &parent = {}) const override;
    [[nodiscard]] bool canFetchMore(const QModelIndex &parent) const override;
    void fetchMore(const QModelIndex &parent) override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    bool setHeaderData(int section, Qt::Orientation orientation, const QVariant &value, int role) override;

private:
    [[nodiscard]] bool observes(DirectoryId directory) const override { return isExposed(directory); }
    void rowsAboutToBeInserted(DirectoryId directory, int first, int last) override;
    void rowsInserted(DirectoryId directory, int first, int last) override;
    void rowsAboutToBeRemoved(DirectoryId directory, int first, int last) override;
    void rowsRemoved(DirectoryId directory, int first, int last) override;
    void rowsChanged(DirectoryId directory, int first, int last) override;
    void changesApplied(const EntryBatch &changes, qsizetype first, qsizetype last) override;
    [[nodiscard]] bool keepsDeleted(RowRef row) const override;
    void directoryRemoved(DirectoryId directory) override;
    void aboutToBeReset() override;
    void reset() override;

    [[nodiscard]] QModelIndex indexOfDirectory(DirectoryId directory) const;
    [[nodiscard]] QModelIndex indexOfStaged(QByteArrayView key, bool isDirectory);
    void expose(DirectoryId directory);
    void exposeUpTo(DirectoryId directory);
    void tellChanged(DirectoryId directory, int first, int last, const QList<int> &roles = {});
    void tellKeysChanged(const QByteArrayList &keys);
    void tellLeaseChanged(qint64 lease);
    [[nodiscard]] QVariant count(DirectoryId directory) const;
    [[nodiscard]] KeyLease lease(RowRef at) const;
    [[nodiscard]] qint64 expires(RowRef at) const;
    [[nodiscard]] QVariant valueFact(RowRef at, int role) const;
    [[nodiscard]] QVariant cell(RowRef at, const KeyIndex::Row &row, int column) const;
    /// Empty unless the row is a slot or in one.
    [[nodiscard]] QString typedName(RowRef at) const;
    [[nodiscard]] QVariant stagedData(const QModelIndex &index, const StagedRows::Row &row, int role) const;

    KeyIndex &m_index;
    std::vector<bool> m_exposed; ///< by DirectoryId
    VisibleRows m_visible;
    qint64 m_recentSince = std::numeric_limits<qint64>::max();
    std::function<bool(const QByteArray &)> m_hasDraft;
    std::function<bool(const QByteArray &)> m_hasDraftBelow;
    std::function<QString(const QByteArray &, bool)> m_marks;
    std::function<QString(const QModelIndex &)> m_appNames;
    const Stage *m_stage = nullptr;
    std::function<QString(const QByteArray &, bool)> m_slotNames;
    StagedRows m_staged;
    StagedLines *m_stagedLines;
    RowDetails *m_details = nullptr;
    std::array<QVariant, ColumnCount> m_headers;

    // A view asks for the rows of one parent in a row, so the last parent is remembered.
    mutable RowRef m_lastParent;
    mutable DirectoryId m_lastDirectory = noDirectory;
};

} // namespace etcdscope
