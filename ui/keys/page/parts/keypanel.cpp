// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/parts/keypanel.h"

#include "core/analysis/timeline/sessionobservers.h"
#include "core/apps/definitions/apps.h"
#include "core/connections/session/link.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "core/keys/feed/indexcache.h"
#include "core/values/preferences/preferences.h"
#include "ui/keys/bulk/bulkrunview.h"
#include "ui/keys/bulk/bulktext.h"
#include "ui/keys/editor/keypage.h"
#include "ui/keys/editor/keytabbar.h"
#include "ui/keys/history/historypage.h"
#include "ui/keys/page/parts/commandtarget.h"
#include "ui/keys/page/parts/folderpage.h"
#include "ui/keys/tables/apppanel.h"
#include "ui/keys/tables/tablepanel.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/pagestack.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/commandplaces.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/sheets/sheet.h"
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
    , m_empty(new EmptyView(this))
    , m_page(new KeyPage(tab.openTabs, key, target, actions, link, this))
    , m_forms(new KeyForms(tab.openTabs, key, target, *m_stack, *this))
    , m_note(new MessageBar(this))
{
    setObjectName(QStringLiteral("keyPanel"));
    m_empty->setObjectName(QStringLiteral("panelEmpty"));
    m_stack->addWidget(m_empty);
    m_stack->addWidget(m_page);
    m_header->parts().setContentsMargins(0, 0, 0, 0);
    m_header->parts().addWidget(m_tabBar);
    new QShortcut(Qt::Key_Escape, m_tabBar, this, &KeyPanel::left, Qt::WidgetShortcut);
    framePage(*this, {.header = m_header, .content = m_stack, .notes = {m_forms->note(), m_note}});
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
    const auto checkRecognition = [this] { m_recognizeApps->setChecked(!Apps::of(m_keys).isIgnored({})); };
    m_recognizeApps->setCheckable(true);
    checkRecognition();
    connect(&m_keys.preferences(), &Preferences::changed, this, checkRecognition);
    connect(m_recognizeApps, &QAction::triggered, this,
            [this](bool isOn) { Apps::of(m_keys).setIgnored({}, !isOn); });
    connectForms();
    showNothing();
    m_forms->offerNewKey();
    m_key.setShown(false);
}

void KeyPanel::connectForms()
{
    connect(m_forms, &KeyForms::formRequested, this, &KeyPanel::turnTo);
    connect(m_forms, &KeyForms::formLeft, this, &KeyPanel::leaveForm);
    connect(m_forms, &KeyForms::sheetOpened, this, [this] {
        updateFront();
        emit turned();
    });
    connect(m_forms, &KeyForms::sheetLeft, this, &KeyPanel::leaveSheet);
    connect(m_forms, &KeyForms::runStarted, this, &KeyPanel::showRun);
    connect(m_forms, &KeyForms::statusMessageRequested, this, &KeyPanel::noted);
}

