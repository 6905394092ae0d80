// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/keyspaceview.h"

#include "core/base/printable.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/openkey.h"
#include "core/keys/feed/rowdetails.h"
#include "core/models/keytreemodel.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/results/backtoresults.h"
#include "ui/keys/browser/results/resultbar.h"
#include "ui/keys/browser/search/searchbar.h"
#include "ui/keys/editor/keymessages.h"
#include "ui/keys/editor/keypage.h"
#include "ui/keys/history/changemarks.h"
#include "ui/keys/history/historypage.h"
#include "ui/keys/page/clipboard/keycopier.h"
#include "ui/keys/page/clipboard/keydrag.h"
#include "ui/keys/page/commands/keycommandactions.h"
#include "ui/keys/page/keyfinder.h"
#include "ui/keys/page/parts/commandtarget.h"
#include "ui/keys/page/parts/conflictresolver.h"
#include "ui/keys/page/parts/externaleditor.h"
#include "ui/keys/page/parts/folderpage.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/keys/page/parts/keyplaces.h"
#include "ui/keys/page/parts/keytabs.h"
#include "ui/keys/page/parts/replacelauncher.h"
#include "ui/keys/page/parts/valuehit.h"
#include "ui/keys/tree/directoryopener.h"
#include "ui/keys/tree/keycolumns.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/text/query/rightstext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/lists/listandpage.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/commandoffer.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/writetarget.h"

#include <QAction>
#include <QHeaderView>
#include <QMenu>
#include <QShortcut>
#include <QSplitter>

#include <algorithm>

