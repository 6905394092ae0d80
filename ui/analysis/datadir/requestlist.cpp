// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/datadir/requestlist.h"

#include "core/analysis/datadir/memberfiles.h"
#include "core/base/async/onworker.h"
#include "core/base/async/ownturn.h"
#include "core/values/preferences/preferences.h"
#include "ui/analysis/datadir/longwork.h"
#include "ui/analysis/datadir/requestmodel.h"
#include "ui/analysis/datadir/requesttable.h"
#include "ui/keys/query/queryfield.h"
#include "ui/keys/query/queryline.h"
#include "ui/text/format.h"
#include "ui/text/query/querysentences.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/editor/valueclipboard.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/lists/headersort.h"
#include "ui/widgets/lists/listhabits.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/readingline.h"

#include <QAction>
#include <QComboBox>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QMenu>
#include <QProgressBar>
#include <QPushButton>

#include <algorithm>
#include <utility>
#include <vector>

namespace etcdscope {

RequestList::RequestList(std::shared_ptr<const MemberFiles> files, Preferences &preferences,
                         ActionRegistry &registry, QWidget *parent)
    : QWidget(parent)
    , m_files(std::move(files))
    , m_preferences(preferences)
    , m_model(new RequestModel(m_files, this))
    , m_remark(new CutLabel(this))
    , m_field(new QueryField(this))
    , m_group(new QComboBox(this))
    , m_line(new QueryLine(this))
    , m_bar(new QProgressBar(this))
    , m_stop(newLinkButton(QStringLiteral("requestSearchStop"), tr("Stop"), this))
    , m_table(new RequestTable(*m_model, this))
    , m_nothing(new EmptyView(this))
    , m_showKeys(registry.add(m_table, {.id = "requests.keysAtRevision",
                                        .text = tr("Keys at This &Revision"),
                                        .group = tr("Requests"),
                                        .effect = ActionRegistry::Effect::Reads}))
{
    QAction *const copy = registry.add(m_table, {.id = "requests.copy",
                                                 .text = tr("&Copy"),
                                                 .group = tr("Requests"),
                                                 .shortcuts = {QKeySequence::Copy}});
    connect(copy, &QAction::triggered, this, &RequestList::copy);
    connect(m_showKeys, &QAction::triggered, this, [this] {
        emit m_table->revisionRequested(m_model->linkedRevision(m_table->currentIndex().row()));
    });
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex &current) { applyCurrentPosition(current.row()); });
    buildLayout();
    connectFilter();
    applyCurrentPosition(-1);
    search({});
    detectUserNames();
}

