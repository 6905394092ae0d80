// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/datadir/requestpane.h"

#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/requestoutcomes.h"
#include "core/base/async/onworker.h"
#include "core/values/preferences/preferences.h"
#include "ui/analysis/datadir/longwork.h"
#include "ui/analysis/datadir/touchedkeys.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/text/datadir/requesttext.h"
#include "ui/text/format.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/layout/pagestack.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/lists/headersort.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/lists/rowtable.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/backbutton.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/workspace.h"

#include <QAction>
#include <QButtonGroup>
#include <QByteArrayList>
#include <QHeaderView>
#include <QScrollArea>
#include <QToolButton>

#include <algorithm>
#include <numeric>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

/// The index of the first key that matches `filter`, or else of the first key. Keys that the request may have
/// changed are preferred.
int indexOfKeyToSelect(const RowKeys &found, const RequestFilter &filter, const StopToken &stop)
{
    std::vector<size_t> places(found.keys.size());
    std::iota(places.begin(), places.end(), size_t(0));
    std::stable_partition(places.begin(), places.end(),
                          [&found](size_t place) { return found.keys[place].touch.mayHaveTakenEffect(); });
    QByteArrayList names;
    for (const size_t place : places)
        names += found.keys[place].touch.key;
    return places.empty() ? 0 : int(places[size_t(firstMatchingName(names, filter, stop).value_or(0))]);
}

} // namespace

RequestPane::RequestPane(OpenTabs &openTabs, std::shared_ptr<const MemberFiles> files,
                         Preferences &preferences, ActionRegistry &registry, QWidget *parent)
    : QWidget(parent)
    , m_files(std::move(files))
    , m_preferences(preferences)
    , m_keys(new TouchedKeys(m_files, this))
    , m_back(newBackButton("requestBack", {}, this))
    , m_title(new CutLabel(this))
    , m_heading(new KeyLabel(this))
    , m_facts(new FactsLabel(this))
    , m_doubt(new NoteLine(Glyph::Information, QStringLiteral("requestDoubt"), this))
    , m_conditions(makeSentences(QStringLiteral("requestConditions"), this))
    , m_lack(new NoteLine(Glyph::Warning, QStringLiteral("requestLack"), this))
    , m_table(new RowTable(*m_keys, {0, 13, 17}, this))
    , m_tools(new FrameRow(FrameRow::Kind::Head, this))
    , m_side(new QButtonGroup(this))
    , m_banner(new StatusPanel(QStringLiteral("requestBanner"), StatusPanel::Form::Banner, this))
    , m_stack(new PageStack(this))
    , m_nothing(new EmptyView(this))
    , m_editor(new ValueEditor(QStringLiteral("requestValue"), this))
    , m_bar(new RecoveredKeysBar(openTabs, QStringLiteral("request"), m_files->clusterId, this))
{
    setObjectName(QStringLiteral("requestPane"));
    m_editor->maskSecrets();
    makeActions(registry);
    buildLayout();
    connectParts();
    showPosition({}, -1);
}

void RequestPane::makeActions(ActionRegistry &registry)
{
    m_history = registry.add(this, {.id = "requests.keyHistory",
                                    .text = tr("Key &History"),
                                    .group = tr("Requests"),
                                    .effect = ActionRegistry::Effect::Reads});
    m_history->setIcon(glyphIcon(Glyph::History));
    m_tickAll = registry.add(
        m_table, {.id = "requests.tickAll", .text = tr("Select &All Keys"), .group = tr("Requests")});
    m_tickNone = registry.add(
        m_table, {.id = "requests.tickNone", .text = tr("Select &None"), .group = tr("Requests")});
    connect(m_history, &QAction::triggered, this, [this] {
        Workspace::lead(this, ToKey{.key = m_key.value_or(QByteArray()), .show = ToKey::Show::History});
    });
    connect(m_tickAll, &QAction::triggered, this, [this] { m_keys->tickAll(true); });
    connect(m_tickNone, &QAction::triggered, this, [this] { m_keys->tickAll(false); });
}

