// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/parts/keypanel.h"

#include "core/analysis/timeline/sessionobservers.h"
#include "core/apps/definitions/apps.h"
#include "core/base/async/background.h"
#include "core/connections/session/link.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "core/keys/feed/indexcache.h"
#include "core/values/preferences/preferences.h"
#include "ui/coordination/ttl/timetolivesheet.h"
#include "ui/keys/bulk/bulkrunview.h"
#include "ui/keys/bulk/bulktext.h"
#include "ui/keys/bulk/deletesheet.h"
#include "ui/keys/bulk/renamesheet.h"
#include "ui/keys/editor/keypage.h"
#include "ui/keys/editor/keytabbar.h"
#include "ui/keys/editor/newkeypage.h"
#include "ui/keys/history/historypage.h"
#include "ui/keys/page/parts/commandtarget.h"
#include "ui/keys/page/parts/folderpage.h"
#include "ui/keys/tables/apppanel.h"
#include "ui/keys/tables/tablepanel.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/pendingtext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/pagestack.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/commandplaces.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/sheets/sheetlayer.h"
#include "ui/workspace/tablocation.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

#include <QApplication>
#include <QHBoxLayout>
#include <QPushButton>
#include <QShortcut>

namespace etcdscope {

KeyPanel::KeyPanel(const TabContext &tab, Link &link, OpenKey &key, const CommandPlaces &actions,
                   WriteTarget &target, QWidget *parent)
    : QWidget(parent)
    , m_link(link)
    , m_keys(link.keys())
    , m_snapshot(link.snapshot())
    , m_key(key)
    , m_target(target)
    , m_actions(actions)
    , m_tab(tab)
    , m_recognizeApps(tab.actions.add(this, {.id = "keys.recognizeApps",
                                             .text = tr("Detect Apps"),
                                             .group = tr("Keys"),
                                             .effect = ActionRegistry::Effect::Reads,
                                             .onOtherPages = ActionRegistry::OnOtherPages::OpensPage}))
    , m_header(new FrameRow(FrameRow::Kind::Head, this))
    , m_tabBar(new KeyTabBar(m_keys, this))
    , m_stack(new PageStack(this))
    , m_layer(new SheetLayer(*this))
    , m_empty(new EmptyView(this))
    , m_page(new KeyPage(tab.openTabs, key, target, actions, link, this))
    , m_kept(new MessageBar(this))
    , m_note(new MessageBar(this))
{
    setObjectName(QStringLiteral("keyPanel"));
    m_empty->setObjectName(QStringLiteral("panelEmpty"));
    m_stack->addWidget(m_empty);
    m_stack->addWidget(m_page);
    m_header->parts().setContentsMargins(0, 0, 0, 0);
    m_header->parts().addWidget(m_tabBar);
    new QShortcut(Qt::Key_Escape, m_tabBar, this, &KeyPanel::left, Qt::WidgetShortcut);
    framePage(*this, {.header = m_header, .content = m_stack, .notes = {m_kept, m_note}});
    m_kept->setObjectName(QStringLiteral("keptNote"));
    m_note->setObjectName(QStringLiteral("bulkNote"));
    m_noteTime.setSingleShot(true);
    m_noteTime.setInterval(500);
    connect(&m_noteTime, &QTimer::timeout, this, &KeyPanel::updateNote);
    connect(m_note, &MessageBar::closed, this, [this] { m_keys.bulk().dismiss(); });
    connect(&m_keys.bulk(), &BulkRunner::currentChanged, this, &KeyPanel::watchRun);
    watchRun();

    connect(m_page, &KeyPage::createRequested, this, &KeyPanel::newKeyRequested);
    connect(m_page, &KeyPage::folderRequested, this, &KeyPanel::folderRequested);
    connect(m_empty, &EmptyView::activated, this, [this] { emit newKeyRequested({}); });
    connect(&target, &WriteTarget::changed, this, [this] {
        if (front() == m_empty && m_several == 0)
            showNothing();
    });
    connect(m_tabBar, &KeyTabBar::countChanged, this, &KeyPanel::updateTabBar);
    connect(&m_keys.drafts(), &DraftStore::newKeyRestored, this, &KeyPanel::offerNewKey);
    const auto checkRecognition = [this] { m_recognizeApps->setChecked(!Apps::of(m_keys).isIgnored({})); };
    m_recognizeApps->setCheckable(true);
    checkRecognition();
    connect(&m_keys.preferences(), &Preferences::changed, this, checkRecognition);
    connect(m_recognizeApps, &QAction::triggered, this,
            [this](bool isOn) { Apps::of(m_keys).setIgnored({}, !isOn); });
    showNothing();
    offerNewKey();
    m_key.setShown(false);
}

void KeyPanel::flush()
{
    m_page->flush();
    if (m_newKey)
        m_newKey->flush();
}

/// Forms and previews are about other keys, and need the height.
void KeyPanel::updateTabBar()
{
    const QWidget *const page = m_stack->currentWidget();
    m_tabBar->setActive(page == m_page || page == m_folder ||
                        (page == m_history && !m_history->scope().name.isEmpty()));
    m_header->setVisible(m_tabBar->count() > 0 &&
                         (m_tabBar->isActive() || page == m_empty || page == m_history || page == m_run));
}

void KeyPanel::offerNewKey()
{
    if (const NewKeyDraft &draft = m_keys.drafts().newKey(); !draft.isEmpty())
        showKept(NewKeyPage::keptText(draft.name), [this] { resumeNewKey(); });
}

void KeyPanel::resumeNewKey()
{
    if (!m_newKey)
        makeNewKeyPage();
    show(m_newKey);
    m_newKey->resume();
}

void KeyPanel::showEvent(QShowEvent *)
{
    m_key.setShown(true);
}

void KeyPanel::hideEvent(QHideEvent *)
{
    m_key.setShown(false);
}

void KeyPanel::leaveNewKey()
{
    if (m_key.state() == OpenKey::State::Nothing) {
        emit sheetLeft();
        return;
    }
    show(m_page);
    emit left();
}

void KeyPanel::showKept(const QString &kept, const std::function<void()> &resume)
{
    m_kept->showMessage(Severity::Note, kept);
    connect(m_kept->addButton(tr("Continue"), QStringLiteral("keptContinue")), &QPushButton::clicked, this,
            resume);
}

void KeyPanel::showKey()
{
    show(m_page);
}

HistoryPage &KeyPanel::historyPage()
{
    if (m_history)
        return *m_history;
    const IndexCache *const names = m_tab.session.indexCache();
    m_history = new HistoryPage(m_link, m_key,
                                {.keys = m_keys,
                                 .openTabs = m_tab.openTabs,
                                 .visits = m_link.api() == Api::V3 ? m_tab.observers.visits() : nullptr,
                                 .namesFile = names ? names->path() : QString()},
                                m_snapshot ? m_tab.observers.outcomeMatching() : nullptr, m_actions, this);
    m_stack->addWidget(m_history);
    connect(m_history, &HistoryPage::left, this, [this] {
        if (!m_history->scope().isKey)
            return emit sheetLeft();
        showKey();
        focusValue();
    });
    connect(m_history, &HistoryPage::selectionChanged, this, &KeyPanel::tableSelectionChanged);
    connect(m_history, &HistoryPage::markInTreeRequested, this, &KeyPanel::marksRequested);
    connect(m_history, &HistoryPage::restoreRequested, this, &KeyPanel::showRestore);
    return *m_history;
}

void KeyPanel::showHistory()
{
    show(&historyPage());
    m_history->presentOpenKey();
    updateTabBar();
    m_history->setFocus(Qt::OtherFocusReason);
}

void KeyPanel::showFolderHistory(const ToFolderHistory &destination)
{
    show(&historyPage());
    m_history->present(destination);
    updateTabBar();
    m_history->setFocus(Qt::OtherFocusReason);
}

const HistoryPage *KeyPanel::historyWithVersion() const
{
    return m_history && m_tab.location.shows(*m_history) && m_history->selectedVersion() ? m_history
                                                                                         : nullptr;
}

QList<KeyTarget> KeyPanel::selectedTableRows(qsizetype limit) const
{
    if (m_stack->currentWidget() != m_history)
        return m_folder && m_tab.location.shows(*m_folder) ? m_folder->selectedRows(limit)
                                                           : QList<KeyTarget>();
    QList<KeyTarget> rows;
    if (m_tab.location.shows(*m_history)) {
        for (const QByteArray &key : m_history->selectedKeys(limit))
            rows += KeyTarget{.kind = KeyTarget::Kind::Key, .bytes = key};
    }
    return rows;
}

qint64 KeyPanel::selectedTableRowCount() const
{
    if (m_stack->currentWidget() == m_history)
        return m_tab.location.shows(*m_history) ? m_history->selectedKeys(CommandTarget::maxRows + 1).size()
                                                : 0;
    return m_folder && m_tab.location.shows(*m_folder) ? m_folder->selectedRowCount() : 0;
}

void KeyPanel::clearTableSelection()
{
    if (m_folder)
        m_folder->clearSelection();
    if (m_history)
        m_history->clearSelection();
}

FolderPage &KeyPanel::folderPage()
{
    if (m_folder)
        return *m_folder;
    m_folder = new FolderPage(m_keys, m_actions, m_target, m_tab.actions, m_recognizeApps, this);
    m_stack->addWidget(m_folder);
    orderTabsByLayout(*this);
    TablePanel *const table = &m_folder->table();
    connect(m_folder, &FolderPage::left, this, &KeyPanel::left);
    connect(m_folder, &FolderPage::folderRequested, this, &KeyPanel::folderRequested);
    connect(m_folder, &FolderPage::selectionChanged, this, &KeyPanel::tableSelectionChanged);
    connect(m_folder, &FolderPage::slotChosen, this, &KeyPanel::slotChosen);
    connect(table, &TablePanel::statusMessageRequested, this, &KeyPanel::noted);
    connect(&m_folder->app(), &AppPanel::statusMessageRequested, this, &KeyPanel::noted);
    const auto openFolder = [this](const QByteArray &prefix) {
        emit tableRowOpened({.kind = KeyTarget::Kind::Directory, .bytes = prefix});
    };
    const auto openKey = [this](const QByteArray &key) {
        emit tableRowOpened({.kind = KeyTarget::Kind::Key, .bytes = key});
    };
    connect(table, &TablePanel::folderRequested, this, openFolder);
    connect(table, &TablePanel::keyRequested, this, openKey);
    connect(&m_folder->app(), &AppPanel::folderRequested, this, openFolder);
    connect(&m_folder->app(), &AppPanel::keyRequested, this, openKey);
    return *m_folder;
}

void KeyPanel::showDirectory(const KeyTarget &directory)
{
    folderPage().showFolder(directory);
    show(m_folder);
}

void KeyPanel::updateDirectory(const KeyTarget &directory)
{
    if (front() == m_folder)
        m_folder->updateFolder(directory);
}

void KeyPanel::showSlot(const QByteArray &slot)
{
    folderPage().showSlot(slot);
    show(m_folder);
}

bool KeyPanel::focusTableFilter()
{
    if (m_folder && m_folder->isAncestorOf(QApplication::focusWidget()))
        m_folder->focusFilter();
    else if (m_history && m_history->isAncestorOf(QApplication::focusWidget()))
        m_history->focusSearch();
    else
        return false;
    return true;
}

bool KeyPanel::exportTableMatches()
{
    return m_folder && m_folder->table().exportMatches();
}

void KeyPanel::showComparison(const QList<ComparePage::Source> &sources, const QByteArray &left,
                              const QByteArray &right, qint64 leftRevision)
{
    if (!m_compare) {
        m_compare = new ComparePage(this);
        m_stack->addWidget(m_compare);
        connect(m_compare, &ComparePage::left, this, &KeyPanel::sheetLeft);
    }
    m_compare->present(sources, left, right, leftRevision);
    show(m_compare);
}

void KeyPanel::showNothing()
{
    m_several = 0;
    m_empty->setContent(tr("No key selected"), tr("Select a key, or press Ctrl+L to enter one."),
                        writeOffer(tr("New Key…")));
    show(m_empty);
}

void KeyPanel::showSeveral(qint64 rows)
{
    const QWidget *shown = front();
    if (shown != m_empty && shown != m_page && shown != m_folder)
        return;
    m_several = rows;
    m_empty->setContent(tr("%1 rows selected").arg(formatNumber(rows)),
                        tr("You can copy, rename or delete them together."), {});
    show(m_empty);
}

bool KeyPanel::showsHistory() const
{
    return front() == m_history;
}

bool KeyPanel::showsRun() const
{
    return m_run && front() == m_run;
}

bool KeyPanel::showsSeveral() const
{
    return m_several > 0 && front() == m_empty;
}

/// Nothing is offered that would be refused.
QString KeyPanel::writeOffer(const QString &button) const
{
    return m_target.refusal().isEmpty() ? button : QString();
}

void KeyPanel::showNewKey(const QByteArray &key, NewKeyPage::Make make)
{
    if (!m_newKey)
        makeNewKeyPage();
    m_newKey->suggest(key, make);
    show(m_newKey);
    m_newKey->focusKey();
}

DeleteSheet &KeyPanel::deleteSheet()
{
    if (m_delete)
        return *m_delete;
    m_delete = new DeleteSheet(m_keys, m_target, this);
    connect(m_delete, &DeleteSheet::staged, this, &KeyPanel::stage);
    connect(m_delete, &DeleteSheet::started, this, &KeyPanel::showRun);
    connect(m_delete, &DeleteSheet::cancelled, this, &KeyPanel::leaveSheet);
    connect(m_delete, &DeleteSheet::keyConfirmed, this,
            [this](const QByteArray &key, const std::optional<Entry> &entry) {
                leaveSheet();
                if (entry)
                    m_key.remove(*entry, m_delete->consent());
                else
                    m_key.removeUnread(key, m_delete->consent());
            });
    return *m_delete;
}

void KeyPanel::showDeleteKey(const QByteArray &key)
{
    deleteSheet().presentKey(key, m_key.key() == key ? m_key.current() : std::nullopt);
    show(m_delete);
    m_delete->focusFirst();
}

// --- many keys ---

void KeyPanel::showDelete(const SelectedKeys &selection, const QueryText &query)
{
    deleteSheet().present(selection, query);
    show(m_delete);
    m_delete->focusFirst();
}

void KeyPanel::showRename(const SelectedKeys &selection, BulkKind kind,
                          const std::optional<QByteArray> &pastedAs)
{
    if (!m_rename) {
        m_rename = new RenameSheet(m_keys, m_target, this);
        connect(m_rename, &RenameSheet::started, this, [this](const QByteArray &newName) {
            showRun();
            m_newName = newName;
        });
        connect(m_rename, &RenameSheet::staged, this, &KeyPanel::stage);
        connect(m_rename, &RenameSheet::cancelled, this, &KeyPanel::leaveSheet);
        connect(m_rename, &RenameSheet::setAside, this, [this](const QString &kept) {
            leaveSheet();
            showKept(kept, [this] {
                m_rename->resume();
                show(m_rename);
                m_rename->focusFirst();
            });
        });
    }
    m_oldName = kind == BulkKind::Rename && selection.isOne() ? selection.only.bytes : QByteArray();
    m_rename->present(selection, kind, pastedAs);
    show(m_rename);
    m_rename->focusFirst();
}

void KeyPanel::showWritingSheet(ChangeSetSheet *sheet)
{
    connect(sheet, &Sheet::cancelled, this, &KeyPanel::leaveSheet);
    connect(sheet, &Sheet::cancelled, sheet, &QObject::deleteLater);
    connect(sheet, &ChangeSetSheet::finished, this, &KeyPanel::leaveSheet);
    connect(sheet, &ChangeSetSheet::finished, sheet, &QObject::deleteLater);
    sheet->reportTo(this, [this](const QString &text, bool isComplete) {
        if (!m_shortfall.isEmpty() && m_kept->text() == m_shortfall) // it would seem to be about this write
            m_kept->dismiss();
        m_shortfall = isComplete ? QString() : text;
        if (!text.isEmpty())
            isComplete ? emit noted(text) : m_kept->showMessage(Severity::Warning, text);
    });
    show(sheet);
    sheet->setFocus(Qt::OtherFocusReason);
}

void KeyPanel::showTimeToLive(const std::vector<QByteArray> &keys)
{
    showWritingSheet(new TimeToLiveSheet(m_keys, m_target, keys));
}

void KeyPanel::showRestore(const RestoreRequest &request)
{
    m_page->flush();
    showWritingSheet(new RestoreSheet(m_keys, m_target, request));
}

void KeyPanel::stage(const std::function<StagedChanges()> &changes)
{
    inBackground(this, changes, [this](const StagedChanges &made) {
        if (const qint64 leftOut = m_keys.pending().add(made); leftOut > 0)
            m_kept->showMessage(Severity::Warning, PendingText::skippedKeysSentence(leftOut));
        emit noted(tr("%Ln change(s) staged. Keys created from now on are not included.", nullptr,
                      int(m_keys.stage().counts().changes)));
    });
    leaveSheet();
}

/// A tool below the sheet, such as History, stays as it is.
void KeyPanel::leaveSheet()
{
    if (!shownTool())
        return emit sheetLeft();
    show(m_stack->currentWidget());
    if (m_focusBelowSheet && m_focusBelowSheet->isVisible())
        m_focusBelowSheet->setFocus(Qt::OtherFocusReason);
    else
        focusValue();
}

void KeyPanel::showRun()
{
    if (!m_run) {
        m_run = new BulkRunView(m_keys.bulk(), m_target, this);
        m_stack->addWidget(m_run);
        connect(m_run, &BulkRunView::undoRequested, this, [this](quint64 run) {
            Workspace::lead(this, ToUndo{run, m_keys.store().api()});
        });
        connect(m_run, &BulkRunView::previewRequested, this, [this] {
            emit sheetLeft(); // the sheet must not lie over the dismissed run
            if (!m_rename)
                return;
            m_rename->presentLastStarted();
            show(m_rename);
            m_rename->focusFirst();
        });
        connect(m_run, &BulkRunView::left, this, &KeyPanel::sheetLeft);
    }
    show(m_run);
    m_run->focusFirst();
}

void KeyPanel::showPage(QWidget *page)
{
    m_page->flush();
    if (m_stack->indexOf(page) < 0)
        m_stack->addWidget(page);
    show(page);
}

void KeyPanel::showTool(const Location &location)
{
    m_page->flush();
    show(location.tool);
    const bool isKey = location.kind == Location::Kind::Key;
    if (location.tool == m_history)
        m_history->resume(
            {isKey || location.kind == Location::Kind::Folder ? location.name : QByteArray(), isKey});
    updateTabBar();
}

void KeyPanel::show(QWidget *page)
{
    if (page == m_newKey || page == m_rename)
        m_kept->dismiss();
    if (m_delete && page != m_delete)
        m_delete->abandon();
    if (m_rename && page != m_rename)
        m_rename->abandon();
    if (m_folder && page != m_folder && !qobject_cast<Sheet *>(page))
        m_folder->leave();
    if (m_history && page != m_history && !qobject_cast<Sheet *>(page))
        m_history->leave();
    m_newName.clear();
    auto *const sheet = qobject_cast<Sheet *>(page);
    if (!sheet)
        m_stack->setCurrentWidget(page);
    else if (!m_layer->sheet())
        m_focusBelowSheet = window()->focusWidget();
    m_layer->setSheet(sheet);
    updateTabBar();
    updateNote();
    emit frontChanged();
}

QWidget *KeyPanel::shownTool() const
{
    QWidget *const page = m_stack->currentWidget();
    const QList<QWidget *> others{m_empty, m_page, m_folder, m_newKey, m_run};
    return others.contains(page) || m_page->isResolving() ? nullptr : page;
}

QWidget *KeyPanel::front() const
{
    return m_layer->sheet() ? m_layer->sheet() : m_stack->currentWidget();
}

void KeyPanel::watchRun()
{
    if (const BulkRun *run = m_keys.bulk().current()) {
        connect(run, &BulkRun::progressed, this, [this] {
            if (!m_noteTime.isActive())
                m_noteTime.start();
        });
        connect(run, &BulkRun::stateChanged, this, &KeyPanel::updateNote);
    }
    updateNote();
}

void KeyPanel::updateNote()
{
    const BulkRun *run = m_keys.bulk().current();
    const bool wellDone =
        run && run->state() == BulkRun::State::Finished && run->count(BulkRun::Outcome::Done) == run->total();
    // Above the preview of another operation, an old outcome would read as a part of it.
    const bool isPreview = m_layer->sheet() != nullptr;
    if (!run || wellDone || (isPreview && !run->isActive()) || showsRun()) {
        m_note->dismiss();
        return;
    }
    const QString text = tr("%1: %2", "a bulk operation, how far it is").arg(runTitle(*run), runText(*run));
    const auto severity = run->state() == BulkRun::State::Failed ? Severity::Critical
                          : !run->isActive()                     ? Severity::Warning
                                                                 : Severity::Note;
    m_note->setClosable(!run->isActive());
    if (m_note->isVisibleTo(this) && m_note->text() == text && m_note->severity() == severity)
        return;
    m_note->showMessage(severity, text);
    connect(m_note->addButton(tr("Show"), QStringLiteral("bulkNoteShow")), &QPushButton::clicked, this,
            &KeyPanel::showRun);
}

void KeyPanel::focusValue()
{
    if (front() == m_page)
        m_page->focusValue();
    else
        front()->setFocus(Qt::OtherFocusReason);
}

void KeyPanel::makeNewKeyPage()
{
    m_newKey = new NewKeyPage(m_tab.openTabs, m_keys, m_target, m_keys.store().features(), this);
    m_stack->addWidget(m_newKey);
    connect(m_newKey, &NewKeyPage::created, this, &KeyPanel::created);
    connect(m_newKey, &NewKeyPage::openRequested, this, &KeyPanel::openRequested);
    connect(m_newKey, &NewKeyPage::cancelled, this, &KeyPanel::leaveNewKey);
    connect(m_newKey, &NewKeyPage::setAside, this, [this](const QString &kept) {
        leaveNewKey();
        showKept(kept, [this] { resumeNewKey(); });
    });
}

} // namespace etcdscope