namespace etcdscope {

namespace {
/// Says in a panel why the shortcut that was pressed there does nothing.
MessageBar *reasonBar(ActionRegistry &registry, const char *name, QWidget *panel)
{
    auto *const bar = new MessageBar(panel);
    bar->setObjectName(QLatin1String(name));
    registry.explainIn(panel, bar);
    return bar;
}
} // namespace

KeySpaceView::KeySpaceView(const TabContext &tab, Link &link, QWidget *parent)
    : QWidget(parent)
    , m_session(tab.session)
    , m_link(link)
    , m_keys(link.keys())
    , m_target(new WriteTarget(m_session, this, link.api()))
    , m_openKey(new OpenKey(m_keys, this))
    , m_browser(new KeyBrowser(m_keys, m_session.settings().environment, this))
    , m_finder(new KeyFinder(
          m_keys,
          [this](const QByteArray &key) {
              goToKey(key);
              m_navigator->focusValue();
          },
          this))
    , m_commands(new KeyCommandActions(*this, *m_browser->lists(), m_keys.store().features(), tab))
    , m_panel(new KeyPanel(tab, link, *m_openKey, *m_commands, *m_target, this))
{
    setObjectName(QStringLiteral("keySpaceView"));
    buildLayout(tab.actions);
    makeHelpers(tab);
    connectParts();
    placeCommands();
    offerUndoOfDiscard();
    showDetails();
}

KeySpaceView::~KeySpaceView()
{
    m_panel->flush();
    m_commands->unbind();
    m_navigator->disconnectParts();
    m_browser->disconnect(this);
    m_external->close();
}

void KeySpaceView::buildLayout(ActionRegistry &registry)
{
    auto *const right = new QWidget(this);
    auto *const back = new BackToResults(right);
    framePage(*right,
              {.header = back, .content = m_panel, .footer = reasonBar(registry, "keyReason", right)});
    auto *const left = new QWidget(this);
    m_marks = new ChangeMarks(tree(), m_keys.feed(), left);
    framePage(*left,
              {.content = m_browser, .notes = {m_marks}, .footer = reasonBar(registry, "listReason", left)});
    m_parts = new ListAndPage(QStringLiteral("keysSplitter"), left, right, this);
    m_browser->setSplit(*m_parts);
    m_parts->setListWidth(sidebarWidth);
    const auto updateBack = [this, back] {
        const bool hasOwnBack = m_panel->showsHistory() || m_panel->page().hasOwnBack();
        back->setVisible(m_parts->coversList() && !hasOwnBack);
    };
    connect(m_parts, &ListAndPage::coversListChanged, back, updateBack);
    connect(m_panel, &KeyPanel::frontChanged, back, updateBack);
    connect(&m_panel->page(), &KeyPage::bodyChanged, back, updateBack);
    connect(back, &BackToResults::clicked, this, [this] { m_navigator->focusList(); });
    framePage(*this, {.content = m_parts});
}

void KeySpaceView::makeHelpers(const TabContext &tab)
{
    KeyPage &page = m_panel->page();
    m_tabs = new KeyTabs(*m_panel, *m_openKey, *m_commands, this);
    m_navigator = new KeyNavigator(tab.location, *m_openKey, *m_browser, *m_panel, *m_tabs, *m_parts, this);
    m_conflicts = new ConflictResolver(*m_openKey, *m_navigator, this);
    m_external = new ExternalEditor(m_session, m_link, *m_openKey, page, *m_panel, *m_target, this);
    const auto readVersions = [this] {
        const HistoryPage *const history = m_panel->historyWithVersion();
        return history ? history->readSelectedVersions() : Call<std::vector<Entry>>();
    };
    auto *const copier = new KeyCopier(m_session, m_link, readVersions, this);
    auto *const places =
        new KeyPlaces(m_keys.preferences(), *m_commands->actionAt(CommandPlace::Favorite), *this);
    new KeyDrag(*m_navigator);
    new ValueHit(*m_browser, *m_openKey, page, this);
    connect(m_navigator, &KeyNavigator::statusMessageRequested, this, &KeySpaceView::messageRequested);
    connect(m_external, &ExternalEditor::statusMessageRequested, this, &KeySpaceView::messageRequested);
    connect(copier, &KeyCopier::noted, this, &KeySpaceView::messageRequested);
    connect(m_navigator, &KeyNavigator::targetChanged, places,
            [this, places] { places->setTarget(m_navigator->shownTarget()); });
    connect(places, &KeyPlaces::chosen, this,
            [this](const QByteArray &key) { m_navigator->openTyped(key, false); });
    m_commands->bind({.session = m_session,
                      .openTabs = tab.openTabs,
                      .link = m_link,
                      .key = *m_openKey,
                      .navigator = *m_navigator,
                      .browser = *m_browser,
                      .panel = *m_panel,
                      .page = page,
                      .tabs = *m_tabs,
                      .copier = *copier,
                      .places = *places,
                      .conflicts = *m_conflicts,
                      .external = *m_external,
                      .replace = *new ReplaceLauncher(m_link, *m_navigator, this)});
}

/// The list is also used for past revisions, where there are no commands, so it does not ask for them.
void KeySpaceView::placeCommands()
{
    m_browser->setHeadActions(*m_commands->actionAt(CommandPlace::NewKey),
                              m_commands->actionsAt(CommandPlace::ListMenu));
    if (m_keys.store().features().changes)
        m_browser->resultBar().addActions(m_commands->actionsAt(CommandPlace::ResultsMenu));
    connect(m_browser, &KeyBrowser::everythingRequested, m_commands->actionAt(CommandPlace::LoadOnDemand),
            &QAction::trigger);
    auto *const backspace = new QShortcut(Qt::Key_Backspace, &tree());
    backspace->setContext(Qt::WidgetShortcut);
    connect(backspace, &QShortcut::activated, m_commands->actionAt(CommandPlace::ParentFolder),
            &QAction::trigger);
    connect(m_browser, &KeyBrowser::menuRequested, this, [this](const QPoint &position) {
        emit m_navigator->targetChanged();
        m_commands->makeKeyMenu(this)->popup(position);
    });
    connect(&tree(), &KeyTreeView::emptySpaceMenuRequested, this,
            [this](const QPoint &position) { m_commands->makeEmptySpaceMenu(this)->popup(position); });
}

void KeySpaceView::offerUndoOfDiscard()
{
    const auto supersede = [this] { m_isDiscardLatest = false; };
    connect(&m_keys.drafts(), &DraftStore::changed, this, supersede);
    connect(&m_keys.stage(), &Stage::edited, this, supersede);
    connect(&m_keys.journal(), &Journal::added, this, supersede);
    connect(&m_session.network(), &NetworkAccess::operationStarted, this, [supersede](const Operation &sent) {
        if (sent.mutates && !sent.isAutomatic)
            supersede();
    });
    connect(&m_keys.drafts(), &DraftStore::discarded, this, [this] { m_isDiscardLatest = true; });
    QAction *const action = m_commands->actionAt(CommandPlace::UndoDiscard);
    offerCommand({SharedCommand::Undo, this, action, [this, action] {
                      return UndoStep{m_isDiscardLatest && action->isEnabled() ? tr("Discard") : QString()};
                  }});
}

void KeySpaceView::connectParts()
{
    connect(m_browser, &KeyBrowser::refreshRequested, this, [this] {
        m_session.refresh();
        m_openKey->reload();
    });
    connect(m_browser, &KeyBrowser::signInRequested, this, &KeySpaceView::signInRequested);
    connect(m_browser, &KeyBrowser::wideChanged, m_parts, &ListAndPage::setListAlone);
    connect(m_browser, &KeyBrowser::noted, this, &KeySpaceView::messageRequested);
    connect(&m_session, &Session::rightsChanged, this, &KeySpaceView::rightsChanged);
    connect(&m_keys.feed(), &LiveFeed::stateChanged, this, &KeySpaceView::rightsChanged);
    rightsChanged();
    connect(&m_panel->forms(), &KeyForms::created, this, [this](const QByteArray &key, Position position) {
        goToKey(key);
        m_navigator->focusValue();
        emit messageRequested(
            tr("Created at %1: %2")
                .arg(positionText(m_keys.store().features(), position.value), printable(key)));
    });
    connect(m_panel, &KeyPanel::marksRequested, m_marks, &ChangeMarks::setChanges);
    connect(m_panel, &KeyPanel::noted, this, &KeySpaceView::messageRequested);
    connect(m_openKey, &OpenKey::written, this, [this](const WriteOutcome &outcome, bool isDeletion) {
        if (const QString text = KeyMessages::statusText(outcome, isDeletion, *m_openKey); !text.isEmpty())
            emit messageRequested(text);
    });
    connect(m_target, &WriteTarget::unlockRequested, this, &KeySpaceView::unlockRequested);
    const auto offer = [this] {
        m_browser->setWritable(m_target->refusal().isEmpty());
        m_browser->resultBar().setWriteRefusal(m_target->refusal());
    };
    connect(m_target, &WriteTarget::changed, this, offer);
    offer();
}

/// What the tree has beside the keys.
void KeySpaceView::showDetails()
{
    KeyTreeModel &model = tree().keys();
    model.readDetails(m_keys.store(), m_link.leases(), &m_keys.preferences());
    model.setDraftTestBelow([&drafts = m_keys.drafts()](const QByteArray &prefix) {
        const QList<QByteArray> keys = drafts.keys();
        return std::ranges::any_of(keys, [&prefix](const QByteArray &key) { return key.startsWith(prefix); });
    });
    // What could not be read while the connection was lost.
    connect(&m_keys.feed(), &LiveFeed::stateChanged, model.details(), &RowDetails::look);
    QAction &showValues = *m_commands->actionAt(CommandPlace::ShowValues);
    new KeyColumns(tree(), m_keys.store().features(), showValues,
                   m_commands->actionAt(CommandPlace::FitNames));
    connect(&showValues, &QAction::toggled, m_browser, &KeyBrowser::setShowsValues);
    m_browser->setShowsValues(showValues.isChecked());
}

void KeySpaceView::rightsChanged()
{
    const LiveFeed &feed = m_keys.feed();
    const bool isRefused = feed.state() == LiveFeed::State::Failed && feed.lastError() &&
                           feed.lastError()->kind == ErrorKind::PermissionDenied;
    const SessionRights &rights = m_link.rights();
    m_openKey->setRights(rights.rights());
    m_browser->setLimitedByRights(isLimitedByRights(m_session, m_link));
    m_browser->setRights(isRefused ? QString() : missingText(rights),
                         isRefused ? refusalText(m_session, rights) : QString());
}

void KeySpaceView::takeLayout(const KeySpaceView &other)
{
    m_parts->splitter().restoreState(other.m_parts->splitter().saveState());
    ColumnPolicy::of(tree())->restoreState(ColumnPolicy::of(other.tree())->saveState());
    for (const CommandPlace place : {CommandPlace::FitNames, CommandPlace::ShowValues})
        m_commands->actionAt(place)->setChecked(other.m_commands->actionAt(place)->isChecked());
}

int KeySpaceView::unsavedCount() const
{
    m_panel->flush();
    const int unapplied = m_external->countEditsAtRisk();
    const int cells = m_panel->hasFolderPage() ? m_panel->folderPage().unstagedCellCount() : 0;
    return unapplied + cells + int(m_keys.draftsInMemoryOnly());
}

KeyTarget KeySpaceView::currentTarget() const
{
    return CommandTarget(*m_navigator).row();
}

void KeySpaceView::goToKey(const QByteArray &key)
{
    m_navigator->goToKey(key);
}

void KeySpaceView::showQuery(const QueryText &query)
{
    m_navigator->turnToList().search().setQuery(query, true);
    m_browser->search().focusEnd();
}

KeyTreeView &KeySpaceView::tree() const
{
    return m_browser->tree();
}

void KeySpaceView::openDirectory(const QByteArray &prefix, bool children)
{
    m_browser->opener().open(prefix, children);
}

} // namespace etcdscope
