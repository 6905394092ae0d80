// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/list/profiletreemodel.h"

#include "ui/text/connections/profiletext.h"
#include "ui/text/format.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/environmentlook.h"

#include <QDataStream>
#include <QIODevice>
#include <QMimeData>

#include <algorithm>
#include <functional>
#include <utility>

namespace etcdscope {

namespace {

QString dragFormat()
{
    return QStringLiteral("application/x-etcdscope-connections");
}

struct Dragged
{
    QList<QUuid> profiles;
    QList<QStringList> folders;
};

Dragged draggedIn(const QMimeData &data)
{
    Dragged dragged;
    QDataStream stream(data.data(dragFormat()));
    stream >> dragged.profiles >> dragged.folders;
    return dragged;
}

/// Whether `folder` is `parent` or lies in it.
bool isWithin(const QStringList &folder, const QStringList &parent)
{
    return folder.size() >= parent.size() && std::equal(parent.begin(), parent.end(), folder.begin());
}

QStringList searchedTexts(const Profile &profile)
{
    return QStringList{profile.name,
                       environmentLabel(profile.environment),
                       environmentKindName(profile.environment.kind),
                       profile.user,
                       profilePlace(profile),
                       profile.srv.domain} +
           profile.folder + profile.endpoints;
}

} // namespace

struct ProfileTreeModel::Node
{
    Node *parent = nullptr;
    QStringList folder; // of a folder, its path
    const Profile *profile = nullptr;
    const RecentItem *recent = nullptr;
    QString group; // of a group, its title
    std::vector<std::unique_ptr<Node>> children;
    int row = 0;
    int connections = 0; // in it and below

