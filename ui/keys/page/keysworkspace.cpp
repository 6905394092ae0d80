// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/keysworkspace.h"

#include "core/analysis/timeline/sessionobservers.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/openkey.h"
#include "core/kubernetes/apiserverprefixes.h"
#include "core/kubernetes/lostnamespaces.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/search/searchbar.h"
#include "ui/keys/history/timetravelpage.h"
#include "ui/keys/page/clipboard/keypaste.h"
#include "ui/keys/page/commands/keycommandactions.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/page/parts/conflictresolver.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/keys/page/parts/keytabs.h"
#include "ui/keys/page/restoredtree.h"
#include "ui/widgets/layout/pagestack.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/apiswitch.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/tablocation.h"
#include "ui/workspace/transferrequest.h"

#include <QComboBox>
#include <QJsonArray>
#include <QKeyEvent>
#include <QLayout>

#include <algorithm>
#include <memory>
#include <utility>

namespace etcdscope {

KeysWorkspace::KeysWorkspace(const TabContext &tab, QWidget *parent)
    : Workspace(parent)
    , m_tab(tab)
    , m_api(new ApiSwitch(tab.session, QStringLiteral("keysApi"), this))
    , m_stack(new PageStack(this))
{
    setObjectName(QStringLiteral("keysWorkspace"));
    framePage(*this, {.content = m_stack});
    m_restoreNamespace = tab.actions.add(
        this, {.id = "keys.restoreNamespace",
               .text = tr("Restore Namespace…"),
               .group = tr("Keys"),
               .effect = ActionRegistry::Effect::Reads,
               .section = MenuSection::Kubernetes,
               .terms = tr("Kubernetes manifests, undelete a namespace").split(QLatin1String(", "))
                        << tr("Restore a Namespace"),
               .onOtherPages = ActionRegistry::OnOtherPages::OpensPage});
    addJoined();
    openView().browser().setApiSwitch(*m_api);
    if (parent)
        parent->installEventFilter(this);
    connect(m_restoreNamespace, &QAction::triggered, this, &KeysWorkspace::restoreNamespace);
    connect(this, &Workspace::frontChanged, this, &KeysWorkspace::offerNamespaces);
    offerNamespaces();
    connect(&tab.session, &Session::linkAdded, this, &KeysWorkspace::addJoined);
    connect(m_api, &ApiSwitch::currentIndexChanged, this, &KeysWorkspace::open);
    connect(m_api, &ApiSwitch::apiButtonClicked, this, &KeysWorkspace::focusFirst);
    m_api->syncWhileHidden();
    openWhereKeysAre();
}

KeysWorkspace::~KeysWorkspace() = default;

/// The shortcuts of the commands on keys work on every page of the tab. Second shortcuts for the whole tab
/// would be ambiguous with those of the pages, so keys are taken only when nothing else has wanted them.
bool KeysWorkspace::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::KeyPress && event->type() != QEvent::ShortcutOverride)
        return false;
    KeyCommandActions &commands = viewForCommands().commands();
    const QKeySequence keys(static_cast<QKeyEvent *>(event)->keyCombination());
    const bool isGoTo = keys == commands.actionAt(CommandPlace::GoToKey)->shortcut();
    auto *const box = qobject_cast<QComboBox *>(window()->focusWidget());
    if (event->type() == QEvent::ShortcutOverride) {
        // A combo box would use Ctrl+L to search its items, and not pass it on to the tab.
        if (isGoTo && box && box != watched)
            box->installEventFilter(this);
        return false;
    }
    const bool isUnused = !qobject_cast<QComboBox *>(watched);
    return (isGoTo || (isUnused && !(m_past && isVisible()))) &&
           commands.runShortcut(keys, window()->focusWidget());
}

QString KeysWorkspace::title() const
{
    return tr("Keys");
}

void KeysWorkspace::focusFirst()
{
    m_past ? m_past->setFocus(Qt::OtherFocusReason) : openView().navigator().focusList();
}

bool KeysWorkspace::isInFront(const QWidget &part) const
{
    const bool showsPast = m_past && m_tab.location.shows(*this);
    return &part == this || (!showsPast && viewForCommands().isAncestorOf(&part));
}

