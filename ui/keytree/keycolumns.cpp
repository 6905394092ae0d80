// SPDX-License-Identifier: Apache-2.0
#include "ui/keytree/keycolumns.h"

#include "core/keys/rowdetails.h"
#include "core/models/keytreemodel.h"
#include "ui/keytree/keytreedelegate.h"
#include "ui/keytree/keytreeview.h"
#include "ui/widgets/interfacefont.h"

#include <QAction>
#include <QApplication>
#include <QEvent>
#include <QHeaderView>
#include <QMenu>

#include <algorithm>
#include <array>

namespace etcdscope {

namespace {

constexpr int leastWindowWidth = 1'100; // pixels for values beside the keys

// In digits of the view's font.
constexpr int leastKeyWidth = 30;
constexpr int valueWidth = 28;
constexpr int sizeWidth = 10;
constexpr int expiresWidth = 10;
constexpr int numberWidth = 11;

int digit(const QAbstractItemView &view)
{
    return view.fontMetrics().horizontalAdvance(u'0');
}

} // namespace

void nameColumns(QAbstractItemModel &model, const StoreFeatures &features, const QString &label)
{
    const std::array<QString, KeyTreeModel::ColumnCount> names{
        label.isEmpty() ? KeyColumns::tr("Key") : KeyColumns::tr("Key · %1", "the environment").arg(label),
        KeyColumns::tr("Value"),
        KeyColumns::tr("Size"),
        KeyColumns::tr("Expires"),
        KeyColumns::tr("Version"),
        features.history ? KeyColumns::tr("Revision") : KeyColumns::tr("Index"),
        KeyColumns::tr("Lease")};
    for (int column = 0; column < KeyTreeModel::ColumnCount; ++column)
        model.setHeaderData(column, Qt::Horizontal, names[size_t(column)], Qt::DisplayRole);
}

void sizeColumns(const QAbstractItemView &view, QHeaderView *header, const StoreFeatures &features)
{
    header->setFont(interfaceFont(header)); // the view's own is for keys
    header->setStretchLastSection(false);
    header->setSectionsMovable(false);
    header->setMinimumSectionSize(40);
    header->setSectionResizeMode(KeyTreeModel::NameColumn, QHeaderView::Stretch);
    const int unit = digit(view);
    header->resizeSection(KeyTreeModel::ValueColumn, valueWidth * unit);
    header->resizeSection(KeyTreeModel::SizeColumn, sizeWidth * unit);
    header->resizeSection(KeyTreeModel::ExpiresColumn, expiresWidth * unit);
    header->resizeSection(KeyTreeModel::VersionColumn, numberWidth * unit);
    header->resizeSection(KeyTreeModel::RevisionColumn, numberWidth * unit);
    header->resizeSection(KeyTreeModel::LeaseColumn, 8 * unit);
    for (const int column :
         {KeyTreeModel::ValueColumn, KeyTreeModel::SizeColumn, KeyTreeModel::ExpiresColumn})
        header->setSectionHidden(column, true);
    header->setSectionHidden(KeyTreeModel::VersionColumn, !features.history || !features.versions);
    header->setSectionHidden(KeyTreeModel::LeaseColumn, !features.leases);
}

KeyColumns::KeyColumns(KeyTreeView &tree, const StoreFeatures &features, QAction &values, QAction *fitNames)
    : QObject(&tree)
    , m_tree(tree)
    , m_header(*tree.header())
    , m_values(values)
    , m_fitNames(fitNames ? *fitNames : *new QAction(tr("Fit Key Column"), this))
    , m_hasVersions(features.history && features.versions)
    , m_hasLeases(features.leases)
    , m_hasTimes(features.changes)
{
    m_header.setSectionsMovable(true);
    m_header.setFirstSectionMovable(false);
    for (const int column :
         {KeyTreeModel::VersionColumn, KeyTreeModel::RevisionColumn, KeyTreeModel::LeaseColumn})
        m_header.setSectionHidden(column, true);
    m_header.setContextMenuPolicy(Qt::CustomContextMenu);
    connect(&m_header, &QWidget::customContextMenuRequested, this, &KeyColumns::showMenu);
    connect(&values, &QAction::toggled, this, &KeyColumns::update);
    connect(tree.keys().details(), &RowDetails::rested, this, &KeyColumns::update);
    if (!fitNames) {
        m_fitNames.setCheckable(true);
        m_fitNames.setChecked(true);
    }
    connect(&m_fitNames, &QAction::triggered, this, &KeyColumns::update);
    connect(&tree, &KeyTreeView::collapsed, this, [this] { m_widestName = 0; });
    connect(&m_header, &QHeaderView::sectionResized, this, [this](int column) {
        const bool isDragged = m_header.cursor().shape() == Qt::SplitHCursor &&
                               QApplication::mouseButtons().testFlag(Qt::LeftButton);
        if (column == KeyTreeModel::NameColumn && isDragged && m_header.underMouse() &&
            m_header.sectionResizeMode(column) == QHeaderView::Interactive)
            m_fitNames.setChecked(false);
    });
    tree.viewport()->installEventFilter(this);
    update();
}

bool KeyColumns::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::Show)
        update();
    return QObject::eventFilter(watched, event);
}

