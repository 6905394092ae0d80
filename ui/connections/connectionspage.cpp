// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/connectionspage.h"

#include "core/base/files/wholefile.h"
#include "ui/connections/connections.h"
#include "ui/connections/form/formgroup.h"
#include "ui/connections/list/profiletree.h"
#include "ui/connections/list/profiletreemodel.h"
#include "ui/text/connections/profiletext.h"
#include "ui/text/errortext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/fields/filefield.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/menusection.h"
#include "ui/workspace/savepath.h"
#include "ui/workspace/sheets/question.h"

#include <QAction>
#include <QBoxLayout>
#include <QDir>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <QStackedWidget>
#include <QToolButton>

#include <algorithm>
#include <initializer_list>
#include <tuple>
#include <utility>

namespace etcdscope {

namespace {

class ListOutline final : public QWidget
{
public:
    using QWidget::QWidget;

protected:
    void paintEvent(QPaintEvent * /*event*/) override
    {
        QPainter(this).fillRect(rect(), palette().color(QPalette::Midlight));
    }
};

QPushButton *buttonOfAction(QAction *action, const QString &prefix, QWidget *parent)
{
    auto *const button = new QPushButton(ActionRegistry::plainTextOf(action), parent);
    button->setObjectName(prefix + action->objectName());
    button->setAccessibleName(button->text());
    const auto follow = [button, action] {
        button->setToolTip(action->toolTip());
        button->setEnabled(action->isEnabled());
    };
    follow();
    QObject::connect(action, &QAction::changed, button, follow);
    QObject::connect(button, &QPushButton::clicked, action, &QAction::trigger);
    return button;
}

QToolButton *dotsButton(const char *name, const QString &accessibleName, QWidget *parent)
{
    auto *const button = named(new QToolButton(parent), name, accessibleName);
    button->setIcon(glyphIcon(Glyph::More));
    button->setToolTip(plainToolTip(accessibleName));
    button->setAutoRaise(true);
    return button;
}

} // namespace

ConnectionsPage::ConnectionsPage(OpenTabs &openTabs, Connections &connections, ActionRegistry &actions,
                                 QWidget *parent)
    : QWidget(parent)
    , m_openTabs(openTabs)
    , m_connections(connections)
    , m_model(new ProfileTreeModel(this))
    , m_message(new MessageBar(this))
    , m_stack(new QStackedWidget(this))
    , m_empty(new EmptyView(this))
    , m_tree(new ProfileTree(*m_model, this))
{
    setObjectName(QStringLiteral("connections"));
    m_message->setObjectName(QStringLiteral("connections.message"));
    m_empty->setContent(tr("No matching connections"),
                        tr("To connect to a new address, type it and press Enter."), tr("&Show All"));
    buildActions(actions);
    buildLayout(actions);

    connect(m_tree, &ProfileTree::opened, this, [this](const QUuid &id) {
        if (!m_showTab || !m_showTab(id.toString(QUuid::WithoutBraces)))
            m_connections.open(id, window());
    });
    connect(m_tree, &ProfileTree::selectionMoved, this, &ConnectionsPage::selectionMoved);
    connect(m_tree, &ProfileTree::recentOpened, this, &ConnectionsPage::recentOpened);
    connect(m_tree, &ProfileTree::workOpened, this, &ConnectionsPage::workOpened);
    connect(m_tree, &ProfileTree::typed, this, &ConnectionsPage::searchRequested);
    connect(m_tree, &QWidget::customContextMenuRequested, this,
            [this](const QPoint &place) { showMenu(m_tree->viewport()->mapToGlobal(place)); });
    connect(m_empty, &EmptyView::activated, this, &ConnectionsPage::showAllRequested);
    connect(
        m_model, &ProfileTreeModel::moveRequested, this,
        [this](const QList<QUuid> &profiles, const QList<QStringList> &folders, const QStringList &into,
               const QUuid &before) {
            if (!profiles.isEmpty())
                m_connections.store().move(profiles, into, before);
            for (const QStringList &folder : folders)
                m_connections.store().renameFolder(folder, into + QStringList{folder.last()});
        },
        Qt::QueuedConnection); // the view is in the middle of a drop
    connect(
        m_model, &ProfileTreeModel::profileRenameRequested, this,
        [this](const QUuid &id, const QString &name) {
            if (auto profile = m_connections.store().profile(id)) {
                profile->name = name;
                m_connections.store().replace(*profile);
            }
        },
        Qt::QueuedConnection); // the editor is still open
    connect(
        m_model, &ProfileTreeModel::folderRenameRequested, this,
        [this](const QStringList &folder, const QString &name) {
            QStringList renamed = folder;
            renamed.last() = folderFromText(name).join(QLatin1Char(' '));
            m_connections.store().renameFolder(folder, renamed);
            if (const QModelIndex index = m_model->indexOfFolder(renamed); index.isValid())
                m_tree->select(index);
        },
        Qt::QueuedConnection);
    const ProfileStore &store = connections.store();
    connect(&store, &ProfileStore::listChanged, this, &ConnectionsPage::reload);
    connect(&store, &ProfileStore::profileChanged, this, &ConnectionsPage::reload);
    connect(&connections, &Connections::kept, m_tree, qOverload<const QUuid &>(&ProfileTree::select));
    connect(&connections, &Connections::problemFound, this, &ConnectionsPage::showProblem);
    connect(&connections, &Connections::noted, this, [this](const QString &text) {
        if (!m_message->isVisibleTo(this)) // else there is something that matters more, or can be undone
            m_message->showMessage(Severity::Note, text);
    });
    connect(m_tree, &ProfileTree::closedFoldersChanged, this, &ConnectionsPage::closedFoldersChanged);
    reload();
}

void ConnectionsPage::buildActions(ActionRegistry &actions)
{
    const QString group = tr("Connections");
    MenuSection section = MenuSection::Connection; // of what is added next
    const auto add = [&](const char *id, const QString &text, const QList<QKeySequence> &shortcuts,
                         ActionRegistry::Effect effect = ActionRegistry::Effect::Local) {
        QAction *action = actions.add(this, {.id = QByteArray("connections.") + id,
                                             .text = text,
                                             .group = group,
                                             .effect = effect,
                                             .shortcuts = shortcuts,
                                             .section = section});
        action->setObjectName(QLatin1String(id));
        return action;
    };
    using Effect = ActionRegistry::Effect;
    m_open = add("open", tr("&Open"), {}, Effect::Reads);
    m_test = add("test", tr("&Test"), {QKeySequence(Qt::CTRL | Qt::Key_T)}, Effect::Reads);
    m_check = add("check", tr("Check &Health"), {}, Effect::Reads);
    m_checkAll = add("checkAll", tr("Check &All"), {QKeySequence(Qt::Key_F5)}, Effect::Reads);
    m_find = add("find", tr("Find Connection"), {QKeySequence(QKeySequence::Find)});
    m_showWork = add("showWork", tr("Show Unsaved &Work"), {}, Effect::Reads);
    section = MenuSection::ChangeConnection;
    m_discardWork = add("discardWork", tr("Di&scard Unsaved Work…"), {});
    m_forget = add("forget", tr("Remove from &List"), {});
    m_edit = add("edit", tr("&Edit…"), {QKeySequence(Qt::Key_F4)});
    m_rename = add("rename", tr("Rena&me"), {QKeySequence(Qt::Key_F2)});
    m_clone = add("clone", tr("D&uplicate"), {QKeySequence(Qt::CTRL | Qt::Key_D)});
    m_delete = add("delete", tr("&Delete"), {QKeySequence(Qt::Key_Delete)});
    section = MenuSection::Open;
    m_create = add("create", tr("&New Connection…"), {QKeySequence(Qt::CTRL | Qt::Key_N)});
    section = MenuSection::NewConnection;
    m_newFolder = add("newFolder", tr("New &Folder"), {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_N)});
    section = MenuSection::MoveConnections;
    m_import = add("import", tr("&Import…"), {});
    m_export = add("export", tr("E&xport…"), {});
    connect(m_open, &QAction::triggered, this, &ConnectionsPage::openSelected);
    connect(m_edit, &QAction::triggered, this, [this] { m_connections.edit(one(), window()); });
    connect(m_test, &QAction::triggered, this, [this] { m_connections.test(one(), window()); });
    connect(m_check, &QAction::triggered, this, [this] { emit checkRequested(one()); });
    connect(m_checkAll, &QAction::triggered, this, &ConnectionsPage::checkAllRequested);
    connect(m_find, &QAction::triggered, this, [this] { emit searchRequested({}); });
    connect(m_showWork, &QAction::triggered, this,
            [this] { emit workOpened(m_model->idAt(m_tree->currentIndex())); });
    connect(m_discardWork, &QAction::triggered, this, &ConnectionsPage::confirmDiscard);
    connect(m_forget, &QAction::triggered, this, [this] {
        const QStringList ids = m_tree->selectedRecent();
        for (const QString &id : ids)
            emit recentRemoved(id);
    });
    connect(m_rename, &QAction::triggered, this,
            [this] { m_tree->edit(m_tree->currentIndex().siblingAtColumn(0)); });
    connect(m_clone, &QAction::triggered, this, [this] {
        ProfileStore &store = m_connections.store();
        if (const auto profile = store.profile(one()))
            m_tree->select(
                store.clone(profile->id, tr("%1 (copy)", "a connection").arg(profileTitle(*profile))));
    });
    connect(m_delete, &QAction::triggered, this, &ConnectionsPage::confirmRemoval);
    connect(m_create, &QAction::triggered, this, [this] {
        Profile profile;
        profile.separator = m_defaultSeparator;
        profile.folder = m_model->folderAround(m_tree->currentIndex());
        m_connections.create(profile, window());
    });
    connect(m_newFolder, &QAction::triggered, this, &ConnectionsPage::createFolder);
    connect(m_import, &QAction::triggered, this, [this] { m_connections.import(window()); });
    connect(m_export, &QAction::triggered, this, &ConnectionsPage::exportSelected);
}

