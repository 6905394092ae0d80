// SPDX-License-Identifier: Apache-2.0
#include "core/base/printable.h"
#include "core/edit/openkey.h"
#include "core/session/session.h"
#include "core/tables/slots.h"
#include "ui/keyeditor/keyactions.h"
#include "ui/keyeditor/keypage.h"
#include "ui/keylist/keybrowser.h"
#include "ui/keylist/search/searchbar.h"
#include "ui/keys/keyspaceview.h"
#include "ui/keys/parts/keypanel.h"
#include "ui/keys/parts/keyplaces.h"
#include "ui/keys/rowcopying.h"
#include "ui/keytree/keytreeview.h"
#include "ui/text/storetext.h"
#include "ui/widgets/listandpage.h"
#include "ui/workspace/opentabs.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

#include <QAction>
#include <QList>

namespace etcdscope {

void KeySpaceView::connectActions()
{
    const auto on = [this](const QAction *action, auto act) {
        connect(action, &QAction::triggered, this, [this, action, act] {
            if (!takesResults(action))
                act();
        });
    };
    on(m_actions->save, [this] {
        m_parts->turnToPage();
        m_panel->showKey(); // something else can be in its place
        m_panel->page().startSave();
    });
    on(m_actions->stage, [this] { m_panel->page().stage(); });
    on(m_actions->setTimeToLive, [this] {
        m_parts->turnToPage();
        m_panel->showKey();
        m_panel->page().editTimeToLive();
    });
    on(m_actions->searchValues, [this] {
        m_parts->turnToList();
        m_browser->focusFilter();
        m_browser->search().searchValuesToo();
    });
    on(m_actions->revert, [this] { m_panel->page().revert(); });
    on(m_actions->goTo, [this] {
        m_parts->turnToList();
        m_browser->focusAddress(m_shown.bytes);
    });
    on(m_actions->filter, [this] {
        if (m_panel->focusTableFilter())
            return;
        m_parts->turnToList();
        m_browser->focusFilter();
    });
    m_browser->setHeadActions(*m_actions->newKey,
                              {m_actions->places, m_actions->typedTables, m_actions->expandBelow,
                               m_actions->collapseBelow, m_actions->readAgain, m_actions->readOnDemand,
                               m_actions->showHidden, m_actions->travel, m_actions->exportKeys,
                               m_actions->importKeys});
    on(m_actions->newKey,
       [this] { m_keys.drafts().newKey().isEmpty() ? startNewKeyHere() : startNewKey({}); });
    on(m_actions->newKeyHere, [this] { startNewKeyHere(); });
    on(m_actions->newDirectory, [this] { startNewKeyHere(true); });
    on(m_actions->showHidden, [this] { m_browser->showHidden(m_actions->showHidden->isChecked()); });
    on(m_actions->history, [this] {
        if (const KeyTarget target = currentTarget(); target.isKey())
            showHistory(target.bytes);
        else
            Workspace::lead(this,
                            {.workspace = "keys", .item = target.bytes, .revision = 0, .isFolder = true});
    });
    on(m_actions->travel,
       [this] { Workspace::lead(this, {.workspace = "keys", .item = m_openKey->key(), .revision = 0}); });
    on(m_actions->watch, [this] {
        Workspace::lead(this, {.workspace = "watch",
                               .item = currentTarget().bytes,
                               .api = m_link.api(),
                               .isFolder = currentTarget().isDirectory()});
    });
    on(m_actions->table, [this] { showTableOfCurrent(); });
    on(m_actions->typedTables,
       [this] { showTable(slotsOf(m_keys.index()).value(0, bigEndian(1, 2)), true); });
    on(m_actions->compare, [this] { startComparison(); });
    on(m_actions->exportKeys, [this] { startTransfer(TransferRequest::Kind::Export); });
    on(m_actions->importKeys, [this] { startTransfer(TransferRequest::Kind::Import); });
    on(m_actions->copyTo, [this] { startTransfer(TransferRequest::Kind::CopyTo); });
    on(m_actions->differences, [this] { startTransfer(TransferRequest::Kind::Compare); });
    connect(m_panel, &KeyPanel::tableRequested, this, &KeySpaceView::showTable);
    connect(new KeyPlaces(m_keys.preferences(), *m_actions, *this), &KeyPlaces::chosen, this,
            [this](const QByteArray &key) { openTyped(key, false); });
    on(m_actions->remove, [this] { startDelete(); });
    on(m_actions->rename, [this] { startRename(false); });
    on(m_actions->duplicate, [this] { startRename(true); });
    const auto *const copying =
        new RowCopying(*m_actions, *m_copier, *m_browser, [this] { return currentTarget(); });
    connect(copying, &RowCopying::refused, this, &KeySpaceView::messageRequested);
    on(m_actions->expandBelow, [this] {
        if (!m_browser->tree().expandAllBelow())
            emit messageRequested(tr("Too many keys to expand all"));
    });
    on(m_actions->collapseBelow, [this] { m_browser->tree().collapseAllBelow(); });
    on(m_actions->readAgain, [this] { refresh(); });
    on(m_actions->stopReading, [this] { m_keys.feed().cancelReading(); });
    const auto followFeed = [this] {
        const LiveFeed::State state = m_keys.feed().state();
        m_actions->setReading(state == LiveFeed::State::Loading || state == LiveFeed::State::Comparing);
        m_actions->readOnDemand->setChecked(m_session.settings().loadMode == LoadMode::OnDemand);
    };
    connect(&m_keys.feed(), &LiveFeed::stateChanged, this, followFeed);
    followFeed();
    on(m_actions->readOnDemand, [this] {
        m_session.setLoadMode(m_actions->readOnDemand->isChecked() ? LoadMode::OnDemand
                                                                   : LoadMode::Everything);
    });
    for (const QAction *const viewer : std::as_const(m_actions->viewers))
        on(viewer, [this, viewer] {
            m_parts->turnToPage();
            m_panel->page().editor().chooseViewer(viewer->data().toByteArray());
        });
}

void KeySpaceView::startNewKey(const QByteArray &beginning, bool directory)
{
    m_panel->page().flush();
    m_browser->stopAwaiting();
    m_parts->turnToPage();
    m_panel->showNewKey(beginning, directory ? NewKeyPage::Make::Directory : NewKeyPage::Make::Key);
}

void KeySpaceView::startNewKeyHere(bool directory)
{
    const KeyTarget target = currentTarget();
    const qsizetype separator = target.bytes.lastIndexOf(m_keys.index().separator());
    startNewKey(target.isDirectory() ? target.bytes : target.bytes.first(separator + 1), directory);
}

void KeySpaceView::keyCreated(const QByteArray &key, Position position)
{
    goToKey(key);
    focusValue();
    emit messageRequested(
        tr("Created at %1: %2").arg(positionText(features(), position.value), printable(key)));
}

SelectedKeys KeySpaceView::focusedKeys() const
{
    const KeyTarget row = m_panel->focusedTableRow();
    return row.kind == KeyTarget::Kind::None
               ? selection()
               : within(selectionOf(row, m_keys.index().separator()), m_keys.feed().ranges());
}

void KeySpaceView::startDelete()
{
    if (m_panel->deleteTableRows())
        return;
    const SelectedKeys selected = focusedKeys();
    m_panel->page().flush();
    m_parts->turnToPage();
    if (selected.only.isKey() && !m_target->asksToType(1))
        m_panel->showDeleteKey(selected.only.bytes);
    else if (!selected.isEmpty())
        m_panel->showDelete(selected);
}

void KeySpaceView::startRename(bool duplicate)
{
    const SelectedKeys selected = focusedKeys();
    if (!selected.isEmpty() && selected.parts.empty())
        return emit messageRequested(tr("Too many rows are selected"));
    m_panel->page().flush();
    m_parts->turnToPage();
    if (!selected.isEmpty())
        m_panel->showRename(selected, duplicate ? BulkKind::Duplicate : BulkKind::Rename);
}

void KeySpaceView::showTable(const QByteArray &prefix, bool isSlot)
{
    if (m_browser->openFolder(prefix)) {
        targetChanged(currentTarget());
    } else if (isSlot) { // an empty one has no row in the tree
        m_browser->reveal(prefix);
        targetChanged({});
        m_panel->showSlot(prefix);
    } else {
        m_browser->reveal(prefix);
        targetChanged(
            {.kind = KeyTarget::Kind::Directory, .bytes = prefix, .isExplicit = isDirectory(prefix)});
    }
    focusValue();
}

void KeySpaceView::showTableOfCurrent()
{
    const QByteArray key = currentTarget().bytes;
    const QByteArray folder = key.first(directorySize(key, m_keys.index().separator()));
    if (!slotOf(key).isEmpty())
        showTable(slotOf(key), true);
    else if (!folder.isEmpty())
        showTable(folder, false);
    else
        emit messageRequested(tr("This key is not in a folder"));
}

void KeySpaceView::startTransfer(TransferRequest::Kind kind)
{
    if (kind == TransferRequest::Kind::Export && m_panel->exportTableMatches())
        return;
    const auto request = std::make_shared<TransferRequest>(TransferRequest{kind, &m_keys});
    const SelectedKeys selected = selection();
    if (selected.only.isDirectory()) {
        request->prefix = selected.only.bytes;
    } else if (!selected.parts.empty()) {
        request->prefix = selected.commonParent(m_keys.index().separator());
        request->selection = selected.ranges();
    }
    if (kind == TransferRequest::Kind::Import)
        *request = {kind, &m_keys};
    Workspace::lead(this, {.workspace = "transfer", .item = {}, .api = m_link.api(), .transfer = request});
}

void KeySpaceView::startComparison()
{
    QList<ComparePage::Source> sources;
    QList<ComparePage::Source> ofOtherApi;
    for (const KeySpaceView *const view : window()->findChildren<KeySpaceView *>()) {
        QList<ComparePage::Source> &list = view->m_link.api() == m_link.api() ? sources : ofOtherApi;
        const auto showStage = [view] {
            if (OpenTabs *const tabs = OpenTabs::of(*view))
                tabs->lead(view->m_session, {"changes", {}, view->m_link.api()});
        };
        list.insert(view == this ? 0 : list.size(), {view->m_target->text(), &view->m_keys, showStage});
    }
    QList<KeyTarget> rows = m_browser->selectedRows(2);
    if (rows.size() < 2 || m_isOffList || m_browser->isElsewhere())
        rows = {currentTarget()};
    m_panel->page().flush();
    m_panel->showComparison(sources + ofOtherApi, rows.first().bytes, rows.last().bytes);
    focusValue();
}

} // namespace etcdscope
