// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/parts/folderpage.h"

#include "core/apps/apps.h"
#include "core/edit/keyspace.h"
#include "core/preferences/preferences.h"
#include "ui/keyeditor/applinks.h"
#include "ui/keyeditor/commandplaces.h"
#include "ui/keyeditor/locationrow.h"
#include "ui/keylist/results/resultbar.h"
#include "ui/keys/parts/directorypage.h"
#include "ui/query/queryfield.h"
#include "ui/tables/apppanel.h"
#include "ui/tables/rowmodel.h"
#include "ui/tables/tableactions.h"
#include "ui/tables/tablepanel.h"
#include "ui/tables/tabletools.h"
#include "ui/tables/tableview.h"
#include "ui/text/format.h"
#include "ui/text/revisiontext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/clocktext.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/question.h"
#include "ui/workspace/workspace.h"

#include <QButtonGroup>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QSpinBox>
#include <QToolButton>

#include <utility>

namespace etcdscope {

FolderPage::FolderPage(KeySpace &keys, const CommandPlaces &actions, WriteTarget &target,
                       ActionRegistry &registry, QAction *recognizeApps, QWidget *parent)
    : QWidget(parent)
    , m_keys(keys)
    , m_head(new FrameRow(FrameRow::Kind::Head, this))
    , m_title(new KeyLabel(this))
    , m_slot(new MenuButton(
          QStringLiteral("folderSlot"), [this](QMenu &menu) { fillSlots(menu); }, this))
    , m_views(new QButtonGroup(this))
    , m_recognize(registry.add(this, {.id = "keys.recognizeFolder",
                                      .text = tr("Detect App in Folder"),
                                      .group = tr("Keys"),
                                      .effect = ActionRegistry::Effect::Reads}))
    , m_bar(new ResultBar(
          keys.store().features().changes ? ResultBar::Source::Cluster : ResultBar::Source::Snapshot, this))
    , m_footer(new FrameRow(FrameRow::Kind::Actions, this))
    , m_facts(new FactsLabel(this))
    , m_table(new TablePanel(keys, target, registry, this))
    , m_app(new AppPanel(keys, false, this))
{
    setObjectName(QStringLiteral("folderPage"));
    setFirstFocus(*this, m_table);
    setProperty(FilterField::takesFindProperty, true); // see KeyPanel::focusTableFilter()
    if (keys.store().features().explicitDirectories)
        m_directory = new DirectoryPage(keys, actions, target, this);
    buildLayout(actions, recognizeApps);
    connect(&m_table->table(), &FolderTable::changed, this, &FolderPage::refresh);
    for (const TableView *const view : {&m_table->view(), &m_app->view()}) {
        connect(view->selectionModel(), &QItemSelectionModel::selectionChanged, this,
                &FolderPage::selectionChanged);
        connect(view->model(), &QAbstractItemModel::modelReset, this, &FolderPage::selectionChanged,
                Qt::QueuedConnection);
    }
    connect(this, &FolderPage::selectionChanged, this, &FolderPage::updateFooter);
    connect(m_bar, &ResultBar::selectAllRequested, this, [this] {
        shownTable().setFocus(Qt::OtherFocusReason);
        shownTable().selectAll();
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

void FolderPage::buildLayout(const CommandPlaces &actions, QAction *recognizeApps)
{
    const TableActions &rows = m_table->rowActions();
    m_newRow = newHeadButton(rows.newRow, this);
    m_newRow->setToolButtonStyle(Qt::ToolButtonIconOnly);
    m_tableMenu =
        newMoreButton(QStringLiteral("folderMore"), tr("Table actions"),
                      rows.all() + QList{m_table->tools().columnsAction()} +
                          actions.actionsAt(CommandPlace::FolderMenu) + QList{m_recognize, recognizeApps},
                      this);
    m_directoryMenu = actions.makeMenuButton(this);
    connect(&rows, &TableActions::menuOpening, this, [&actions](QMenu &menu) { actions.fillKeyMenu(menu); });
    m_app->hideHeader();
    QHBoxLayout &head = m_head->parts();
    head.addWidget(&m_table->tools(), 1);
    head.addWidget(&m_app->filter(), 1);
    head.addLayout(newSegments(*m_views, {{QString(), "folderApp"}, {tr("Keys"), "folderKeys"}}, this));
    QToolButton *const history = newHeadButton(actions.actionAt(CommandPlace::History), this);
    history->setToolButtonStyle(Qt::ToolButtonIconOnly);
    for (QWidget *const button : QList<QWidget *>{m_newRow, history, m_tableMenu, m_directoryMenu})
        head.addWidget(button);

    m_title->setObjectName(QStringLiteral("folderTitle"));
    m_title->setSeparator(m_keys.index().separator());
    m_title->linkFolders();
    connect(m_title, &KeyLabel::folderClicked, this, &FolderPage::folderRequested);
    m_facts->setObjectName(QStringLiteral("folderFacts"));
    m_facts->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_facts->setMinimumWidth(6 * fontMetrics().height());
    FrameRow *const facts = newLocationRow(actions, this);
    m_slot->setFixedHeight(facts->height() - 1);
    facts->parts().addWidget(m_slot);
    facts->parts().addWidget(m_title);
    facts->parts().addWidget(m_facts, 1);
    facts->parts().addWidget(&m_app->factsWidget(), 1);
    m_footer->parts().addStretch(1);
    if (m_directory) {
        facts->parts().addWidget(m_directory, 1);
        m_footer->parts().addWidget(&m_directory->buttons());
    }
    m_table->tools().choices().setFixedHeight(facts->height() - 1);
    facts->parts().addWidget(&m_table->tools().choices());
    m_bar->useActions({{ResultAction::Export, actions.actionAt(CommandPlace::Export)},
                       {ResultAction::Watch, actions.actionAt(CommandPlace::Watch)},
                       {ResultAction::CopyTo, actions.actionAt(CommandPlace::CopyTo)},
                       {ResultAction::Delete, actions.actionAt(CommandPlace::Delete)},
                       {ResultAction::Compare, actions.actionAt(CommandPlace::CompareFolder)}});
    m_links = new AppLinks(m_keys, this);
    framePage(*this,
              {.header = m_head,
               .facts = facts,
               .content = newPane({.content = m_table, .empty = m_app}, this),
               .footer = newPane({.facts = m_links,
                                  .notices = m_directory ? m_directory->notices() : QList<MessageBar *>(),
                                  .content = m_footer,
                                  .footer = m_bar},
                                 this)});
}

void FolderPage::resizeEvent(QResizeEvent *)
{
    chooseView();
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
    m_isExplicit = isExplicit;
    if (m_directory) {
        m_directory->setVisible(isExplicit);
        m_directory->buttons().setVisible(isExplicit);
        if (!isExplicit)
            m_directory->leave();
    }
    m_table->open(scope);
    m_links->setKey(scope.prefix);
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
    m_directoryMenu->setVisible(m_isExplicit && root.isEmpty());
    m_tableMenu->setVisible(m_directoryMenu->isHidden());
    // The menu has this command too, so the search field may take its room.
    m_newRow->setVisible(!hasApp && !m_isExplicit && width() >= 32 * fontMetrics().height());
    m_views->button(0)->setText(withPlainAmpersands(
        fontMetrics().elidedText(m_app->title(), Qt::ElideRight, 12 * fontMetrics().height())));
    m_views->button(showsApp ? 0 : 1)->setChecked(true);
    for (QAbstractButton *const button : m_views->buttons())
        button->setVisible(hasApp);

    QList<QWidget *> shown{m_table, &m_table->tools(), &m_table->tools().choices(), m_facts};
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

void FolderPage::setBesideResults(bool isBeside)
{
    m_isBesideResults = isBeside;
    updateFooter();
}

void FolderPage::updateFooter()
{
    const qint64 selected = selectedRowCount();
    const QString filter = m_app->isHidden() ? m_table->tools().filter().text() : m_app->filter().text();
    ResultScope scope{.count = selected, .isSelection = selected > 0};
    if (selected == 0 && !filter.isEmpty()) // the commands would act on the whole folder, not on the matches
        scope = {.query = {.pattern = {.text = filter}},
                 .count = shownTable().model()->rowCount(),
                 .refusal = tr("Select the matching rows first.")};
    scope.isEmptyFolder = m_isEmpty;
    m_bar->setScope(scope);
    m_footer->setVisible(m_isExplicit && selected == 0);
    m_bar->setVisible(selected > 0 || (!m_isExplicit && !m_isBesideResults));
}

TableView &FolderPage::shownTable() const
{
    return m_app->isHidden() ? m_table->view() : m_app->view();
}

QList<KeyTarget> FolderPage::selectedRows(qsizetype limit) const
{
    const RowModel &model = shownTable().rows();
    QList<KeyTarget> rows;
    for (const int place : shownTable().selectedPlaces()) {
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
    for (const QItemSelectionRange &range : shownTable().selectionModel()->selection())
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
    m_app->isHidden() ? m_table->focusFilter() : m_app->focusFilter();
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
    m_isEmpty = all == 0 && contents.rows.empty() && source.isComplete();
    updateFooter();
}

void FolderPage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Escape || event->modifiers() != Qt::NoModifier)
        QWidget::keyPressEvent(event);
    else if (m_table->isHidden() || !m_table->stopFilter())
        emit left();
}

} // namespace etcdscope