    Node &addChild()
    {
        Node &child = *children.emplace_back(std::make_unique<Node>());
        child.parent = this;
        child.row = int(children.size()) - 1;
        return child;
    }
    /// The first node below this one that passes `test`, in the order of the list; null if there is none.
    [[nodiscard]] const Node *find(const std::function<bool(const Node &)> &test) const
    {
        for (const auto &child : children) {
            if (const Node *const found = test(*child) ? child.get() : child->find(test))
                return found;
        }
        return nullptr;
    }
    [[nodiscard]] bool isFolder() const { return !folder.isEmpty(); }
    [[nodiscard]] QString title() const
    {
        return profile ? profileTitle(*profile) : recent ? recent->title : isFolder() ? folder.last() : group;
    }
};

ProfileTreeModel::ProfileTreeModel(QObject *parent)
    : QAbstractItemModel(parent)
    , m_root(std::make_unique<Node>())
{
}

ProfileTreeModel::~ProfileTreeModel() = default;

void ProfileTreeModel::setProfiles(QList<Profile> profiles, const QList<QStringList> &folders)
{
    beginResetModel();
    m_profiles = std::move(profiles);
    m_folders = folders;
    build();
    endResetModel();
}

void ProfileTreeModel::setRecent(const QList<RecentItem> &items)
{
    if (items == m_recent)
        return;
    beginResetModel();
    m_recent = items;
    build();
    endResetModel();
}

void ProfileTreeModel::setStatuses(const QHash<QString, RowStatus> &statuses)
{
    if (std::exchange(m_statuses, statuses) != statuses)
        announceStatuses(*m_root);
}

void ProfileTreeModel::announceStatuses(const Node &parent)
{
    if (parent.children.empty())
        return;
    const QModelIndex above = indexFor(&parent);
    emit dataChanged(index(0, HealthColumn, above),
                     index(int(parent.children.size()) - 1, WorkColumn, above));
    for (const auto &child : parent.children)
        announceStatuses(*child);
}

void ProfileTreeModel::setFilter(const QString &filter)
{
    const QStringList words = filter.simplified().split(QLatin1Char(' '), Qt::SkipEmptyParts);
    if (words == m_words)
        return;
    beginResetModel();
    m_words = words;
    build();
    endResetModel();
}

ProfileTreeModel::Node &ProfileTreeModel::folderNode(const QStringList &folder)
{
    if (folder.isEmpty())
        return *m_root;
    Node &above = folderNode(folder.mid(0, folder.size() - 1));
    const auto found = std::ranges::find_if(
        above.children, [&](const auto &node) { return !node->profile && node->folder == folder; });
    if (found != above.children.end())
        return **found;
    Node &node = above.addChild();
    node.folder = folder;
    return node;
}

void ProfileTreeModel::build()
{
    m_root = std::make_unique<Node>();
    if (m_words.isEmpty()) {
        for (const QStringList &folder : std::as_const(m_folders))
            folderNode(folder);
    }
    for (const Profile &profile : std::as_const(m_profiles)) {
        if (!matches(searchedTexts(profile)))
            continue;
        Node &above = folderNode(profile.folder);
        above.addChild().profile = &profile;
        for (Node *around = &above; around; around = around->parent)
            ++around->connections;
    }
    const std::function<void(Node &)> arrange = [&arrange](Node &node) {
        std::ranges::stable_sort(node.children, [](const auto &one, const auto &other) {
            if (one->profile || other->profile)
                return !one->profile && other->profile;
            return QString::localeAwareCompare(one->folder.last(), other->folder.last()) < 0;
        });
        int row = 0;
        for (const auto &child : node.children) {
            child->row = row++;
            arrange(*child);
        }
    };
    arrange(*m_root);
    addGroup(tr("Recent addresses"), true);
    addGroup(tr("Recent files"), false);
}

void ProfileTreeModel::addGroup(const QString &title, bool ofAddresses)
{
    Node &group = m_root->addChild();
    group.group = title;
    for (const RecentItem &item : std::as_const(m_recent)) {
        if ((item.kind == RecentItem::Kind::Address) == ofAddresses && matches({item.title}))
            group.addChild().recent = &item;
    }
    group.connections = int(group.children.size());
    if (group.children.empty())
        m_root->children.pop_back();
}

bool ProfileTreeModel::matches(const QStringList &texts) const
{
    return std::ranges::all_of(m_words, [&texts](const QString &word) {
        return std::ranges::any_of(
            texts, [&word](const QString &text) { return text.contains(word, Qt::CaseInsensitive); });
    });
}

QModelIndex ProfileTreeModel::bestMatch() const
{
    const QString typed = m_words.join(QLatin1Char(' '));
    const auto rank = [&](const QString &title) {
        if (title.compare(typed, Qt::CaseInsensitive) == 0)
            return 0;
        if (title.startsWith(typed, Qt::CaseInsensitive))
            return 1;
        return title.contains(typed, Qt::CaseInsensitive) ? 2 : 3;
    };
    for (int wanted = 0; wanted <= 3; ++wanted) {
        const auto hasRank = [&](const Node &node) {
            return (node.profile || node.recent) && rank(node.title()) == wanted;
        };
        if (const Node *const best = m_root->find(hasRank))
            return indexFor(best);
    }
    return {};
}

const ProfileTreeModel::Node *ProfileTreeModel::nodeAt(const QModelIndex &index) const
{
    return index.isValid() ? static_cast<const Node *>(index.internalPointer()) : m_root.get();
}

QModelIndex ProfileTreeModel::indexFor(const Node *node) const
{
    return node && node != m_root.get() ? createIndex(node->row, 0, node) : QModelIndex();
}

const Profile *ProfileTreeModel::profileAt(const QModelIndex &index) const
{
    return index.isValid() ? nodeAt(index)->profile : nullptr;
}

const RecentItem *ProfileTreeModel::recentAt(const QModelIndex &index) const
{
    return nodeAt(index)->recent;
}

bool ProfileTreeModel::isHeading(const QModelIndex &index) const
{
    return index.isValid() && !profileAt(index) && !recentAt(index);
}

int ProfileTreeModel::countAt(const QModelIndex &index) const
{
    return nodeAt(index)->connections;
}

QString ProfileTreeModel::idAt(const QModelIndex &index) const
{
    const Node &node = *nodeAt(index);
    if (node.profile)
        return node.profile->id.toString(QUuid::WithoutBraces);
    return node.recent ? node.recent->id : QString();
}

QModelIndex ProfileTreeModel::indexOfRecent(const QString &id) const
{
    return indexFor(m_root->find([&id](const Node &node) { return node.recent && node.recent->id == id; }));
}

std::optional<QStringList> ProfileTreeModel::folderAt(const QModelIndex &index) const
{
    if (!nodeAt(index)->isFolder())
        return std::nullopt;
    return nodeAt(index)->folder;
}

QStringList ProfileTreeModel::folderAround(const QModelIndex &index) const
{
    const Node *node = nodeAt(index);
    return node->profile ? node->profile->folder : node->folder;
}

QModelIndex ProfileTreeModel::indexOf(const QUuid &id) const
{
    return indexFor(m_root->find([&id](const Node &node) { return node.profile && node.profile->id == id; }));
}

QModelIndex ProfileTreeModel::indexOfFolder(const QStringList &folder) const
{
    return indexFor(
        m_root->find([&folder](const Node &node) { return node.isFolder() && node.folder == folder; }));
}

QModelIndex ProfileTreeModel::index(int row, int column, const QModelIndex &parent) const
{
    const Node *node = nodeAt(parent);
    if (!hasIndex(row, column, parent))
        return {};
    return createIndex(row, column, node->children[size_t(row)].get());
}

QModelIndex ProfileTreeModel::parent(const QModelIndex &child) const
{
    return child.isValid() ? indexFor(nodeAt(child)->parent) : QModelIndex();
}

int ProfileTreeModel::rowCount(const QModelIndex &parent) const
{
    return parent.column() > 0 ? 0 : int(nodeAt(parent)->children.size());
}

int ProfileTreeModel::columnCount(const QModelIndex &) const
{
    return ColumnCount;
}

QVariant ProfileTreeModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    if (index.column() == NameColumn)
        return nameData(*nodeAt(index), role);
    if (role != Qt::DisplayRole && role != Qt::AccessibleTextRole && role != Qt::ToolTipRole)
        return {};
    const RowStatus status = statusAt(index);
    QStringList lines = status.work;
    if (index.column() == HealthColumn)
        lines = QStringList{status.health, status.facts};
    else if (index.column() == SeenColumn)
        lines = QStringList{role == Qt::ToolTipRole && status.seenAt.isValid()
                                ? formatExactTime(status.seenAt.toLocalTime())
                                : status.seen};
    lines.removeAll(QString());
    return role == Qt::ToolTipRole ? plainToolTip(lines.join(u'\n')) : lines.join(tr(", "));
}