/// The keys that are selected on another page may be of the other API.
KeySpaceView &KeysWorkspace::viewForCommands() const
{
    const PageSelection &selected = m_tab.location.selection();
    const auto view =
        std::ranges::find(m_views, selected.api, [](const KeySpaceView *one) { return one->link().api(); });
    return selected.keys.isEmpty() || view == m_views.end() ? openView() : **view;
}

void KeysWorkspace::fillLocation(Location &location) const
{
    if (m_past)
        location.past = m_pastDestination;
    else
        openView().navigator().fillLocation(location);
}

void KeysWorkspace::uncover()
{
    openView().navigator().uncover();
}

void KeysWorkspace::showLocation(const Location &location)
{
    if (location.past && (!m_past || location.past != m_pastDestination)) {
        showItem(*location.past);
        m_pastDestination = location.past;
    } else if (!location.past) {
        const bool turns = m_past || openView().link().api() != location.api;
        KeyNavigator &navigator = openApi(location.api).navigator();
        if (turns)
            focusFirst();
        navigator.showLocation(location);
    }
}

void KeysWorkspace::bringToFront(const QWidget &part)
{
    const auto view = std::ranges::find_if(
        m_views, [&part](const KeySpaceView *one) { return one == &part || one->isAncestorOf(&part); });
    if (view != m_views.end())
        open(int(view - m_views.begin()));
}

void KeysWorkspace::showItem(const Destination &destination)
{
    if (const auto *const key = std::get_if<ToKey>(&destination))
        showKey(*key);
    else if (const auto *const past = std::get_if<ToPast>(&destination))
        travel(*past);
    else if (const auto *const history = std::get_if<ToFolderHistory>(&destination))
        openApi(history->api).navigator().showFolderHistory(*history);
    else if (const auto *const results = std::get_if<ToResults>(&destination))
        openApi(results->api).showQuery(results->query);
    else if (const auto *const originals = std::get_if<ToOriginals>(&destination))
        KeyPaste::showDeleteOriginals(openApi(originals->api).navigator(), *originals);
    else if (const auto *const folder = std::get_if<ToFolder>(&destination))
        folder->prefix.isEmpty() ? showKey({.api = folder->api})
                                 : openApi(folder->api).navigator().openTyped(folder->prefix, false);
}

KeySpaceView &KeysWorkspace::openApi(Api api)
{
    if (Link *const link = m_tab.session.linkOf(api))
        openKeySpace(link->keys());
    return openView();
}

void KeysWorkspace::showKey(const ToKey &to)
{
    KeySpaceView &view = openApi(to.api);
    const DraftStore &drafts = view.keys().drafts();
    const bool isEdited = to.key.isEmpty() ? !drafts.newKey().isEmpty() : drafts.contains(to.key);
    if (isEdited && to.show == ToKey::Show::Value)
        return view.navigator().resumeEdit(to.key);
    view.goToKey(to.key);
    to.show == ToKey::Show::History ? view.navigator().showHistory(to.key) : focusFirst();
    if (to.show == ToKey::Show::Conflicts)
        view.conflicts().open(to.key);
}

void KeysWorkspace::travel(const ToPast &destination)
{
    KeySpace &keys = openApi(destination.api).keys();
    if (!keys.store().features().history)
        return;
    PastTree::Place place = PastTree::placeIn(openView().browser());
    place.key = destination.isFolder ? QByteArray() : destination.item;
    if (!destination.query.isEmpty()) {
        place.search = destination.query;
        place.isRun = true;
    }
    m_past = new TimeTravelPage(keys, destination.isFolder ? destination.item : QByteArray(),
                                destination.revision, place, m_tab.observers.visits(), this);
    connect(m_past, &TimeTravelPage::left, this, &KeysWorkspace::leavePast);
    m_pastDestination = std::make_shared<const Destination>(destination);
    m_tab.location.recordMove(TabLocation::Arrival::Choice);
    m_stack->hide();
    layout()->addWidget(m_past);
    m_past->show();
    focusFirst();
    emit frontChanged();
}