void RequestPane::buildLayout()
{
    m_back->hide();
    m_title->setObjectName(QStringLiteral("requestTitle"));
    m_title->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    m_title->setMinimumWidth(40);
    makeBold(m_title);
    m_heading->setObjectName(QStringLiteral("requestKey"));
    m_heading->setSeparator('/');
    QToolButton *const history = newHeadButton(m_history, this);
    history->setToolButtonStyle(Qt::ToolButtonIconOnly);
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    head->parts().addWidget(m_back);
    head->parts().addWidget(m_title);
    head->parts().addWidget(m_heading, 1);
    head->parts().addStretch(0);
    head->parts().addWidget(history);
    head->parts().addWidget(newMoreButton(QStringLiteral("requestMore"), tr("Selection actions"),
                                          {m_history, m_tickAll, m_tickNone}, this));
    m_facts->setObjectName(QStringLiteral("requestFacts"));
    auto *const second = new FrameRow(FrameRow::Kind::Second, this);
    second->parts().addWidget(m_facts, 1);

    for (QWidget *note : std::initializer_list<QWidget *>{m_doubt, m_conditions, m_lack})
        note->setContentsMargins(16, 4, 12, 4);
    m_table->setObjectName(QStringLiteral("requestKeys"));
    m_table->setAccessibleName(tr("Affected keys"));
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setItemDelegate(new NameDelegate(0, m_table));
    explainFixedOrder(*m_table->horizontalHeader(), tr("These keys are always sorted by name."));
    m_table->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_tools->parts().addLayout(newSegments(
        *m_side, {{tr("Written Value"), "requestWritten"}, {tr("Previous Value"), "requestFormer"}},
        m_tools));
    m_tools->parts().addStretch(1);
    m_editor->setEditable(false);
    m_nothing->setObjectName(QStringLiteral("requestNothing"));
    m_stack->addWidget(m_nothing);
    m_stack->addWidget(m_editor);
    m_stack->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);

    QWidget *const value = newPane({.header = m_tools, .facts = m_banner, .content = m_stack}, this);
    QWidget *const body = stacked({m_doubt, m_conditions, m_lack, m_table, value}, value, this);
    m_stack->setMinimumHeight(6 * fontMetrics().height());

    framePage(*this, {.header = head, .facts = second, .content = inScrollArea(body, this), .footer = m_bar});
    orderTabsByLayout(*this);
}

void RequestPane::connectParts()
{
    connect(m_back, &QToolButton::clicked, this, &RequestPane::backRequested);
    connect(m_nothing, &EmptyView::activated, this, &RequestPane::recoveryAdviceRequested);
    connect(m_facts, &FactsLabel::linkClicked, this, &RequestPane::revisionRequested);
    connect(m_banner, &StatusPanel::linkClicked, this, [this] {
        const int key = m_table->currentIndex().row();
        if (const auto row = key < 0 ? std::nullopt : m_keys->keys()[size_t(key)].former.row)
            emit rowRequested(*row);
    });
    connect(m_side, &QButtonGroup::idClicked, this, [this](int side) {
        m_keys->setShowsPreviousValues(side == 1);
        showCurrentKey();
    });
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &RequestPane::showCurrentKey);
    connect(m_keys, &QAbstractItemModel::dataChanged, this,
            [this] { m_bar->setKeys(m_keys->recoveredKeys(!m_table->isHidden())); });
    connect(m_editor, &ValueEditor::saveToFileRequested, m_bar, &RecoveredKeysBar::startSaving);
    connect(&m_preferences, &Preferences::changed, this, [this] {
        if (!m_key || !m_value)
            return;
        // Update only the encryption keys, and keep the format that the user has chosen in this editor.
        m_editor->setEncoding(
            m_editor->chosenEncoding().withKeysOf(m_preferences.rules().ruleOf(*m_key).encoding));
    });
}

void RequestPane::setOutcomes(std::shared_ptr<const RequestOutcomes> outcomes)
{
    m_outcomes = std::move(outcomes);
    if (m_row)
        readRequest();
}

void RequestPane::setFilter(const RequestFilter &filter)
{
    m_filter = filter;
    // The same request may stay selected under the new filter. Reload it, to select its matching key.
    if (m_row && filter.query.kind() != Query::Kind::Empty &&
        (m_keys->rowCount() > 1 || m_readingKeys.isActive())) {
        clear();
        readRequest();
    }
}

void RequestPane::setBackButtonVisible(bool isAlone)
{
    m_back->setVisible(isAlone);
}

void RequestPane::focusFirst()
{
    if (!m_table->isHidden())
        m_table->setFocus(Qt::OtherFocusReason);
    else if (m_editor->isVisible())
        m_editor->focusViewer();
    else if (m_back->isVisible())
        m_back->setFocus(Qt::OtherFocusReason);
    else
        m_nothing->focusButton();
}