void ConnectionsPage::focusFirst()
{
    QModelIndex first = m_model->index(0, 0);
    if (!first.isValid())
        return;
    while (m_model->isHeading(first) && m_tree->indexBelow(first).isValid())
        first = m_tree->indexBelow(first);
    if (!m_tree->selectionModel()->hasSelection())
        m_tree->select(first);
    m_tree->setFocus();
}

QString ConnectionsPage::selectedTitle() const
{
    const QModelIndexList rows = m_tree->selectionModel()->selectedRows();
    return rows.size() == 1 && !m_model->isHeading(rows.first()) ? rows.first().data().toString() : QString();
}

bool ConnectionsPage::isEmpty() const
{
    return m_connections.store().profiles().isEmpty() && m_connections.store().folders().isEmpty() &&
           !m_model->hasRecent();
}

void ConnectionsPage::setRecent(const QList<RecentItem> &items)
{
    m_model->setRecent(items);
    showContent();
}

void ConnectionsPage::setStatuses(const QHash<QString, RowStatus> &statuses)
{
    m_model->setStatuses(statuses);
    m_summary->setText(healthSummary(statuses.values()));
    selectionMoved();
}

void ConnectionsPage::showProblem(const QString &text, const QString &details)
{
    m_message->showMessage(Severity::Critical, text, details);
}