void RequestList::buildLayout()
{
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    QLabel *const title = plainLabel(tr("WAL requests"), head);
    makeBold(title);
    m_remark->setObjectName(QStringLiteral("requestRemark"));
    m_remark->setForegroundRole(QPalette::PlaceholderText);
    m_remark->setText(tr("in order; no timestamps"));
    m_field->setObjectName(QStringLiteral("requestFilter"));
    m_field->setPlaceholderText(tr("Find a key or user"));
    m_field->setAccessibleName(m_field->placeholderText());
    m_field->showFindShortcut();
    m_reading = m_field->makeInterpretationLine(this);
    m_group->setObjectName(QStringLiteral("requestGroup"));
    m_group->setAccessibleName(tr("Request type"));
    for (const RequestGroup group : {RequestGroup::All, RequestGroup::Deletes, RequestGroup::Writes,
                                     RequestGroup::Leases, RequestGroup::Members, RequestGroup::Access})
        m_group->addItem(requestGroupText(group), int(group));
    head->parts().setSpacing(8);
    head->parts().addWidget(title);
    head->parts().addWidget(m_remark, 1);
    head->parts().addWidget(m_field, 1);
    head->parts().addWidget(m_group);

    m_line->setObjectName(QStringLiteral("requestQueryLine"));
    m_line->setContentsMargins(16, 4, 12, 4);
    m_bar->setObjectName(QStringLiteral("requestSearchProgress"));
    m_bar->setAccessibleName(tr("Search progress"));
    m_bar->setTextVisible(false);
    m_bar->setFixedSize(120, 6);
    m_bar->hide();
    m_stop->hide();
    auto *const line = new QWidget(this);
    auto *const lineRow = new QHBoxLayout(line);
    lineRow->setContentsMargins(0, 0, 12, 0);
    lineRow->setSpacing(8);
    lineRow->addWidget(m_line, 1);
    lineRow->addWidget(m_bar);
    lineRow->addWidget(m_stop);

    m_table->addAction(ColumnPolicy::of(*m_table)->menu().menuAction());
    explainFixedOrder(*m_table->horizontalHeader(),
                      tr("Requests are always in the order of the WAL. Use the filter to find some."));
    const bool isEmpty = m_files->log->size() == 0 && m_files->log->facts().faults.empty();
    m_nothing->setObjectName(QStringLiteral("requestsNothing"));
    m_nothing->setContent(tr("No requests"), tr("These files contain no WAL entries."));
    m_nothing->setVisible(isEmpty);
    m_table->setVisible(!isEmpty);

    framePage(*this, {.header = head,
                      .facts = stacked({m_reading, line}, nullptr, this),
                      .content = m_table,
                      .empty = m_nothing});
    orderTabsByLayout(*this);
}

void RequestList::connectFilter()
{
    const auto searchNow = [this] { search(typedFilter()); };
    m_typing.setSingleShot(true);
    m_typing.setInterval(120);
    m_clock.setInterval(200);
    connect(&m_typing, &QTimer::timeout, this, searchNow);
    connect(&m_clock, &QTimer::timeout, this, &RequestList::showProgress);
    connect(m_field, &QueryField::queryChanged, &m_typing, qOverload<>(&QTimer::start));
    connect(m_field, &QLineEdit::returnPressed, this, [this, searchNow] {
        if (m_isStopped || m_typing.isActive())
            searchNow();
    });
    connect(m_group, &QComboBox::currentIndexChanged, this, searchNow);
    connect(m_reading, &ReadingLine::effectiveFilterChanged, this, searchNow, Qt::QueuedConnection);
    connect(m_stop, &QPushButton::clicked, this, &RequestList::stopSearch);
    connect(m_line, &QueryLine::queryProposed, this, [this](const QueryText &text) {
        m_field->setFocus(Qt::OtherFocusReason);
        m_field->setQuery(text);
    });
    for (const auto signal : {&FilterField::listRequested, &FilterField::left})
        connect(m_field, signal, this, &RequestList::focusTable);
    connect(&m_preferences, &Preferences::changed, this,
            [this, searchNow, used = m_preferences.rules().encryptionKeys()]() mutable {
                const auto &chosen = m_preferences.rules().encryptionKeys();
                if (std::exchange(used, chosen) != chosen && m_field->query().needsValues())
                    searchNow();
            });
}

/// Shows the User column if any request in the WAL has a user name. The database's auth status is not enough,
/// because authentication may have been on for only a part of the WAL.
void RequestList::detectUserNames()
{
    m_lookingForUsers = onWorker(
        this,
        [log = m_files->log](const StopToken &stop) {
            const LongWork reading;
            RaftLog::Reader reader(*log);
            // Read blocks of rows from the end, because the newest requests are on screen.
            constexpr qsizetype step = 4'096;
            for (qsizetype end = log->size(); end > 0 && !stop.isStopped(); end -= step) {
                for (qsizetype row = std::max<qsizetype>(end - step, 0); row < end; ++row) {
                    const std::optional<QByteArrayView> data = reader.dataOf(row);
                    if (data && !decodeRequest(*data, log->at(row).isConfChange).user.isEmpty())
                        return true;
                }
            }
            return false;
        },
        [this](bool hasUsers) {
            m_table->setShowsUsers(hasUsers);
            if (hasUsers || m_files->log->size() == 0)
                return;
            m_remark->setText(tr("no timestamps, and no users without authentication"));
            m_remark->setToolTip(tr("The WAL has no timestamps. It records user names only while "
                                    "authentication is enabled, and no request here has one."));
            m_field->setPlaceholderText(tr("Find a key"));
            m_field->setAccessibleName(m_field->placeholderText());
            static_cast<QBoxLayout *>(m_remark->parentWidget()->layout())->setStretchFactor(m_remark, 2);
        });
}