void KeysWorkspace::leavePast()
{
    m_tab.location.beginJump();
    takeQueryOfPast();
    returnToNow();
    if (isVisible())
        focusFirst();
}

void KeysWorkspace::takeQueryOfPast()
{
    if (!m_past)
        return;
    const PastTree::Place past = m_past->place();
    const PastTree::Place now = PastTree::placeIn(openView().browser());
    if (past.search.isEmpty() || (past.search == now.search && (now.isRun || !past.isRun)))
        return;
    openView().browser().search().setQuery(past.search, past.isRun);
}

void KeysWorkspace::returnToNow()
{
    if (!m_past)
        return;
    m_past->hide();
    std::exchange(m_past, nullptr)->deleteLater();
    m_stack->show();
    m_tab.location.recordMove(TabLocation::Arrival::Choice);
    emit openView().navigator().targetChanged();
    emit frontChanged();
}

Finder *KeysWorkspace::finder() const
{
    return m_past ? nullptr : &openView().finder();
}

int KeysWorkspace::unsavedCount() const
{
    int count = 0;
    for (const KeySpaceView *one : m_views)
        count += one->unsavedCount();
    return count;
}

void KeysWorkspace::showJob(const Job &job)
{
    openKeySpace(*static_cast<const KeySpace *>(job.target()));
    openView().panel().showRun();
}

QJsonObject KeysWorkspace::saveState() const
{
    return treeStates(false);
}

QJsonObject KeysWorkspace::stateWithClosedKeys() const
{
    return treeStates(true);
}

QJsonObject KeysWorkspace::treeStates(bool withClosedKeys) const
{
    QJsonArray trees;
    for (const KeySpaceView *one : m_views) {
        TreePlace place = TreePlace::of(*one, one == &openView());
        if (withClosedKeys)
            place.closed = one->tabs().closedKeys();
        for (const RestoredTree *restoring : m_restoring) {
            if (restoring)
                restoring->addRemaining(place);
        }
        trees.append(place.toJson());
    }
    return {{QStringLiteral("trees"), trees}};
}

void KeysWorkspace::restoreState(const QJsonObject &state)
{
    QList<TreePlace> places;
    const auto trees = state.value(QLatin1String("trees")).toArray();
    for (const QJsonValue &tree : trees)
        places += TreePlace::fromJson(tree.toObject());
    for (const TreePlace &place : std::as_const(places))
        m_restoring.append(new RestoredTree(m_tab.session, *this, place, places));
}

QJsonObject KeysWorkspace::stateAt(const QByteArray &key)
{
    return {{QStringLiteral("trees"), QJsonArray{TreePlace{.key = key}.toJson()}}};
}

void KeysWorkspace::goToKey(const QByteArray &key)
{
    openView().goToKey(key);
}

const OpenKey &KeysWorkspace::current() const
{
    return openView().current();
}

KeySpaceView &KeysWorkspace::openView() const
{
    return *m_views[size_t(std::ranges::find(m_views, m_stack->currentWidget()) - m_views.begin())];
}

QByteArrayList KeysWorkspace::objectPrefixes() const
{
    return openView().link().api() == Api::V3
               ? m_tab.observers.apiServerPrefixes(openView().keys()).prefixes()
               : QByteArrayList();
}

void KeysWorkspace::offerNamespaces()
{
    const bool hasObjects = !objectPrefixes().isEmpty();
    ActionRegistry::setUnavailableIf(m_restoreNamespace,
                                     {{!hasObjects, tr("No Kubernetes objects were found here.")}});
    ActionRegistry::setApplicable(m_restoreNamespace, hasObjects);
    for (QAction *const action : openView().commands().actionsAt(CommandPlace::OnlyWithKubernetes))
        ActionRegistry::setApplicable(action, hasObjects);
}

void KeysWorkspace::restoreNamespace()
{
    RestoreNamespaceRequest request{openView().currentTarget().bytes};
    if (m_past) {
        request.key = m_past->place().key.isEmpty() ? m_past->folder() : m_past->place().key;
        request.revision = m_past->revision();
    }
    emit itemRequested(ToTransfer{std::make_shared<TransferRequest>(request)});
}