QStringList ConnectionsPage::closedFolders() const
{
    return m_tree->closedFolders();
}

void ConnectionsPage::setClosedFolders(const QStringList &folders)
{
    m_tree->setClosedFolders(folders);
}

void ConnectionsPage::reload()
{
    m_model->setProfiles(m_connections.store().profiles(), m_connections.store().folders());
    showContent();
}

void ConnectionsPage::filter(const QString &text, const std::optional<QString> &host)
{
    m_tree->selectionModel()->clear();
    m_model->setFilter(host.value_or(text));
    showContent();
    const QModelIndex best = m_model->isFiltered() ? m_model->bestMatch() : QModelIndex();
    // A title with a port is no name, and its row may have settings that the typed address lacks.
    const bool isNamed =
        !text.contains(u':') && text.compare(best.data().toString(), Qt::CaseInsensitive) == 0;
    if (best.isValid() && (!host || isNamed))
        m_tree->select(best);
}

void ConnectionsPage::showContent()
{
    const bool hasNothing = isEmpty();
    m_list->setVisible(!hasNothing);
    m_links->setVisible(hasNothing);
    m_stack->setCurrentIndex(m_model->isFiltered() && m_model->rowCount() == 0 ? 1 : 0);
    const QString none = tr("There are no connections yet.");
    const ProfileStore &store = m_connections.store();
    ActionRegistry::setUnavailableIf(m_find, {{hasNothing, none}});
    ActionRegistry::setUnavailableIf(m_checkAll, {{store.profiles().isEmpty(), none}});
    ActionRegistry::setUnavailableIf(m_export,
                                     {{store.profiles().isEmpty() && store.folders().isEmpty(), none}});
    selectionMoved();
    emit contentChanged();
}

