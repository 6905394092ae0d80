// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tree/keycolumns.h"

#include "core/keys/feed/rowdetails.h"
#include "core/models/keytreemodel.h"
#include "ui/keys/tree/keytreedelegate.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/style/interfacefont.h"

#include <QAction>
#include <QEvent>
#include <QHeaderView>
#include <QMenu>
#include <QScrollBar>

#include <algorithm>
#include <array>

namespace etcdscope {

namespace {

// In digits of the view's font.
constexpr int leastKeyWidth = 30;
constexpr int maxKeyWidth = 64;
constexpr int valueWidth = 28;
constexpr int leastValueWidth = 16; // beside long names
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

void sizeColumns(QAbstractItemView &view, QHeaderView *header, const StoreFeatures &features)
{
    header->setFont(interfaceFont(header)); // the view's own is for keys
    header->setSectionsMovable(false);
    header->setMinimumSectionSize(40);
    auto *const policy = new ColumnPolicy(
        view, *header,
        {{.min = leastKeyWidth, .max = ColumnRule::unlimited},
         {.max = ColumnRule::unlimited, .isWanted = false},
         {.min = sizeWidth, .isWanted = false},
         {.min = expiresWidth, .isWanted = false},
         {.min = numberWidth, .isWanted = features.history && features.versions, .isOptional = true},
         {.min = numberWidth, .isOptional = true},
         {.min = 9, .isWanted = features.leases, .isOptional = true}});
    policy->setCellText(&KeyTreeDelegate::cellText);
}

KeyColumns::KeyColumns(KeyTreeView &tree, const StoreFeatures &features, QAction &values, QAction *fitNames)
    : QObject(&tree)
    , m_tree(tree)
    , m_header(*tree.header())
    , m_policy(*ColumnPolicy::of(tree))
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
        m_policy.setWanted(column, false);
    m_header.setContextMenuPolicy(Qt::CustomContextMenu);
    connect(&m_header, &QWidget::customContextMenuRequested, this, &KeyColumns::showMenu);
    connect(&values, &QAction::toggled, this, &KeyColumns::update);
    connect(tree.keys().details(), &RowDetails::rested, this, &KeyColumns::update);
    if (!fitNames) {
        m_fitNames.setCheckable(true);
        m_fitNames.setChecked(true);
    }
    connect(&m_fitNames, &QAction::triggered, this, [this](bool fits) {
        m_policy.setUserWidth(KeyTreeModel::NameColumn,
                              fits ? 0 : m_header.sectionSize(KeyTreeModel::NameColumn));
    });
    connect(&m_policy, &ColumnPolicy::columnResizedByUser, this, [this](int column) {
        if (column == KeyTreeModel::NameColumn)
            m_fitNames.setChecked(false);
    });
    // Only after what the user does, so that another client's long key moves nothing.
    m_measure.setSingleShot(true);
    connect(&m_measure, &QTimer::timeout, this, &KeyColumns::measureNames);
    connect(&tree, &KeyTreeView::expanded, this, [this] { m_measure.start(0); });
    connect(&tree, &KeyTreeView::targetChanged, this, [this] { m_measure.start(0); });
    connect(&tree, &KeyTreeView::collapsed, this, [this] {
        m_longestName = 0;
        m_measure.start(0);
    });
    connect(tree.verticalScrollBar(), &QScrollBar::valueChanged, this,
            [this] { m_measure.start(RowDetails::restTime); });
    tree.viewport()->installEventFilter(this);
    update();
}

bool KeyColumns::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::Show) {
        update();
        m_measure.start(0);
    }
    return QObject::eventFilter(watched, event);
}

/// The name of a folder runs on into the empty cells beside it, so only keys count.
void KeyColumns::measureNames()
{
    if (!m_tree.isVisible())
        return;
    const int digits = m_policy.digitsIn(m_tree.widthOnScreen(KeyTreeModel::NameColumn, false));
    m_longestName = std::max(m_longestName, digits);
    update();
}

/// The digits that the optional columns leave. Counts with their default widths, so that a column that the
/// user makes wider does not hide itself.
int KeyColumns::room() const
{
    int digits = m_tree.width() / digit(m_tree);
    for (const int column :
         {KeyTreeModel::VersionColumn, KeyTreeModel::RevisionColumn, KeyTreeModel::LeaseColumn})
        digits -= m_header.isSectionHidden(column) ? 0 : numberWidth;
    return digits;
}

void KeyColumns::update()
{
    RowDetails &details = *m_tree.keys().details();
    const bool showsValues = m_values.isChecked() && room() >= leastKeyWidth + valueWidth;
    const bool showsSizes =
        showsValues && room() >= std::max(leastKeyWidth, m_longestName) + valueWidth + sizeWidth;
    const bool showsTimes = m_hasTimes && details.hasExpiring();
    details.setValuesWanted(showsValues || (m_values.isChecked() && m_tree.width() < minColumnsWidth));
    m_policy.setWanted(KeyTreeModel::ValueColumn, showsValues);
    m_policy.setWanted(KeyTreeModel::SizeColumn, showsSizes);
    m_policy.setWanted(KeyTreeModel::ExpiresColumn, showsTimes);
    // The state of the head may have been taken from another API, see KeySpaceView::takeLayout().
    if (!m_hasVersions)
        m_policy.setWanted(KeyTreeModel::VersionColumn, false);
    if (!m_hasLeases)
        m_policy.setWanted(KeyTreeModel::LeaseColumn, false);
    if (m_fitNames.isChecked())
        m_policy.setUserWidth(KeyTreeModel::NameColumn, 0);
    // A share of the whole tree, so that the values stay where they are when Expires comes and goes.
    const int share = std::clamp(m_policy.digitsIn(m_tree.width() * 45 / 100), leastKeyWidth, maxKeyWidth);
    const int needed = std::min(m_longestName, room() - leastValueWidth - (showsTimes ? expiresWidth : 0));
    m_policy.setRule(KeyTreeModel::NameColumn,
                     showsValues ? ColumnRule{.min = std::max(share, needed)}
                                 : ColumnRule{.min = leastKeyWidth, .max = ColumnRule::unlimited});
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
            m_policy.setWanted(column, isShown);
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
