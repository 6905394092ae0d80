// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/historypage.h"

#include "core/analysis/datadir/memberfiles.h"
#include "core/connections/session/link.h"
#include "core/edit/writes/openkey.h"
#include "ui/keys/history/eachchangeview.h"
#include "ui/keys/history/folderchangesource.h"
#include "ui/keys/history/historyfooter.h"
#include "ui/keys/history/historysearchbar.h"
#include "ui/keys/history/keychangesource.h"
#include "ui/keys/query/queryfield.h"
#include "ui/text/storetext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/rowtable.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/commandplaces.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/locationrow.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/workspace.h"

#include <QAction>
#include <QBoxLayout>
#include <QButtonGroup>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QSet>
#include <QShortcut>
#include <QSignalBlocker>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace etcdscope {

using View = ToFolderHistory::View;

HistoryPage::HistoryPage(Link &link, OpenKey &key, const SummaryView::Sources &sources,
                         OutcomeMatching *matching, const CommandPlaces &actions, QWidget *parent)
    : QWidget(parent)
    , m_link(link)
    , m_key(key)
    , m_matching(matching)
    , m_views(new QButtonGroup(this))
    , m_title(new KeyLabel(this))
    , m_allKeys(newLinkButton(QStringLiteral("sinceAllKeys"), tr("All Keys"), this))
    , m_facts(new FactsLabel(this))
    , m_from(new BaselineChooser(BaselineChooser::End::From, sources.keys, sources.visits, sources.openTabs,
                                 this))
    , m_to(
          new BaselineChooser(BaselineChooser::End::To, sources.keys, sources.visits, sources.openTabs, this))
    , m_search(new HistorySearchBar(sources.keys, this))
    , m_message(new MessageBar(this))
    , m_changes(new EachChangeView(link, key, sources.openTabs, this))
    , m_summary(new SummaryView(sources, *m_from, *m_to, this))
    , m_compare(new QAction(this))
    , m_transaction(new QAction(tr("Show Transaction"), this))
{
    setObjectName(QStringLiteral("historyPage"));
    m_message->setObjectName(QStringLiteral("sinceMessage"));
    addListActions(actions);
    QWidget *const content =
        newPane({.facts = m_search, .content = m_changes, .empty = m_summary, .notes = {m_message}}, this);
    framePage(*this, {.header = makeHeader(actions), .facts = makeChoiceRows(), .content = content});
    orderTabsByLayout(*this);
    connectChoices();
    connectViews();
}

HistoryPage::~HistoryPage() = default;

FrameRow *HistoryPage::makeHeader(const CommandPlaces &actions)
{
    m_title->setObjectName(QStringLiteral("historyFolder"));
    m_title->setSeparator(m_link.keys().index().separator());
    m_title->linkFolders();
    m_facts->setObjectName(QStringLiteral("historyFacts"));
    QToolButton *const copy = newHeadButton(actions.actionAt(CommandPlace::CopyValue), this);
    copy->setObjectName(QStringLiteral("historyCopy"));
    copy->setToolButtonStyle(Qt::ToolButtonIconOnly);
    QToolButton *const history = newPressedHistoryButton(actions, this);
    connect(history, &QToolButton::clicked, this, &HistoryPage::left);
    m_more =
        newMoreButton(QStringLiteral("historyMore"), tr("History actions"), {m_compare, m_transaction}, this);
    FrameRow *const header = newLocationRow(actions, this);
    for (QWidget *const part : QList<QWidget *>{m_title, m_facts, m_allKeys, copy, history, m_more})
        header->parts().addWidget(part, part == m_facts ? 1 : 0);
    return header;
}

