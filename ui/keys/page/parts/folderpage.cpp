// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/parts/folderpage.h"

#include "core/apps/definitions/apps.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/preferences/preferences.h"
#include "ui/keys/browser/results/resultbar.h"
#include "ui/keys/editor/applinks.h"
#include "ui/keys/page/parts/directorypage.h"
#include "ui/keys/query/queryfield.h"
#include "ui/keys/tables/appinstances.h"
#include "ui/keys/tables/apppanel.h"
#include "ui/keys/tables/rowmodel.h"
#include "ui/keys/tables/tablepanel.h"
#include "ui/keys/tables/tabletools.h"
#include "ui/keys/tables/tableview.h"
#include "ui/text/format.h"
#include "ui/text/formatname.h"
#include "ui/text/revisiontext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/clocktext.h"
#include "ui/workspace/commandplaces.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/locationrow.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/sheets/question.h"
#include "ui/workspace/workspace.h"

#include <QButtonGroup>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QShortcut>
#include <QSpinBox>
#include <QToolButton>

namespace etcdscope {

FolderPage::FolderPage(KeySpace &keys, const CommandPlaces &actions, WriteTarget &target,
                       ActionRegistry &registry, QAction *recognizeApps, QWidget *parent)
    : QWidget(parent)
    , m_keys(keys)
    , m_actions(actions)
    , m_head(newLocationRow(actions, this))
    , m_title(new KeyLabel(this))
    , m_slot(new MenuButton(
          QStringLiteral("folderSlot"), [this](QMenu &menu) { fillSlots(menu); }, this))
    , m_views(new QButtonGroup(this))
    , m_recognize(registry.add(this, {.id = "keys.recognizeFolder",
                                      .text = tr("Detect App in Folder"),
                                      .group = tr("Keys"),
                                      .effect = ActionRegistry::Effect::Reads}))
    , m_recognizeApps(recognizeApps)
    , m_bar(new ResultBar(
          keys.store().features().changes ? ResultBar::Source::Cluster : ResultBar::Source::Snapshot, this))
    , m_facts(new FactsLabel(this))
    , m_table(new TablePanel(keys, this))
    , m_app(new AppPanel(keys, false, this))
{
    setObjectName(QStringLiteral("folderPage"));
    setFirstFocus(*this, m_table);
    setProperty(FilterField::takesFindProperty, true); // see KeyPanel::focusTableFilter()
    if (keys.store().features().explicitDirectories)
        m_directory = new DirectoryPage(keys, target, this);
    buildLayout();
    connect(&m_table->table(), &FolderTable::changed, this, &FolderPage::refresh);
    connectRows(*m_table);
    connectRows(*m_app);
    connect(this, &FolderPage::selectionChanged, this, &FolderPage::applySelection);
    connect(m_bar, &ResultBar::selectAllRequested, this, [this] {
        shownPanel().view().setFocus(Qt::OtherFocusReason);
        shownPanel().view().selectAll();
    });
    connect(m_app, &AppPanel::titleChanged, this, &FolderPage::chooseView);
    connect(m_views, &QButtonGroup::idClicked, this, [this](int id) {
        m_keys.preferences().setTableChoice(m_title->key(), "showsKeys", id == 1 ? true : QVariant());
        chooseView();
    });
    m_recognize->setCheckable(true);
    connect(m_recognize, &QAction::triggered, this, [this](bool isOn) {
        if (const QByteArray root = appRoot(); !root.isEmpty())
            Apps::of(m_keys).setIgnored(root, !isOn);
    });
    chooseView();
    connect(m_facts, &FactsLabel::linkClicked, this, [this](qint64 revision) {
        Workspace::lead(this, ToPast{.item = m_title->key(), .revision = revision, .isFolder = true});
    });
}

void FolderPage::connectRows(const RowPanel &panel)
{
    TableView *const view = &panel.view();
    connect(view->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &FolderPage::selectionChanged);
    connect(view->model(), &QAbstractItemModel::modelReset, this, &FolderPage::selectionChanged,
            Qt::QueuedConnection);
    connect(view, &TableView::clickEnded, this, &FolderPage::applySelection);
    connect(view, &QWidget::customContextMenuRequested, this, [this, view](const QPoint &place) {
        auto *const menu = new QMenu(view);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        view->selectionModel()->hasSelection() ? m_actions.fillKeyMenu(*menu) : fillMenu(*menu);
        menu->popup(view->viewport()->mapToGlobal(place));
    });
    view->addAction(
        m_actions.actionAt(CommandPlace::Paste)); // without a selection, it pastes into the folder
    new QShortcut(Qt::Key_Backspace, view, m_actions.actionAt(CommandPlace::ParentFolder), &QAction::trigger,
                  Qt::WidgetShortcut);
}

/// The menu of the folder. Commands act on selected rows, so these are deselected first.
void FolderPage::fillMenu(QMenu &menu)
{
    clearSelection();
    m_actions.fillKeyMenu(menu);
    for (QMenu *const submenu : menu.findChildren<QMenu *>()) {
        if (submenu->title() == submenuTitleOf(MenuSection::MoreKeys))
            submenu->addActions({m_recognize, m_recognizeApps});
    }
    if (m_table->isHidden())
        return;
    menu.addSeparator();
    m_table->tools().fillColumns(*menu.addMenu(tr("Columns")));
    menu.addAction(m_actions.actionAt(CommandPlace::Subfolders));
    m_table->tools().fillFormats(*menu.addMenu(tr("Format")));
}

void FolderPage::buildLayout()
{
    m_title->setObjectName(QStringLiteral("folderTitle"));
    m_title->setSeparator(m_keys.index().separator());
    m_title->linkFolders();
    connect(m_title, &KeyLabel::folderClicked, this, &FolderPage::folderRequested);
    m_facts->setObjectName(QStringLiteral("folderFacts"));
    m_app->hideHeader();
    QToolButton *const history = newHeadButton(m_actions.actionAt(CommandPlace::History), this);
    history->setToolButtonStyle(Qt::ToolButtonIconOnly); // the filter needs the room
    QToolButton *const more = newMoreMenuButton(
        QStringLiteral("folderMore"), tr("Folder actions"), [this](QMenu &menu) { fillMenu(menu); }, this);

    QHBoxLayout &head = m_head->parts();
    head.addWidget(m_slot);
    head.addWidget(m_title);
    head.addWidget(m_facts, 1);
    head.addWidget(&m_app->factsWidget(), 1);
    if (m_directory)
        head.addWidget(m_directory, 1);
    for (QWidget *const filter : QList<QWidget *>{&m_table->tools(), &m_app->filter()}) {
        filter->setMaximumWidth(18 * fontMetrics().height());
        head.addWidget(filter, 100); // in a narrow row, the facts give way first
    }
    head.addLayout(newSegments(*m_views, {{QString(), "folderApp"}, {tr("Keys"), "folderKeys"}}, this));
    head.addWidget(history);
    head.addWidget(more);
    m_bar->useActions({{ResultAction::Export, m_actions.actionAt(CommandPlace::Export)},
                       {ResultAction::Watch, m_actions.actionAt(CommandPlace::Watch)},
                       {ResultAction::CopyTo, m_actions.actionAt(CommandPlace::CopyTo)},
                       {ResultAction::Delete, m_actions.actionAt(CommandPlace::Delete)},
                       {ResultAction::Compare, m_actions.actionAt(CommandPlace::CompareFolder)}});
    m_links = new AppLinks(m_keys, this);
    m_instances = new AppInstances(m_keys, this);
    connect(m_instances, &AppInstances::folderRequested, this, &FolderPage::folderRequested);
    framePage(*this,
              {.header = m_head,
               .facts = m_instances,
               .content = newPane({.content = m_table, .empty = m_app}, this),
               .footer = newPane({.facts = m_links,
                                  .notices = m_directory ? m_directory->notices() : QList<MessageBar *>(),
                                  .content = m_bar},
                                 this)});
}

void FolderPage::showFolder(const KeyTarget &folder)
{
    const bool isExplicit = m_directory && folder.isExplicit;
    if (isExplicit)
        m_directory->showDirectory(folder);
    // A separator in the key of a typed table is a byte like any other.
    present(slotOf(folder.bytes).isEmpty() ? TableScope{folder.bytes}
                                           : TableScope::ofSlot(slotOf(folder.bytes)),
            isExplicit);
}

void FolderPage::showSlot(const QByteArray &slot)
{
    present(TableScope::ofSlot(slot), false);
}

void FolderPage::present(const TableScope &scope, bool isExplicit)
{
    m_prefix = scope.prefix;
    if (m_directory) {
        m_directory->setVisible(isExplicit);
        if (!isExplicit)
            m_directory->leave();
    }
    m_table->open(scope);
    m_links->setKey(scope.prefix);
    m_instances->setFolder(scope.prefix);
    m_app->open(scope.prefix);
    chooseView();
}

/// The innermost app around the folder, also one that is turned off; empty if there is none.
QByteArray FolderPage::appRoot() const
{
    QByteArray root;
    for (const AppInstallation &one : Apps::of(m_keys).recognized()) {
        if (m_table->table().scope().prefix.startsWith(one.root) && one.root.size() > root.size())
            root = one.root;
    }
    return root;
}

void FolderPage::chooseView()
{
    const TableScope &scope = m_table->table().scope();
    const QByteArray root = appRoot();
    const bool hasApp = !m_app->title().isEmpty();
    const bool showsApp = hasApp && !m_keys.preferences().tableChoice(scope.prefix, "showsKeys").toBool();
    m_recognize->setChecked(!root.isEmpty() && !Apps::of(m_keys).isIgnored(root));
    ActionRegistry::setUnavailable(m_recognize,
                                   root.isEmpty() ? tr("No app was found in this folder.") : QString());
    m_views->button(0)->setText(withPlainAmpersands(
        fontMetrics().elidedText(m_app->title(), Qt::ElideRight, 12 * fontMetrics().height())));
    m_views->button(showsApp ? 0 : 1)->setChecked(true);
    for (QAbstractButton *const button : m_views->buttons())
        button->setVisible(hasApp);

    QList<QWidget *> shown{m_table, &m_table->tools(), m_facts};
    QList<QWidget *> hidden{m_app, &m_app->filter(), &m_app->factsWidget()};
    if (showsApp)
        shown.swap(hidden);
    setFirstFocus(*this, shown.first());
    for (QWidget *const part : std::as_const(shown))
        part->show();
    for (QWidget *const part : std::as_const(hidden)) {
        if (part->isAncestorOf(window()->focusWidget()) && isVisible())
            shown.first()->setFocus(Qt::OtherFocusReason);
        part->hide();
    }
    emit selectionChanged();
}

void FolderPage::applySelection()
{
    const qint64 selected = selectedRowCount();
    TableView &view = shownPanel().view();
    m_bar->setScope({.count = selected, .isSelection = true});
    view.showFooter(*m_bar, selected > 0);
    for (QAction *const action : m_actions.actionsAt(CommandPlace::SelectedRows))
        selected > 0 ? view.addAction(action) : view.removeAction(action);
}

RowPanel &FolderPage::shownPanel() const
{
    return m_app->isHidden() ? static_cast<RowPanel &>(*m_table) : *m_app;
}

QList<KeyTarget> FolderPage::selectedRows(qsizetype limit) const
{
    const RowModel &model = shownPanel().view().rows();
    QList<KeyTarget> rows;
    for (const int place : shownPanel().view().selectedPlaces()) {
        if (rows.size() == limit)
            break;
        rows += KeyTarget{.kind = model.isFolderAt(place) ? KeyTarget::Kind::Directory : KeyTarget::Kind::Key,
                          .bytes = model.keyAt(place)};
    }
    return rows;
}

qint64 FolderPage::selectedRowCount() const
{
    qint64 count = 0;
    for (const QItemSelectionRange &range : shownPanel().view().selectionModel()->selection())
        count += range.isValid() ? range.height() : 0;
    return count;
}

void FolderPage::clearSelection()
{
    m_table->view().clearSelection();
    m_app->view().clearSelection();
}

int FolderPage::unstagedCellCount() const
{
    return m_table->unstagedEditCount() + m_app->unstagedEditCount();
}

void FolderPage::focusFilter()
{
    shownPanel().filter().setFocus(Qt::ShortcutFocusReason);
    shownPanel().filter().selectAll();
}

void FolderPage::sortBy(const TableColumn &column, bool reverses)
{
    const TableQuery &query = m_table->table().query();
    const bool isSortedSo = !m_table->isHidden() && query.sorted.kind == column.kind && !query.isDescending;
    m_table->sortBy(column, reverses && isSortedSo);
    if (m_table->isHidden()) {
        m_keys.preferences().setTableChoice(m_prefix, "showsKeys", true);
        chooseView();
    }
}

void FolderPage::updateFolder(const KeyTarget &folder)
{
    if (m_directory)
        m_directory->updateDirectory(folder);
    refresh();
}

void FolderPage::leave()
{
    if (m_directory)
        m_directory->leave();
}

void FolderPage::fillSlots(QMenu &menu)
{
    for (const QByteArray &slot : slotsOf(m_keys.index()))
        addChoice(menu, tr("Slot %1").arg(slotNumber(slot)), slot == m_title->key(),
                  [this, slot] { emit slotChosen(slot); });
    menu.addSeparator();
    menu.addAction(tr("Other Slot…"), this, [this] {
        auto *const number = new QSpinBox;
        number->setRange(0, 0xffff);
        number->setValue(slotNumber(m_title->key()));
        number->selectAll();
        ask(*this, {.name = "slotQuestion",
                    .title = tr("Typed Table"),
                    .answers = {{tr("Show"), "slotShow",
                                 [this, number] { emit slotChosen(bigEndian(number->value(), 2)); },
                                 ButtonRole::Main}},
                    .field = number,
                    .fieldLabel = tr("Slot")});
    });
}

void FolderPage::refresh()
{
    const FolderTable &source = m_table->table();
    const TableContents &contents = *source.contents();
    const TableScope &scope = source.scope();
    if (scope.isSlot && scope.prefix != m_prefix && isVisible())
        emit slotChosen(QByteArray(scope.prefix));
    // The fields are known only when the first rows are read.
    const bool lacksValue = !contents.layout.fields.contains(FieldPath());
    if (lacksValue && source.query().sorted == TableColumn{TableColumn::Kind::Field})
        m_table->sortBy({TableColumn::Kind::Field, contents.layout.fields.first()},
                        source.query().isDescending);
    m_title->setKey(scope.prefix);
    m_slot->setVisible(scope.isSlot);
    m_slot->setWords(tr("Slot %1").arg(scope.isSlot ? slotNumber(scope.prefix) : 0));

    QList<Fact> facts;
    if (!contents.query.filter.isEmpty() && source.filtering() <= FolderTable::Filtering::Begun &&
        contents.outcome.shownQuery().kind() != Query::Kind::Mistaken)
        facts += Fact{tr("%1 rows match"), tr("%1 of %2")
                                               .arg(formatNumber(qint64(contents.shown.size())),
                                                    formatNumber(qint64(contents.rows.size())))};
    const auto folder = scope.isSlot ? std::nullopt : m_keys.index().findDirectory(scope.prefix);
    const qint64 all = std::max(contents.keys, folder ? m_keys.index().keyCount(*folder) : 0);
    facts += Fact{all == 1 ? tr("%1 key") : tr("%1 keys"), formatNumber(all)};
    if (scope.isSlot && !contents.layout.encoding.isAutomatic()) // neither type can be told from the cells
        facts += Fact{formatName(contents.layout.keyType.name()) + QStringLiteral(" → %1"),
                      formatName(encodingName(contents.layout.encoding))};
    if (all != contents.keys && contents.keys > 0)
        facts += source.isComplete() && !source.isPaused() && contents.folders > 0
                     ? Fact{tr("%1 in subfolders"), formatNumber(all - contents.keys)}
                     : Fact{tr("%1 of them in the table"), formatNumber(contents.keys)};
    if (contents.keys > 0 && contents.keys == all) // or it would seem to be the size of all keys
        facts += Fact{tr("values %1"), formatSize(contents.bytes)};
    if (contents.leased > 0)
        facts += Fact{tr("%1 with a lease"), formatNumber(contents.leased)};
    if (contents.keys > 0 && contents.keys == all && source.isComplete() && m_keys.store().features().history)
        facts +=
            Fact{tr("last modified %1"),
                 withRevisionTime(revisionText(contents.newest), &m_keys.feed().clock(), contents.newest),
                 contents.newest};
    if (source.isReading() && source.filtering() != FolderTable::Filtering::Stopped)
        facts += Fact{tr("loading…"), QString()};
    m_facts->setFacts(facts);
    applySelection();
}

void FolderPage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Escape || event->modifiers() != Qt::NoModifier)
        QWidget::keyPressEvent(event);
    else if (m_table->isHidden() || !m_table->stopFilter())
        emit left();
}

} // namespace etcdscope