RequestFilter RequestList::typedFilter() const
{
    return {.query = m_field->interpretedQuery(),
            .group = RequestGroup(m_group->currentData().toInt()),
            .rules = m_preferences.rules().withAppProblems({})};
}

void RequestList::search(const RequestFilter &filter)
{
    struct Searched
    {
        std::shared_ptr<const RequestRows> rows = {};
        FilteredRequests found = {}; // its row list is empty, because that was moved into `rows` above
        qint64 matches = 0;
    };
    m_typing.stop();
    m_isStopped = false;
    m_progress = std::make_shared<RequestFilterProgress>();
    // An invalid query shows all requests. An empty list would suggest that the search ran and found nothing.
    const bool isMistaken = filter.query.kind() == Query::Kind::Mistaken;
    const bool takesAll = filter.takesAll() || isMistaken;
    m_line->setFacts({.query = filter.query,
                      .isComplete = takesAll,
                      .scope = isMistaken ? tr("The list shows all requests.") : QString(),
                      .asText = isMistaken && filter.query.couldBeText() ? tr("Search as text") : QString()});
    takesAll ? m_clock.stop() : m_clock.start();
    const auto find = [files = m_files, filter, takesAll,
                       progress = m_progress](const StopToken &stop) -> Searched {
        if (takesAll)
            return {.rows = std::make_shared<RequestRows>(*files, std::nullopt)};
        const LongWork reading;
        std::optional<FilteredRequests> found = filterRequests(*files->log, filter, progress, stop);
        if (!found)
            return {};
        const auto matches = qint64(found->rows.size());
        auto rows = std::make_shared<RequestRows>(*files, std::exchange(found->rows, {}));
        return {std::move(rows), std::move(*found), matches};
    };
    const auto show = [this, filter, takesAll](const Searched &searched) {
        m_clock.stop();
        m_bar->hide();
        m_stop->hide();
        if (!searched.rows)
            return;
        emit aboutToShowFilteredRows(takesAll ? RequestFilter() : filter);
        m_model->setFilter(takesAll ? RequestFilter() : filter);
        showRows(searched.rows);
        if (!takesAll)
            showFound(filter, searched.found, searched.matches);
    };
    m_searching = onWorker(this, find, [this, show](const Searched &searched) {
        // Show the result in its own event loop turn: resetting a table of a million rows takes 15 ms.
        const Promise<void> turn;
        m_searching = turn.call().then(this, [show, searched](const Result<void> &) { show(searched); });
        inOwnTurn(this, [turn] { turn.finish({}); });
    });
}

void RequestList::showProgress()
{
    m_bar->setMaximum(int(m_files->log->size()));
    m_bar->setValue(int(m_progress->rows));
    m_bar->show();
    m_stop->show();
    m_line->setFacts({.query = m_field->interpretedQuery(),
                      .isComplete = false,
                      .scope = tr("Searching: %1 found in %2 of %3 requests so far.")
                                   .arg(formatNumber(m_progress->matches), formatNumber(m_progress->rows),
                                        formatNumber(m_files->log->size()))});
}

void RequestList::stopSearch()
{
    if (m_stop->hasFocus())
        focusFilter();
    search({});
    m_isStopped = true;
    m_line->setFacts(
        {.query = m_field->interpretedQuery(),
         .isComplete = false,
         .warning = tr("The search was stopped, so the list shows all requests. Press Enter in the "
                       "field to search again.")});
}