/// Counts with the default widths, so that a column that the user makes wider does not hide itself.
bool KeyColumns::hasRoom() const
{
    int needed = leastKeyWidth + valueWidth + sizeWidth;
    for (const int column :
         {KeyTreeModel::VersionColumn, KeyTreeModel::RevisionColumn, KeyTreeModel::LeaseColumn})
        needed += m_header.isSectionHidden(column) ? 0 : numberWidth;
    return m_tree.window()->width() >= leastWindowWidth &&
           m_tree.viewport()->width() >= needed * digit(m_tree);
}

void KeyColumns::update()
{
    RowDetails &details = *m_tree.keys().details();
    const bool showsValues = m_values.isChecked() && hasRoom();
    details.setValuesWanted(showsValues);
    const auto show = [this](int column, bool isShown) {
        if (m_header.isSectionHidden(column) == isShown)
            m_header.setSectionHidden(column, !isShown);
    };
    show(KeyTreeModel::ValueColumn, showsValues);
    show(KeyTreeModel::SizeColumn, showsValues);
    show(KeyTreeModel::ExpiresColumn, m_hasTimes && details.hasExpiring());
    // The state of the head may have been taken from another API, see KeySpaceView::takeLayout().
    if (!m_hasVersions)
        show(KeyTreeModel::VersionColumn, false);
    if (!m_hasLeases)
        show(KeyTreeModel::LeaseColumn, false);
    measure();
    shareWidth(showsValues);
}

/// Only widens, so that the columns stand still while the user scrolls.
void KeyColumns::measure()
{
    const QFontMetrics names = m_tree.fontMetrics();
    const QFontMetrics words(interfaceFont(&m_tree));
    const int padding = 3 * digit(m_tree);
    for (QModelIndex row = m_tree.indexAt({0, 0}).siblingAtColumn(KeyTreeModel::NameColumn);
         row.isValid() && m_tree.visualRect(row).top() < m_tree.viewport()->height();
         row = m_tree.indexBelow(row)) {
        const QString name = m_tree.namesBefore(row) + row.data().toString();
        const int indentation =
            m_header.sectionSize(KeyTreeModel::NameColumn) - m_tree.visualRect(row).width();
        m_widestName = std::max(m_widestName,
                                indentation + names.horizontalAdvance(name.left(300)) +
                                    words.horizontalAdvance(KeyTreeDelegate::textBehindName(row)) + padding);
        for (const int column : {KeyTreeModel::VersionColumn, KeyTreeModel::RevisionColumn}) {
            if (m_header.isSectionHidden(column))
                continue;
            const int width =
                words.horizontalAdvance(KeyTreeDelegate::cellText(row.siblingAtColumn(column))) + padding;
            if (width > m_header.sectionSize(column))
                m_header.resizeSection(column, width);
        }
    }
}

/// The names get the width that they need, and the values the rest.
void KeyColumns::shareWidth(bool showsValues)
{
    constexpr int names = KeyTreeModel::NameColumn;
    const auto setMode = [this](int column, QHeaderView::ResizeMode mode) {
        if (m_header.sectionResizeMode(column) != mode)
            m_header.setSectionResizeMode(column, mode);
    };
    if (m_header.sectionResizeMode(names) == QHeaderView::Interactive &&
        m_header.sectionSize(names) != m_givenWidth)
        m_chosenWidth = m_header.sectionSize(names); // dragged, or restored from last time
    setMode(names, showsValues ? QHeaderView::Interactive : QHeaderView::Stretch);
    setMode(KeyTreeModel::ValueColumn, QHeaderView::Stretch);
    if (!showsValues)
        return;
    const int unit = digit(m_tree);
    int room = m_tree.viewport()->width();
    for (int column = KeyTreeModel::SizeColumn; column < KeyTreeModel::ColumnCount; ++column)
        room -= m_header.sectionSize(column); // 0 if it is hidden
    if (m_fitNames.isChecked() || m_chosenWidth == 0)
        m_chosenWidth = std::max(std::min(m_widestName, room - valueWidth * unit), leastKeyWidth * unit);
    m_givenWidth = std::min(m_chosenWidth, room - m_header.minimumSectionSize());
    m_header.resizeSection(names, m_givenWidth);
}

void KeyColumns::showMenu(const QPoint &place)
{
    auto *const menu = new QMenu(&m_header);
    menu->setObjectName(QStringLiteral("columnMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(&m_values);
    menu->addAction(&m_fitNames);
    menu->addSeparator();
    const auto offer = [this, menu](int column) {
        QAction *const action =
            menu->addAction(m_tree.keys().headerData(column, Qt::Horizontal, Qt::DisplayRole).toString());
        action->setCheckable(true);
        action->setChecked(!m_header.isSectionHidden(column));
        connect(action, &QAction::toggled, this, [this, column](bool isShown) {
            m_header.setSectionHidden(column, !isShown);
            update();
        });
    };
    if (m_hasVersions)
        offer(KeyTreeModel::VersionColumn);
    offer(KeyTreeModel::RevisionColumn);
    if (m_hasLeases)
        offer(KeyTreeModel::LeaseColumn);
    menu->popup(m_header.mapToGlobal(place));
}

} // namespace etcdscope