/// Cancels all reading and removes the keys, so that those of the previous request cannot be saved or staged.
void RequestPane::clear()
{
    m_readingRequest.cancel();
    m_readingKeys.cancel();
    m_keys->setKeys(0, {});
    m_bar->setKeys({});
    for (QAction *action : {m_tickAll, m_tickNone})
        ActionRegistry::setUnavailable(action, tr("There is no list of keys."));
}

void RequestPane::showPosition(const RequestRows &rows, int position)
{
    const std::optional<qsizetype> row = rows.rowAt(position);
    if (row && row == m_row)
        return;
    m_row = row;
    clear();
    if (m_row)
        return readRequest();
    for (QWidget *part : std::initializer_list<QWidget *>{m_heading, m_doubt, m_conditions, m_lack, m_table,
                                                          m_tools, m_banner, m_bar})
        part->hide();
    m_facts->setSentence({});
    setKey({});
    const RequestRows::Mark *const mark = rows.headingOrFaultAt(position);
    const ListCell cell = mark ? RequestPaneText::markCell(*m_files, *mark) : ListCell();
    m_title->setText(cell.text);
    if (!mark)
        showMessage(tr("No request selected"));
    else if (mark->head)
        showMessage({}, RequestPaneText::markDetails(*m_files, *mark));
    else
        showMessage(cell.second, RequestPaneText::markDetails(*m_files, *mark), tr("How to Fix"));
}

void RequestPane::showMessage(const QString &title, const QString &explanation, const QString &button)
{
    m_value.reset();
    m_nothing->setContent(title, explanation, button);
    m_stack->setCurrentWidget(m_nothing);
}

void RequestPane::readRequest()
{
    m_readingRequest = onWorker(
        this,
        [log = m_files->log, row = *m_row]() -> std::optional<LoggedRequest> {
            const std::optional<QByteArray> data = log->dataOf(row);
            return data ? std::optional(decodeRequest(*data, log->at(row).isConfChange)) : std::nullopt;
        },
        [this](const std::optional<LoggedRequest> &request) {
            showRequest(request.value_or(LoggedRequest()));
            if (!request)
                showMessage(tr("Entry no longer readable"), tr("Its file has changed since it was opened."));
        });
}

void RequestPane::showRequest(const LoggedRequest &request)
{
    using Kind = LoggedRequest::Kind;
    const RequestOutcome outcome = m_outcomes ? m_outcomes->at(*m_row) : RequestOutcome();
    const RequestStatus status = m_files->statusOf(m_files->log->at(*m_row));
    const bool namesKey = request.kind == Kind::Put || request.kind == Kind::Delete;
    const bool listsKeys = !namesKey || !request.step.rangeEnd.isEmpty();
    const bool hasKeys = RequestPaneText::mayChangeKeys(request.kind) && request.kind != Kind::Unknown;
    m_title->setText(RequestPaneText::title(request, status, outcome));
    m_heading->setKey(request.step.key);
    m_heading->setVisible(namesKey);
    QList<Fact> facts = RequestPaneText::facts(*m_files, *m_row, outcome);
    if (namesKey && listsKeys)
        facts += Fact{requestSubjectText(request).note, {}};
    m_facts->setFacts(facts);
    m_doubt->setText(m_outcomes ? RequestPaneText::outcomeCaveat(request, status, outcome) : QString());
    m_conditions->setText(RequestPaneText::conditions(request, outcome));
    m_conditions->setVisible(request.kind == Kind::Txn);
    m_lack->hide();
    m_table->hide();
    m_tools->setVisible(request.kind == Kind::Put);
    m_banner->setVisible(hasKeys);
    m_bar->setVisible(hasKeys);
    setKey(listsKeys ? std::nullopt : std::optional(request.step.key));
    if (!hasKeys) {
        const QString subject = requestSubjectText(request).joined();
        return showMessage({}, subject.isEmpty() ? tr("No details") : subject);
    }

    m_banner->setContent({.glyph = Glyph::Hourglass, .title = tr("Reading WAL and database…")});
    if (request.kind == Kind::Put && !request.step.keepsValue && m_side->checkedId() == 0)
        // Show the put's value at once. Looking up the previous values may take seconds.
        showValue(request.step.key, request.step.value);
    else
        showMessage({});
    if (!m_outcomes)
        return;
    m_readingKeys = onWorker(
        this,
        [files = m_files, outcomes = m_outcomes, row = *m_row, filter = m_filter](const StopToken &stop) {
            const LongWork reading;
            RowKeys found = keysOfRow(*files, *outcomes, row, stop).value_or(RowKeys());
            const int current = indexOfKeyToSelect(found, filter, stop);
            return std::pair(std::move(found), current);
        },
        [this, listsKeys](std::pair<RowKeys, int> found) {
            showKeys(std::move(found.first), found.second, listsKeys);
        });
}