void RequestList::showFound(const RequestFilter &filter, const FilteredRequests &found, qint64 matches)
{
    const Query &query = filter.query;
    // Warn only about unreadable requests. m_line adds its own warnings for found.tally.
    QStringList warnings{skippedRequestsText({.unreadable = found.unreadable})};
    if (!m_files->log->facts().faults.empty())
        warnings += tr("Damaged or missing entries were not searched.");
    if (matches == 0)
        warnings += unfoundLeasesText(*m_files->log, filter);
    m_line->setFacts({.query = query,
                      .tally = found.tally,
                      .count = tr("%Ln request(s)", nullptr, int(matches)),
                      .scope = tr("Searched the entries %1 to %2.")
                                   .arg(formatNumber(m_files->log->facts().firstIndex),
                                        formatNumber(m_files->log->facts().lastIndex)),
                      .asText = query.couldBeText() ? tr("Search as text") : QString(),
                      .warning = warnings.join(u' ').trimmed(),
                      .meaning = requestQueryMeaning(query)});
    if (found.tally.seen.sampledValueCount() > 0)
        m_field->setCatalog(found.tally.seen);
    if (query.text() ==
        m_field->interpretedQuery().text()) // skip this if the user has edited the query since
        m_reading->reportMatches(matches > 0);
}

void RequestList::showRows(const std::shared_ptr<const RequestRows> &rows)
{
    const std::optional<int> position = m_chosenRow ? rows->positionOf(*m_chosenRow) : std::nullopt;
    m_model->setRows(rows);
    if (rows->size() > 0)
        m_table->showPosition(position.value_or(rows->size() - 1));
    else
        applyCurrentPosition(-1);
}

void RequestList::applyCurrentPosition(int position)
{
    m_chosenRow = rows().rowAt(position);
    ActionRegistry::setUnavailableIf(m_showKeys, {{m_model->linkedRevision(position) == 0,
                                                   tr("This tab has no revision of this request.")}});
    emit currentPositionChanged(position);
}

void RequestList::setOutcomes(std::shared_ptr<const RequestOutcomes> outcomes)
{
    m_model->setOutcomes(std::move(outcomes));
    if (m_model->linkedRevision(m_table->currentIndex().row()) > 0)
        ActionRegistry::setUnavailable(m_showKeys, {});
}

void RequestList::showRow(qsizetype row)
{
    if (const std::optional<int> position = rows().positionOf(row); position && !m_searching.isActive())
        return m_table->showPosition(*position);
    m_field->clear();
    m_group->setCurrentIndex(0);
    m_chosenRow = row;
    search({});
}

void RequestList::copy()
{
    std::vector<int> positions = selectedRowsOf(*m_table);
    const bool isCut = positions.size() > RequestModel::maxCopied;
    if (isCut)
        positions.resize(RequestModel::maxCopied);
    if (positions.empty())
        return;
    m_copying = m_model->textOf(std::move(positions)).then(this, [this, isCut](const Result<QString> &text) {
        copyShownText(*text);
        if (isCut)
            emit messageRequested(tr("Only the first %1 rows were copied. “etcdscope wal” prints all.")
                                      .arg(formatNumber(RequestModel::maxCopied)));
    });
}

const RequestRows &RequestList::rows() const
{
    return m_model->rows();
}

void RequestList::focusFilter()
{
    m_field->setFocus(Qt::ShortcutFocusReason);
    m_field->selectAll();
}

void RequestList::focusTable()
{
    m_table->isHidden() ? m_field->setFocus(Qt::OtherFocusReason) : m_table->setFocus(Qt::OtherFocusReason);
}

void RequestList::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && m_clock.isActive())
        stopSearch();
    else
        QWidget::keyPressEvent(event);
}

} // namespace etcdscope