QWidget *HistoryPage::makeChoiceRows()
{
    auto *const span = new FrameRow(FrameRow::Kind::Head, this);
    for (BaselineChooser *const field : {m_from, m_to}) {
        QLabel *const label = plainLabel(field == m_from ? tr("From") : tr("to"), span);
        label->setBuddy(field);
        span->parts().addWidget(label);
        span->parts().addWidget(field);
    }
    span->parts().addStretch();
    auto *const search = new FrameRow(FrameRow::Kind::Head, this);
    search->parts().addWidget(&m_search->field(), 1);
    search->parts().addLayout(newSegments(
        *m_views, {{tr("Each Change"), "historyEachChange"}, {tr("Summary"), "historySummary"}}, this));
    auto *const rows = new QWidget(this);
    rows->setMinimumWidth(1); // the rows of a hidden page must not widen the window
    m_choiceRows = new QBoxLayout(QBoxLayout::LeftToRight, rows);
    m_choiceRows->setContentsMargins({});
    m_choiceRows->setSpacing(0);
    m_choiceRows->addWidget(span);
    m_choiceRows->addWidget(search, 1);
    span->setVisible(m_link.keys().store().features().history);
    return rows;
}

/// Puts the search below From and To if it has no room beside them.
void HistoryPage::arrangeChoiceRows()
{
    const QLineEdit &field = m_search->field();
    const QMargins margins = field.textMargins();
    constexpr int frames = 44; // of the field and its row
    int needed = m_choiceRows->itemAt(0)->sizeHint().width() + margins.left() + margins.right() + frames +
                 field.fontMetrics().horizontalAdvance(field.placeholderText());
    for (const QAbstractButton *const button : m_views->buttons())
        needed += button->isHidden() ? 0 : button->sizeHint().width();
    m_choiceRows->setDirection(needed > width() ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
}

void HistoryPage::resizeEvent(QResizeEvent *)
{
    arrangeChoiceRows();
}

void HistoryPage::addListActions(const CommandPlaces &actions)
{
    QAction *const copyValue = actions.actionAt(CommandPlace::CopyValue);
    RowTable &table = m_changes->list().table();
    m_compare->setObjectName(QStringLiteral("historyCompare"));
    m_transaction->setObjectName(QStringLiteral("historyOthers"));
    m_transaction->setToolTip(tr("Lists all keys that changed in this revision"));
    table.insertActions(table.actions().constFirst(), {copyValue, m_compare, m_transaction});
    connect(m_compare, &QAction::triggered, this, &HistoryPage::compareVersions);
    connect(m_transaction, &QAction::triggered, this, [this] {
        Workspace::lead(this, ToFolderHistory{.api = m_link.api(), .revision = selectedVersion()->revision});
    });
    // The rows of a key's History are values. Those of a folder are keys, which Copy Key takes.
    m_copy = new QShortcut(QKeySequence::Copy, &table, copyValue, &QAction::trigger, Qt::WidgetShortcut);
}

void HistoryPage::connectChoices()
{
    const auto showFolder = [this](const QByteArray &folder) {
        Workspace::lead(this, ToFolderHistory{.folder = folder, .api = m_link.api(), .keepsChoices = true});
    };
    connect(m_title, &KeyLabel::folderClicked, this, showFolder);
    connect(m_allKeys, &QPushButton::clicked, this, [showFolder] { showFolder({}); });
    connect(m_views, &QButtonGroup::idClicked, this, [this](int id) {
        // Without a visit to compare with, the Summary is that of the listed changes.
        if (View(id) == View::Summary && m_from->baseline().isEmpty() && !m_from->hasVisit() &&
            m_changes->source())
            m_from->chooseRevision(m_changes->source()->startRevision());
        showView(View(id));
    });
    for (const BaselineChooser *const field : {m_from, m_to}) {
        connect(field, &BaselineChooser::changed, this, &HistoryPage::applySpan);
        connect(field, &BaselineChooser::messageRequested, this, [this](const QString &text, bool isProblem) {
            m_message->showMessage(isProblem ? Severity::Warning : Severity::Note, text);
        });
    }
    connect(m_search, &HistorySearchBar::queryChanged, this, [this](const Query &query) {
        m_summary->setQuery(query);
        m_changes->setQuery(query);
    });
    connect(m_search, &HistorySearchBar::searchToggled, this, &HistoryPage::updateFacts);
    for (const auto signal : {&FilterField::listRequested, &FilterField::left})
        connect(&m_search->field(), signal, this, [this] { setFocus(Qt::OtherFocusReason); });
    setProperty(FilterField::takesFindProperty, true); // see KeyPanel::focusTableFilter()
}

void HistoryPage::connectViews()
{
    connect(m_summary, &SummaryView::eachChangeRequested, this, [this] {
        showView(View::EachChange);
        setFocus(Qt::OtherFocusReason);
    });
    connect(m_summary, &SummaryView::rowsChanged, this, &HistoryPage::updateFacts);
    connect(m_summary, &SummaryView::restoreRequested, this, &HistoryPage::restoreRequested);
    connect(m_summary, &SummaryView::markInTreeRequested, this, &HistoryPage::markInTreeRequested);
    connect(m_summary->table().selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &HistoryPage::selectionChanged);
    connect(m_summary->table().model(), &QAbstractItemModel::modelReset, this, &HistoryPage::selectionChanged,
            Qt::QueuedConnection);
    connect(m_changes, &EachChangeView::rowsChanged, this, &HistoryPage::updateFacts);
    connect(m_changes, &EachChangeView::allChangesRequested, this, [this] {
        m_from->chooseRevision(0);
        m_to->chooseRevision(0);
    });
    connect(&m_changes->footer(), &HistoryFooter::restoreRequested, this, &HistoryPage::restoreRequested);
    connect(&m_changes->list(), &HistoryList::selectionUpdated, this, [this] {
        updateListActions();
        if (m_isActive)
            emit selectionChanged();
    });
}

void HistoryPage::presentOpenKey()
{
    open({.scope = {.name = m_key.key(), .isKey = true}});
}

void HistoryPage::present(const ToFolderHistory &destination)
{
    Choices next = destination.keepsChoices ? choices() : Choices{.view = destination.view};
    next.scope = {.name = destination.folder};
    next.rows.clear();
    if (destination.keepsChoices)
        return open(next);
    const bool isSummary = destination.view == View::Summary;
    if (!isSummary && destination.key != destination.folder)
        next.query.pattern.text = QString::fromUtf8(destination.key);
    if (isSummary)
        next.from.visit = {.revision = destination.revision, .history = Visit::History::Same};
    else
        next.revision = destination.revision;
    const bool restores = isSummary && destination.revision > 0;
    m_summary->selectWhenListed(restores ? destination.key : QByteArray(), restores);
    open(next);
}

void HistoryPage::resume(const HistoryScope &scope)
{
    if (m_isActive && scope == m_scope)
        return;
    const auto known = std::ranges::find(m_left, scope, &Choices::scope);
    open(known == m_left.end() ? Choices{.scope = scope} : Choices(*known));
}

HistoryPage::Choices HistoryPage::choices() const
{
    return {m_scope,
            View(m_views->checkedId()),
            m_from->baseline(),
            m_to->baseline(),
            m_search->field().interpretedQuery().text(),
            m_changes->list().selectedIds()};
}

void HistoryPage::leave()
{
    constexpr qsizetype maxLeft = 20;
    if (!std::exchange(m_isActive, false))
        return;
    m_left.removeIf([this](const Choices &one) { return one.scope == m_scope; });
    m_left.prepend(choices());
    m_left.resize(std::min(m_left.size(), maxLeft));
    m_summary->stop();
    if (std::unique_ptr<ChangeSource> source = m_changes->stop();
        source && source->isCostly() && !source->isReading())
        m_saved = std::move(source);
}

void HistoryPage::open(const Choices &choices)
{
    leave();
    m_scope = choices.scope;
    m_opened = choices;
    m_title->setKey(m_scope.name);
    m_title->setVisible(!m_scope.name.isEmpty());
    m_allKeys->setVisible(!m_scope.name.isEmpty() && !m_scope.isKey);
    m_more->setVisible(m_scope.isKey);
    m_copy->setEnabled(m_scope.isKey);
    for (QAbstractButton *const button : m_views->buttons())
        button->setVisible(m_link.keys().store().features().history && !m_scope.isKey);
    arrangeChoiceRows();
    m_from->choose(choices.from);
    m_to->choose(choices.to);
    m_search->setQuery(choices.query);
    m_isActive = true;
    showView(choices.view);
}

std::unique_ptr<ChangeSource> HistoryPage::takeSource()
{
    if (m_scope.isKey)
        return std::make_unique<KeyChangeSource>(m_key, memberFilesOf(m_link.snapshot()), m_matching, *this);
    if (m_saved && m_saved->scope() == m_scope)
        return std::move(m_saved);
    return std::make_unique<FolderChangeSource>(m_link, m_scope.name);
}

bool HistoryPage::showsSummary() const
{
    return View(m_views->checkedId()) == View::Summary;
}

void HistoryPage::showView(View view)
{
    m_views->button(int(view))->setChecked(true);
    QWidget *const shown = showsSummary() ? static_cast<QWidget *>(m_summary) : m_changes;
    shown->show();
    setFirstFocus(*this, shown);
    (showsSummary() ? static_cast<QWidget *>(m_changes) : m_summary)->hide();
    const QSignalBlocker quiet(m_from);
    m_from->setDefaultsToLastVisit(showsSummary());
    const QSignalBlocker alsoQuiet(m_to);
    for (BaselineChooser *const field : {m_from, m_to}) { // a file has no single changes
        if (!showsSummary() && (!field->baseline().file.isEmpty() || !field->baseline().visit.isComparable()))
            field->chooseRevision(0);
    }
    applySpan();
}

void HistoryPage::applySpan()
{
    if (!m_isActive)
        return;
    m_message->dismiss();
    const Baseline &from = m_from->baseline();
    const Baseline &to = m_to->baseline();
    const bool hasRevisions = from.file.isEmpty() && from.visit.isComparable() && to.visit.isComparable();
    if (!showsSummary() && !hasRevisions && !m_scope.isKey)
        return showView(View::Summary); // it compares with a file, or says why it cannot
    if (showsSummary()) {
        m_summary->compare(m_scope.name);
    } else {
        m_summary->stop();
        m_changes->setSpan(hasRevisions ? from.visit.revision : 0, hasRevisions ? to.visit.revision : 0);
        if (!m_changes->source())
            m_changes->start(takeSource(), m_opened.rows, m_opened.revision);
        if (!hasRevisions)
            m_message->showMessage(Severity::Warning,
                                   tr("A key's History cannot be limited by a file, or by a visit before a "
                                      "restore. Use Summary in the History of its folder."));
        else if (!from.caveat.isEmpty())
            m_message->showMessage(Severity::Note, from.caveat);
    }
    if (!to.isEmpty() && to.visit.revision <= from.visit.revision)
        m_message->showMessage(Severity::Warning, tr("Enter a later point in To than in From."));
    updateFacts();
    emit selectionChanged();
}

void HistoryPage::updateFacts()
{
    if (!m_isActive)
        return;
    const ChangeSource *const source = showsSummary() ? nullptr : m_changes->source();
    const qint64 count = source ? m_changes->changeCount() : m_summary->table().model()->rowCount();
    ChangeSearch &search = source ? m_changes->search() : m_summary->search();
    const bool isWhole = m_from->baseline().isEmpty() && m_to->baseline().isEmpty() && !search.hasQuery();
    QList<Fact> facts = source && isWhole ? source->facts() : QList<Fact>();
    if (facts.isEmpty() && source && count > 0)
        facts += Fact{tr("%Ln change(s)", nullptr, int(count)), {}};
    if (m_scope.name.isEmpty())
        facts.prepend({tr("All keys"), {}});
    if (!m_from->baseline().isEmpty())
        facts += Fact{tr("after %1"), m_from->baselineText()};
    if (!m_to->baseline().isEmpty())
        facts += Fact{tr("up to %1"), m_to->baselineText()};
    m_facts->setFacts(facts);

    const qint64 backTo = source ? m_changes->searchedBackTo() : 0;
    const QString scope =
        backTo == 0 ? QString()
                    : tr("Searched %Ln change(s), back to %1.", nullptr, int(search.searchedCount()))
                          .arg(positionText(m_link.keys().store().features(), backTo));
    m_search->showSearch(search, scope, count > 0,
                         source ? !source->isReading() : search.searchedCount() > 0);
}

void HistoryPage::updateListActions()
{
    const HistoryList &list = m_changes->list();
    const KeyVersion *const version = selectedVersion();
    m_compare->setText(list.selectedRows().size() > 1 ? tr("Compare Selected Versions")
                                                      : tr("Compare with Current"));
    m_compare->setVisible(m_scope.isKey);
    m_compare->setEnabled(version && list.selectedRows().back() > 0);
    m_transaction->setEnabled(list.chosenRow() >= 0 && version &&
                              version->source == KeyVersion::Source::Store);
}

/// The diff between two versions is that of the changes after the older one, so these are selected.
void HistoryPage::compareVersions()
{
    HistoryList &list = m_changes->list();
    const std::vector<int> rows = list.selectedRows();
    const size_t older = list.model().placeOf(rows.back());
    const size_t newer =
        rows.size() > 1 ? list.model().placeOf(rows.front()) : m_changes->source()->changes().size();
    m_search->setQuery({}); // hidden changes would be missing from the diff
    if (rows.size() == 1)
        m_to->chooseRevision(0);
    HistoryList::RowIds between;
    for (int row = 0; row < list.model().rowCount(); ++row) {
        if (const size_t place = list.model().placeOf(row); place > older && place <= newer)
            between += list.model().idOf(row);
    }
    list.selectIds(between);
}

QByteArrayList HistoryPage::selectedKeys(qsizetype limit) const
{
    if (showsSummary())
        return m_summary->selectedKeys(limit);
    return m_scope.isKey ? QByteArrayList() : m_changes->list().selectedKeys().mid(0, limit);
}

const KeyVersion *HistoryPage::selectedVersion() const
{
    const HistoryList &list = m_changes->list();
    return showsSummary() || list.selectedRows().empty()
               ? nullptr
               : &list.model().versionAt(list.selectedRows().front());
}

std::optional<Entry> HistoryPage::loadedVersion() const
{
    const HistoryList &list = m_changes->list();
    const KeyVersion *const version = selectedVersion();
    if (!version || list.selectedKeys().size() > 1)
        return std::nullopt;
    const int row = list.selectedRows().front();
    const PastValue state =
        version->isDeletion ? list.model().valueBefore(row) : list.model().valueAfter(row);
    if (!state.bytes)
        return std::nullopt;
    return Entry{.key = version->key,
                 .value = *state.bytes,
                 .modRevision = version->revision,
                 .lease = state.lease.idIfKnown()};
}

Call<std::vector<Entry>> HistoryPage::readSelectedVersions() const
{
    if (const std::optional<Entry> loaded = loadedVersion())
        return answered<std::vector<Entry>>(std::vector{*loaded});
    KeyChanges newest;
    QSet<QByteArray> seen;
    for (KeyChange &change : m_changes->list().selectedChanges()) {
        if (!seen.contains(change.key)) {
            seen += change.key;
            newest.push_back(std::move(change));
        }
    }
    return readStates(m_link.keys().store(), std::move(newest), m_changes->source()->span().oldest)
        .transform([](const Result<KeyChanges> &changes) -> Result<std::vector<Entry>> {
            if (!changes)
                return changes.error();
            std::vector<Entry> entries;
            for (const KeyChange &change : *changes) {
                const PastValue &state =
                    change.after.isKnown() && !change.after.bytes ? change.before : change.after;
                if (!state.bytes)
                    return Error{.kind = ErrorKind::Compacted};
                entries.push_back({.key = change.key,
                                   .value = *state.bytes,
                                   .modRevision = change.revision,
                                   .lease = state.lease.idIfKnown()});
            }
            return entries;
        });
}

void HistoryPage::focusSearch()
{
    m_search->field().setFocus(Qt::ShortcutFocusReason);
    m_search->field().selectAll();
}

void HistoryPage::clearSelection()
{
    m_changes->list().table().clearSelection();
    m_summary->table().clearSelection();
}

void HistoryPage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape)
        emit left();
    else
        QWidget::keyPressEvent(event);
}

} // namespace etcdscope