void ConnectionsPage::selectionMoved()
{
    const qsizetype profiles = m_tree->selectedProfiles().size();
    const qsizetype folders = m_tree->selectedFolders().size();
    const QStringList recent = m_tree->selectedRecent();
    const qsizetype all = profiles + folders + recent.size();
    using Reason = std::pair<bool, QString>;
    const Reason nothing{all == 0, tr("Nothing is selected.")};
    const Reason folder{all == folders, tr("This is a folder, not a connection.")};
    const Reason unsaved{!recent.isEmpty(), tr("This is not a saved connection.")};
    const Reason several{all > 1, tr("Select only one connection.")};
    ActionRegistry::setUnavailableIf(m_open, {nothing, folder});
    for (QAction *action : {m_edit, m_test, m_check, m_clone})
        ActionRegistry::setUnavailableIf(action, {nothing, folder, unsaved, several});
    ActionRegistry::setUnavailableIf(m_rename, {nothing, unsaved, several});
    ActionRegistry::setUnavailableIf(m_delete, {nothing, unsaved});
    const bool hasWork = !m_model->statusAt(m_tree->currentIndex()).work.isEmpty();
    for (QAction *action : {m_showWork, m_discardWork})
        ActionRegistry::setUnavailableIf(action,
                                         {nothing, several, {!hasWork, tr("There is no unsaved work.")}});
    const bool keepsWork = std::ranges::any_of(recent, [this](const QString &id) {
        return !m_model->statusAt(m_model->indexOfRecent(id)).work.isEmpty();
    });
    ActionRegistry::setUnavailableIf(m_forget, {{recent.isEmpty(), tr("Select a recent address or file.")},
                                                {keepsWork, tr("Save or discard the unsaved work first.")}});
    emit selectionChanged();
}

void ConnectionsPage::showMenu(const QPoint &globalPlace)
{
    QList<QAction *> actions{m_open, m_test, m_check, m_edit, m_rename, m_clone, m_delete, m_newFolder};
    if (!m_tree->selectedRecent().isEmpty())
        actions = {m_open, m_forget};
    if (m_showWork->isEnabled())
        actions << m_showWork << m_discardWork;
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    fillMenu(*menu, actions);
    if (actions.contains(m_newFolder))
        menu->insertAction(m_newFolder, m_create); // its section, in the File menu, would put it first
    menu->popup(globalPlace);
}

void ConnectionsPage::openSelected()
{
    m_message->dismiss();
    m_tree->openSelected();
}

void ConnectionsPage::confirmDiscard()
{
    const QModelIndex row = m_tree->currentIndex().siblingAtColumn(0);
    ask(*this, {.name = "connections.discardQuestion",
                .title = tr("Discard the unsaved work for %1?").arg(row.data().toString()),
                .text = m_model->statusAt(row).work.join(u'\n') + QLatin1String("\n\n") +
                        tr("The cluster is not changed. This cannot be undone."),
                .answers = {{tr("&Discard"), "connections.discard",
                             [this, id = m_model->idAt(row)] { emit workDiscarded(id); }}}});
}