// --- several ---

KeySpaceView *KeysWorkspace::viewOf(const KeySpace &keys) const
{
    const auto view = std::ranges::find(m_views, &keys, [](const KeySpaceView *one) { return &one->keys(); });
    return view == m_views.end() ? nullptr : *view;
}

void KeysWorkspace::addJoined()
{
    for (Link *const link : m_tab.session.links())
        add(*link);
}

void KeysWorkspace::add(Link &link)
{
    if (viewOf(link.keys()))
        return;
    auto *const added = new KeySpaceView(m_tab, link, m_stack);
    m_stack->addWidget(added);
    m_views.push_back(added);
    connect(added, &KeySpaceView::messageRequested, this, &Workspace::messageRequested);
    connect(added, &KeySpaceView::unlockRequested, this, &Workspace::unlockRequested);
    connect(added, &KeySpaceView::signInRequested, this, &Workspace::signInRequested);
    added->commands().addToKeyMenu(*m_restoreNamespace, [this](const KeyContext &context) {
        return !namespaceOfKey(objectPrefixes(), context.target.bytes).isEmpty();
    });
    if (link.api() == Api::V3)
        connect(&m_tab.observers.apiServerPrefixes(link.keys()), &ApiServerPrefixes::scanResultChanged, this,
                &KeysWorkspace::offerNamespaces);
    connect(&link.keys().feed(), &LiveFeed::stateChanged, this, &KeysWorkspace::openWhereKeysAre);
    if (m_views.size() == 1)
        return;
    added->takeLayout(openView());
    for (KeySpaceView *const view : m_views)
        view->browser().setHasOthers();
}

/// Turns to v2 if only v2 has keys. This is decided once, when both are first known, and not against the
/// user.
void KeysWorkspace::openWhereKeysAre()
{
    const auto isLive = [](const KeySpaceView *one) {
        return one->keys().feed().state() == LiveFeed::State::Live;
    };
    if (m_views.size() < 2 || !std::ranges::all_of(m_views, isLive) || std::exchange(m_hasSeenKeys, true))
        return;
    const auto isEmpty = [](KeySpace &keys) {
        return keys.index().keyCount() == 0 && keys.index().unreadCount() == 0;
    };
    const bool isUsed = m_api->isChosen() || m_past || current().state() != OpenKey::State::Nothing ||
                        !openView().keys().drafts().newKey().isEmpty();
    if (isUsed || !isEmpty(m_views.front()->keys()) || isEmpty(m_views.back()->keys()))
        return;
    const bool hadFocus = m_stack->isAncestorOf(window()->focusWidget());
    openKeySpace(m_views.back()->keys());
    if (hadFocus)
        focusFirst();
}

void KeysWorkspace::openKeySpace(const KeySpace &keys)
{
    const auto view = std::ranges::find(m_views, viewOf(keys));
    if (view != m_views.end())
        open(int(view - m_views.begin()));
}

void KeysWorkspace::open(int number)
{
    returnToNow();
    KeySpaceView &before = openView();
    KeySpaceView &next = *m_views[size_t(number)];
    if (&before != &next) {
        next.takeLayout(before);
        const bool isOnSwitch = m_api->isAncestorOf(window()->focusWidget());
        m_stack->setCurrentWidget(&next);
        m_api->setCurrentIndex(number); // first: when it is shown again, it follows the session's choice
        next.browser().setApiSwitch(*m_api);
        m_api->show();
        if (isOnSwitch)
            m_api->setFocus(Qt::OtherFocusReason);
        m_tab.location.recordMove(TabLocation::Arrival::Choice);
        emit next.navigator().targetChanged();
        emit frontChanged();
    }
}

WorkspaceSpec keysWorkspace()
{
    return {.id = "keys",
            .title = KeysWorkspace::tr("Keys"),
            .icon = glyphIcon(Glyph::Keys),
            .make = [](const TabContext &tab, QWidget *parent) -> Workspace * {
                return new KeysWorkspace(tab, parent);
            }};
}

} // namespace etcdscope