void KeyPanel::flush()
{
    m_page->flush();
    m_forms->flush();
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

void KeyPanel::showEvent(QShowEvent *)
{
    m_key.setShown(true);
}

void KeyPanel::hideEvent(QHideEvent *)
{
    m_key.setShown(false);
}

void KeyPanel::leaveForm()
{
    if (m_key.state() == OpenKey::State::Nothing) {
        emit sheetLeft();
        return;
    }
    turnTo(m_page);
    emit left();
}

void KeyPanel::showLocation(const Location &location, const KeyTarget &folder)
{
    switch (location.kind) {
    case Location::Kind::Key:
        setPage(m_page);
        break;
    case Location::Kind::Folder:
        m_tabBar->select(KeyTab::ofFolder(location.name));
        folderPage().showFolder(folder);
        setPage(m_folder);
        break;
    case Location::Kind::Slot:
        m_tabBar->select(KeyTab::ofFolder(location.name));
        folderPage().showSlot(location.name);
        setPage(m_folder);
        break;
    case Location::Kind::Nothing:
        describeNothing();
        setPage(m_empty);
        break;
    }
    QWidget *const tool = m_tools.value(location.tool);
    if (!tool)
        return;
    m_page->flush();
    setPage(tool);
    const bool isKey = location.kind == Location::Kind::Key;
    if (tool == m_history)
        m_history->resume(
            {isKey || location.kind == Location::Kind::Folder ? location.name : QByteArray(), isKey});
    updateTabBar();
}

void KeyPanel::showKey()
{
    turnTo(m_page);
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
    m_tools.insert(Location::Tool::History, m_history);
    connect(m_history, &HistoryPage::left, this, [this] {
        if (!m_history->scope().isKey)
            return emit sheetLeft();
        showKey();
        focusValue();
    });
    connect(m_history, &HistoryPage::selectionChanged, this, &KeyPanel::tableSelectionChanged);
    connect(m_history, &HistoryPage::markInTreeRequested, this, &KeyPanel::marksRequested);
    connect(m_history, &HistoryPage::restoreRequested, this, [this](const RestoreRequest &request) {
        m_page->flush();
        m_forms->openRestore(request);
    });
    return *m_history;
}

void KeyPanel::showHistory()
{
    turnTo(&historyPage());
    m_history->presentOpenKey();
    updateTabBar();
    m_history->setFocus(Qt::OtherFocusReason);
}

void KeyPanel::showFolderHistory(const ToFolderHistory &destination)
{
    turnTo(&historyPage());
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

bool KeyPanel::clearTableSelection()
{
    const bool hadSelection = selectedTableRowCount() > 0 || historyWithVersion();
    const QSignalBlocker quiet(this);
    if (m_folder)
        m_folder->clearSelection();
    if (m_history)
        m_history->clearSelection();
    return hadSelection;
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

void KeyPanel::updateDirectory(const KeyTarget &directory)
{
    if (front() == m_folder)
        m_folder->updateFolder(directory);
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
        m_tools.insert(Location::Tool::Comparison, m_compare);
        connect(m_compare, &ComparePage::left, this, &KeyPanel::sheetLeft);
    }
    m_compare->present(sources, left, right, leftRevision);
    turnTo(m_compare);
}

void KeyPanel::showNothing()
{
    describeNothing();
    turnTo(m_empty);
}

void KeyPanel::describeNothing()
{
    m_several = 0;
    const bool isWritable = m_target.refusal().isEmpty(); // nothing is offered that would be refused
    m_empty->setContent(tr("No key selected"), tr("Select a key, or press Ctrl+L to enter one."),
                        isWritable ? tr("New Key…") : QString());
}

void KeyPanel::showSeveral(qint64 rows)
{
    const QWidget *shown = front();
    if (shown != m_empty && shown != m_page && shown != m_folder)
        return;
    m_several = rows;
    m_empty->setContent(tr("%1 rows selected").arg(formatNumber(rows)),
                        tr("You can copy, rename or delete them together."), {});
    turnTo(m_empty);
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

/// A tool below the sheet, such as History, stays as it is.
void KeyPanel::leaveSheet()
{
    if (shownTool() == Location::Tool::None)
        return emit sheetLeft();
    turnTo(m_stack->currentWidget());
    if (!m_forms->restoreFocus())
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
            m_forms->reopenRename();
        });
        connect(m_run, &BulkRunView::left, this, &KeyPanel::sheetLeft);
    }
    turnTo(m_run);
    m_run->focusFirst();
}

void KeyPanel::showPage(QWidget *page, Location::Tool tool)
{
    m_page->flush();
    if (m_stack->indexOf(page) < 0)
        m_stack->addWidget(page);
    if (tool != Location::Tool::None)
        m_tools.insert(tool, page);
    turnTo(page);
}

void KeyPanel::turnTo(QWidget *page)
{
    setPage(page);
    emit turned();
}

void KeyPanel::setPage(QWidget *page)
{
    if (m_folder && page != m_folder)
        m_folder->leave();
    if (m_history && page != m_history)
        m_history->leave();
    m_stack->setCurrentWidget(page);
    m_forms->closeSheet();
    updateFront();
}

void KeyPanel::updateFront()
{
    updateTabBar();
    updateNote();
    emit frontChanged();
}

Location::Tool KeyPanel::shownTool() const
{
    return m_page->isResolving() ? Location::Tool::None
                                 : m_tools.key(m_stack->currentWidget(), Location::Tool::None);
}

QWidget *KeyPanel::front() const
{
    return m_forms->sheet() ? m_forms->sheet() : m_stack->currentWidget();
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
    const bool isPreview = m_forms->sheet() != nullptr;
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

} // namespace etcdscope