void ConnectionsPage::createFolder()
{
    const QStringList around = m_model->folderAround(m_tree->currentIndex());
    const auto folders = m_connections.store().folders();
    QString name = tr("New folder");
    for (int number = 2; folders.contains(around + QStringList{name}); ++number)
        name = tr("New folder %1").arg(number);
    emit showAllRequested();
    const QStringList made = around + QStringList{name};
    m_connections.store().addFolder(made);
    m_tree->editFolder(made);
}

void ConnectionsPage::confirmRemoval()
{
    const QList<QUuid> profiles = m_tree->selectedProfiles();
    const QList<QStringList> folders = m_tree->selectedFolders();
    QString question;
    QStringList names;
    for (const QModelIndex &row : m_tree->selectionModel()->selectedRows())
        names += row.data().toString();
    if (folders.isEmpty() && profiles.size() == 1) {
        question = tr("Delete the connection %1?").arg(m_model->indexOf(profiles.first()).data().toString());
    } else if (folders.isEmpty()) {
        question = tr("Delete %n connection(s)?", nullptr, int(profiles.size()));
    } else if (folders.size() == 1 && profiles.isEmpty()) {
        question = tr("Delete the folder %1 and all connections in it?").arg(folders.first().last());
    } else {
        question = tr("Delete all selected items?");
    }
    constexpr qsizetype maxNames = 10;
    if (names.size() > maxNames)
        names = names.first(maxNames - 1) << QStringLiteral("…");
    ask(*this,
        {.name = "connections.question",
         .title = question,
         .text =
             (names.size() > 1 ? QString(names.join(u'\n') + QLatin1String("\n\n")) : QString()) +
             tr("The clusters are not changed. You can undo this until you delete something else or quit."),
         .answers = {{tr("&Delete"), "connections.delete", [this] { remove(); }}}});
}

void ConnectionsPage::remove()
{
    const QList<QUuid> profiles = m_tree->selectedProfiles();
    const auto folders = m_tree->selectedFolders();
    const int count = int(profiles.size() + folders.size());
    const auto one =
        folders.isEmpty() && count == 1 ? m_connections.store().profile(profiles.first()) : std::nullopt;
    m_connections.removal().remove(profiles, folders);
    m_message->showMessage(Severity::Note, one ? tr("%1 was deleted.", "a connection").arg(profileTitle(*one))
                                               : tr("%n deleted.", "connections and folders", count));
    connect(m_message->addButton(tr("&Undo"), QStringLiteral("connections.undo")), &QPushButton::clicked,
            this, [this] {
                m_message->dismiss();
                m_connections.removal().undoRemove();
            });
    m_tree->setFocus();
}

void ConnectionsPage::exportSelected()
{
    const QList<QUuid> ids =
        m_tree->selectedProfiles().size() > 1 ? m_tree->selectedProfiles() : QList<QUuid>();
    QFileDialog *const dialog =
        newFileDialog(this, ids.isEmpty() ? tr("Export All Connections") : tr("Export Selected Connections"),
                      QFileDialog::AnyFile);
    dialog->setObjectName(QStringLiteral("connections.files"));
    dialog->setNameFilters({tr("Connections (*.json)"), tr("All files (*)")});
    dialog->setDefaultSuffix(QStringLiteral("json"));
    dialog->selectFile(QStringLiteral("etcdscope-connections.json"));
    onSavePathChosen(m_openTabs, *dialog, this, [this, ids](const QString &path) {
        // Names and addresses of clusters are nobody else's business.
        const auto written =
            WholeFile(path, WholeFile::Rights::Owner).write(m_connections.store().exported(ids));
        if (!written)
            m_message->showMessage(Severity::Critical, fileNotWrittenText(path, written.error()));
        else
            m_message->showMessage(Severity::Note,
                                   tr("Saved to %1 without passwords.").arg(QDir::toNativeSeparators(path)));
    });
    dialog->open();
}

QUuid ConnectionsPage::one() const
{
    const QList<QUuid> ids = m_tree->selectedProfiles();
    return ids.size() == 1 ? ids.first() : QUuid();
}