QVariant ProfileTreeModel::nameData(const Node &node, int role) const
{
    switch (role) {
    case Qt::DisplayRole:
        return node.title();
    case Qt::EditRole:
        return node.profile ? node.profile->name : node.title();
    case Qt::ToolTipRole:
        if (node.recent && node.recent->kind != RecentItem::Kind::Address)
            return plainToolTip(node.recent->id);
        return plainToolTip(
            (QStringList{node.title()} + (node.profile ? node.profile->endpoints : QStringList()))
                .join(u'\n'));
    case Qt::AccessibleTextRole: {
        QStringList parts{node.title()};
        if (node.profile) {
            parts << profilePlace(*node.profile) << environmentLabel(node.profile->environment);
            if (node.profile->readOnly)
                parts += tr("read-only");
        } else if (node.isFolder()) {
            parts += tr("%n connection(s)", nullptr, node.connections);
        }
        // A screen reader names the cell that has the focus, so that one says it all.
        const RowStatus status = statusAt(indexFor(&node));
        parts << status.health << status.seen << status.work;
        parts.removeAll(QString());
        return parts.join(tr(", "));
    }
    default:
        return {};
    }
}

QVariant ProfileTreeModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return QStringList{tr("Name"), tr("Last known health"), tr("Last seen", "when the health was last known"),
                       tr("Unsaved work")}
        .value(section);
}

bool ProfileTreeModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    const QString name = value.toString().trimmed();
    if (!flags(index).testFlag(Qt::ItemIsEditable) || role != Qt::EditRole ||
        name == data(index, Qt::EditRole).toString())
        return false;
    if (const Profile *profile = profileAt(index)) {
        emit profileRenameRequested(profile->id, name);
        return true;
    }
    if (name.isEmpty())
        return false;
    emit folderRenameRequested(nodeAt(index)->folder, name);
    return true;
}

Qt::ItemFlags ProfileTreeModel::flags(const QModelIndex &index) const
{
    if (!index.isValid())
        return Qt::ItemIsDropEnabled;
    const Node &node = *nodeAt(index);
    Qt::ItemFlags flags = Qt::ItemIsEnabled | Qt::ItemIsSelectable;
    flags.setFlag(Qt::ItemIsDragEnabled, node.profile || node.isFolder());
    flags.setFlag(Qt::ItemIsEditable, flags.testFlag(Qt::ItemIsDragEnabled) && index.column() == NameColumn);
    flags.setFlag(Qt::ItemIsDropEnabled, node.isFolder());
    flags.setFlag(Qt::ItemNeverHasChildren, !isHeading(index));
    return flags;
}

QStringList ProfileTreeModel::mimeTypes() const
{
    return {dragFormat()};
}

QMimeData *ProfileTreeModel::mimeData(const QModelIndexList &indexes) const
{
    Dragged dragged;
    for (const QModelIndex &index : indexes) {
        if (index.column() != NameColumn)
            continue;
        if (const Profile *profile = profileAt(index))
            dragged.profiles += profile->id;
        else if (nodeAt(index)->isFolder())
            dragged.folders += nodeAt(index)->folder;
    }
    QByteArray bytes;
    QDataStream stream(&bytes, QIODevice::WriteOnly);
    stream << dragged.profiles << dragged.folders;
    auto *data = new QMimeData;
    data->setData(dragFormat(), bytes);
    return data;
}

bool ProfileTreeModel::canDropMimeData(const QMimeData *data, Qt::DropAction action, int, int,
                                       const QModelIndex &parent) const
{
    if (action != Qt::MoveAction || !data->hasFormat(dragFormat()) || isFiltered())
        return false;
    const QStringList into = folderAround(parent);
    const auto folders = draggedIn(*data).folders;
    return std::ranges::none_of(folders,
                                [&into](const QStringList &folder) { return isWithin(into, folder); });
}

bool ProfileTreeModel::dropMimeData(const QMimeData *data, Qt::DropAction action, int row, int column,
                                    const QModelIndex &parent)
{
    if (!canDropMimeData(data, action, row, column, parent))
        return false;
    const Dragged dragged = draggedIn(*data);
    const Profile *before = row >= 0 ? profileAt(index(row, 0, parent)) : nullptr;
    emit moveRequested(dragged.profiles, dragged.folders, folderAround(parent),
                       before ? before->id : QUuid());
    // False: the view would remove the rows it believes to have moved.
    return false;
}

} // namespace etcdscope