void RequestPane::showKeys(RowKeys found, int current, bool listsKeys)
{
    constexpr int maxVisibleRows = 6;
    QStringList lacks;
    if (found.isCut)
        lacks += tr("Only the first %1 keys are listed.").arg(formatNumber(qint64(RowKeys::maxKeys)));
    if (found.mayLackKeys)
        lacks += tr("It may have deleted more keys that are no longer in the WAL or the database.");
    if (const auto unread = std::ranges::count_if(found.keys, [this](const RowKeys::Key &key) {
            return key.touch.isDelete && FoundValue::of(*m_files, *m_row, key, true).isUnread;
        }))
        lacks +=
            tr("%Ln value(s) not loaded and left unchecked, to save memory. Select a key to load its value.",
               nullptr, int(unread));
    m_lack->setText(lacks.join(u' '));

    const auto isPut = [](const RowKeys::Key &key) { return !key.touch.isDelete; };
    m_tools->setVisible(std::ranges::any_of(found.keys, isPut));
    m_keys->setKeys(*m_row, std::move(found.keys));
    const int count = m_keys->rowCount();
    const bool showsTable = count > 1 || (listsKeys && count > 0);
    m_table->setFixedHeight(m_table->horizontalHeader()->sizeHint().height() +
                            std::min(count, maxVisibleRows) *
                                m_table->verticalHeader()->defaultSectionSize());
    m_table->setVisible(showsTable);
    for (QAction *action : {m_tickAll, m_tickNone})
        ActionRegistry::setUnavailableIf(action, {{!showsTable, tr("There is no list of keys.")}});
    m_bar->setKeys(m_keys->recoveredKeys(showsTable));
    if (count > 0)
        return m_table->setCurrentIndex(m_keys->index(current, 0));
    m_banner->hide();
    showMessage(tr("No keys"), tr("These files contain no key that this request writes or deletes."));
}

void RequestPane::showCurrentKey()
{
    const int current = m_table->currentIndex().row();
    if (current < 0)
        return;
    const RowKeys::Key &key = m_keys->keys()[size_t(current)];
    const FoundValue found = m_keys->valueAt(current);
    setKey(key.touch.key);
    StatusPanel::Content banner = RequestPaneText::valueCertaintyBanner(key, found);
    const bool isOfBranch =
        key.touch.fate == KeyTouch::Fate::BranchUnknown || key.touch.fate == KeyTouch::Fate::OtherBranch;
    if (!found.isFormer && !key.touch.keepsValue && !isOfBranch && !m_doubt->isHidden())
        banner.note.clear(); // the m_doubt line above already says why the write is uncertain
    m_banner->setContent(banner);
    if (found.value)
        return showValue(key.touch.key, *found.value);
    showMessage(found.isUnread ? tr("Reading WAL and database…") : tr("No value"));
    if (found.isUnread)
        readPreviousValue(current);
}

void RequestPane::readPreviousValue(int key)
{
    m_readingKeys = onWorker(
        this,
        [files = m_files, outcomes = m_outcomes, row = *m_row,
         only = m_keys->keys()[size_t(key)].touch.key](const StopToken &stop) {
            const LongWork reading;
            return keysOfRow(*files, *outcomes, row, stop, only);
        },
        [this, key](const std::optional<RowKeys> &found) {
            const bool isRead = found && !found->keys.empty() && found->keys.front().former.value;
            if (isRead)
                m_keys->setPreviousValue(key, found->keys.front().former);
            if (m_table->currentIndex().row() == key)
                isRead ? showCurrentKey() : showMessage(tr("The value cannot be read"));
        });
}

void RequestPane::setKey(const std::optional<QByteArray> &key)
{
    if (std::exchange(m_key, key) != key)
        m_value.reset();
    ActionRegistry::setUnavailableIf(m_history, {{!key, tr("Select a request with a key first.")}});
}

void RequestPane::showValue(const QByteArray &key, const QByteArray &value)
{
    if (std::exchange(m_value, value) == value)
        return;
    const Encoding encoding = m_preferences.rules().ruleOf(key).encoding;
    m_editor->openValue(value, {}, encoding);
    m_stack->setCurrentWidget(m_editor);
}

} // namespace etcdscope