void ConnectionsPage::buildLayout(ActionRegistry &actions)
{
    m_list = new QWidget(this);
    QWidget *const head = buildHead();
    m_tree->setContextMenuPolicy(Qt::CustomContextMenu);
    m_tree->setRowButtons(buildRowButtons());
    m_stack->addWidget(m_tree);
    m_stack->addWidget(m_empty);
    // The list gets only the remaining height. Otherwise the whole page would scroll in a short window.
    m_stack->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    m_stack->setMinimumHeight(fontMetrics().height() * 9);
    m_empty->setAutoFillBackground(true);
    m_empty->setBackgroundRole(QPalette::Base);
    auto *const outline = new ListOutline(m_list);
    auto *const inside = new QVBoxLayout(outline);
    inside->setContentsMargins(1, 1, 1, 1);
    inside->addWidget(m_stack);
    QVBoxLayout *const list = newColumn(m_list, 8);
    list->addWidget(head);
    list->addWidget(outline, 1);

    auto *const reason = new MessageBar(this);
    reason->setObjectName(QStringLiteral("connections.reason"));
    actions.explainIn(this, reason);
    m_links = buildLinks();
    QVBoxLayout *const layout = newColumn(this, 8);
    layout->addWidget(m_message);
    layout->addWidget(reason);
    layout->addWidget(m_list, 1);
    layout->addWidget(m_links);
}

QWidget *ConnectionsPage::buildHead()
{
    auto *const head = new QWidget(m_list);
    QLabel *const title = plainLabel(tr("Connections"), head);
    makeBold(title);
    m_summary = new CutLabel(head);
    m_summary->setObjectName(QStringLiteral("connections.summary"));
    m_summary->setForegroundRole(QPalette::PlaceholderText);
    const QString prefix = QStringLiteral("connections.button.");
    QPushButton *const check = buttonOfAction(m_checkAll, prefix, head);
    check->setIcon(glyphIcon(Glyph::Refresh));
    QPushButton *const create = buttonOfAction(m_create, prefix, head);
    create->setIcon(glyphIcon(Glyph::Add));
    QToolButton *const more = dotsButton("connections.more", tr("Import, export and folders"), head);
    more->setFocusPolicy(Qt::StrongFocus);
    connect(more, &QToolButton::clicked, this, [this, more] {
        auto *const menu = new QMenu(this);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        fillMenu(*menu, {m_newFolder, m_import, m_export});
        menu->popup(more->mapToGlobal(more->rect().bottomLeft()));
    });
    QHBoxLayout *const row = newRow(head, 8);
    row->addWidget(title);
    row->addWidget(m_summary, 1);
    for (QWidget *const button : std::initializer_list<QWidget *>{check, create, more})
        row->addWidget(button);
    return head;
}

QWidget *ConnectionsPage::buildLinks()
{
    auto *const links = new QWidget(this);
    QHBoxLayout *const row = newRow(links, 4);
    row->addStretch(1);
    for (const auto &[question, action, space] :
         {std::tuple{tr("Behind SSH or a proxy?"), m_create, 24},
          std::tuple{tr("Have exported connections?"), m_import, 0}}) {
        QLabel *const label = plainLabel(question, links);
        label->setForegroundRole(QPalette::PlaceholderText);
        QPushButton *const link = buttonOfAction(action, QStringLiteral("connections.link."), links);
        setButtonRole(*link, ButtonRole::Link);
        row->addWidget(label);
        row->addWidget(link);
        row->addSpacing(space);
    }
    row->addStretch(1);
    return links;
}

QWidget *ConnectionsPage::buildRowButtons()
{
    auto *const buttons = new QWidget(this);
    QPushButton *const opens = buttonOfAction(m_open, QStringLiteral("connections.button."), buttons);
    QToolButton *const more = dotsButton("connections.rowMenu", tr("More actions"), buttons);
    connect(more, &QToolButton::clicked, this,
            [this, more] { showMenu(more->mapToGlobal(more->rect().bottomLeft())); });
    QHBoxLayout *const row = newRow(buttons, 4);
    // The buttons take no focus, as screen readers ignore them in a list. Use the Enter and Menu keys.
    for (QWidget *const button : std::initializer_list<QWidget *>{opens, more}) {
        button->setFocusPolicy(Qt::NoFocus);
        row->addWidget(button);
    }
    return buttons;
}

} // namespace etcdscope
