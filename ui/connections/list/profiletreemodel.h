// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/profile.h"
#include "ui/connections/list/rowstatus.h"

#include <QAbstractItemModel>
#include <QHash>
#include <QList>
#include <QUuid>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// Saved connections in folders. Folders come first, by name, then the connections in the order of the user.
/// Below them are two groups that the user cannot change: clusters opened by address, and recent files.
/// The model changes nothing itself: when the user drags or renames, it emits a signal, and the change is
/// visible after the next setProfiles(). setProfiles() rebuilds all rows (about 200), so a view must remember
/// the open folders by name.
class ProfileTreeModel final : public QAbstractItemModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ProfileTreeModel)

public:
    enum Column { NameColumn, HealthColumn, SeenColumn, WorkColumn, ColumnCount };

    explicit ProfileTreeModel(QObject *parent = nullptr);
    ~ProfileTreeModel() override;

    /// `folders` are shown even if they contain no connections.
    void setProfiles(QList<Profile> profiles, const QList<QStringList> &folders = {});
    void setRecent(const QList<RecentItem> &items);
    /// By idAt(). No row is added or moved.
    void setStatuses(const QHash<QString, RowStatus> &statuses);
    /// Shows only connections with every word of `filter` in their name, folder, endpoints, environment or
    /// user, and the folders that contain them. A blank filter shows everything.
    void setFilter(const QString &filter);
    [[nodiscard]] bool isFiltered() const { return !m_words.isEmpty(); }

    /// Returns the row that matches the filter best: a name equal to it, then one that begins with it, then
    /// one that contains it. Without a filter, returns the first connection.
    [[nodiscard]] QModelIndex bestMatch() const;

    /// Null for other rows. Valid until the next setProfiles().
    [[nodiscard]] const Profile *profileAt(const QModelIndex &index) const;
    /// Null for other rows. Valid until the next setRecent().
    [[nodiscard]] const RecentItem *recentAt(const QModelIndex &index) const;
    /// Whether the row is a folder or a group.
    [[nodiscard]] bool isHeading(const QModelIndex &index) const;
    /// The number of connections or recent items in a folder or group, with its subfolders.
    [[nodiscard]] int countAt(const QModelIndex &index) const;
    /// The id of a connection without braces, or that of a recent item. Empty for a heading.
    [[nodiscard]] QString idAt(const QModelIndex &index) const;
    [[nodiscard]] RowStatus statusAt(const QModelIndex &index) const { return m_statuses.value(idAt(index)); }
    [[nodiscard]] QModelIndex indexOfRecent(const QString &id) const;
    [[nodiscard]] bool hasRecent() const { return !m_recent.isEmpty(); }
    /// std::nullopt unless the row is a folder.
    [[nodiscard]] std::optional<QStringList> folderAt(const QModelIndex &index) const;
    /// Returns the folder that contains the connection, or the folder itself if the row is one. For an
    /// invalid index, the top level.
    [[nodiscard]] QStringList folderAround(const QModelIndex &index) const;
    [[nodiscard]] QModelIndex indexOf(const QUuid &id) const;
    [[nodiscard]] QModelIndex indexOfFolder(const QStringList &folder) const;

    [[nodiscard]] QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    [[nodiscard]] QModelIndex parent(const QModelIndex &child) const override;
    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override;
    [[nodiscard]] QStringList mimeTypes() const override;
    [[nodiscard]] QMimeData *mimeData(const QModelIndexList &indexes) const override;
    [[nodiscard]] Qt::DropActions supportedDropActions() const override { return Qt::MoveAction; }
    bool canDropMimeData(const QMimeData *data, Qt::DropAction action, int row, int column,
                         const QModelIndex &parent) const override;
    bool dropMimeData(const QMimeData *data, Qt::DropAction action, int row, int column,
                      const QModelIndex &parent) override;

signals:
    /// `before` is a connection in `into`; null = to the end.
    void moveRequested(const QList<QUuid> &profiles, const QList<QStringList> &folders,
                       const QStringList &into, const QUuid &before);
    void profileRenameRequested(const QUuid &id, const QString &name);
    void folderRenameRequested(const QStringList &folder, const QString &name);

private:
    struct Node;

    void build();
    void addGroup(const QString &title, bool ofAddresses);
    void announceStatuses(const Node &parent);
    [[nodiscard]] QVariant nameData(const Node &node, int role) const;
    Node &folderNode(const QStringList &folder);
    [[nodiscard]] bool matches(const QStringList &texts) const;
    [[nodiscard]] const Node *nodeAt(const QModelIndex &index) const;
    [[nodiscard]] QModelIndex indexFor(const Node *node) const;

    QList<Profile> m_profiles;
    QList<QStringList> m_folders;
    QList<RecentItem> m_recent;
    QHash<QString, RowStatus> m_statuses;
    QStringList m_words;
    std::unique_ptr<Node> m_root;
};

} // namespace etcdscope
