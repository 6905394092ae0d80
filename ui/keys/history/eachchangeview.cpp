// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/eachchangeview.h"

#include "core/connections/session/link.h"
#include "ui/keys/history/historyfooter.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/lists/rowtable.h"
#include "ui/widgets/noteline.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/workspace.h"

#include <utility>

namespace etcdscope {

EachChangeView::EachChangeView(Link &link, OpenKey &key, OpenTabs &openTabs, QWidget *parent)
    : QWidget(parent)
    , m_features(link.keys().store().features())
    , m_search(new ChangeSearch(
          link.keys(), [this](size_t i) { return m_source->changeAt(m_places[i]); }, this))
    , m_list(new HistoryList(link.keys(), this))
    , m_footer(new HistoryFooter(link, key, openTabs, *m_list, this))
    , m_empty(new EmptyView(this))
    , m_emptyNote(new NoteLine(Glyph::Information, QStringLiteral("historyNote"), this))
{
    m_empty->setObjectName(QStringLiteral("historyEmpty"));
    framePage(*this, {.content = m_list, .empty = m_empty, .notes = {m_emptyNote}, .footer = m_footer});
    setFirstFocus(*this, m_list);

    for (const NoteLine *const note : {m_emptyNote, &m_list->note()})
        connect(note, &NoteLine::linkClicked, this, [this] { m_source->followLink(m_wanted); });
    connect(m_empty, &EmptyView::activated, this, &EachChangeView::allChangesRequested);
    connect(m_search, &ChangeSearch::progressed, this,
            [this](bool hasOtherMatches) { hasOtherMatches ? replaceRows() : showState(); });
    connect(&m_list->table(), &QAbstractItemView::activated, this,
            [this, api = link.api()](const QModelIndex &row) {
                if (const HistoryModel &model = m_list->model();
                    !model.isOfOneKey() && !model.isHeading(row.row()))
                    Workspace::lead(this, ToKey{.key = model.versionAt(row.row()).key,
                                                .api = api,
                                                .show = ToKey::Show::History});
            });
}

EachChangeView::~EachChangeView()
{
    m_list->blockSignals(true); // what listens to it may be half destroyed
    m_list->table().selectionModel()->blockSignals(true);
    m_list->setSource(nullptr);
}

void EachChangeView::start(std::unique_ptr<ChangeSource> source, const HistoryList::RowIds &rows,
                           qint64 revision)
{
    stop();
    m_source = std::move(source);
    m_wanted.selected = revision;
    m_wantedRows = rows;
    m_isChoiceDue = true;
    m_list->setSource(m_source.get());
    connect(m_source.get(), &ChangeSource::changesReplaced, this, &EachChangeView::restartSearch);
    connect(m_source.get(), &ChangeSource::changesAppended, this, &EachChangeView::appendChanges);
    connect(m_source.get(), &ChangeSource::stateChanged, this, &EachChangeView::showState);
    restartSearch();
}

std::unique_ptr<ChangeSource> EachChangeView::stop()
{
    if (m_source)
        m_source->disconnect(this);
    m_search->setChanges(0);
    m_places.clear();
    m_count = 0;
    m_initialRows.clear();
    m_list->setSource(nullptr);
    return std::move(m_source);
}

void EachChangeView::setSpan(qint64 after, qint64 upTo)
{
    if (after == m_wanted.after && upTo == m_wanted.upTo)
        return;
    m_wanted.after = after;
    m_wanted.upTo = upTo;
    m_isChoiceDue = true;
    if (m_source)
        restartSearch();
}

void EachChangeView::setQuery(const Query &query)
{
    m_search->setQuery(query);
    m_isChoiceDue = true;
    if (m_source)
        replaceRows();
}

/// Returns how many of the source's changes from `first` on are in the span.
size_t EachChangeView::addPlacesInSpan(size_t first)
{
    const std::vector<KeyVersion> &changes = m_source->changes();
    const size_t known = m_places.size();
    for (size_t place = first; place < changes.size(); ++place) {
        const qint64 revision = changes[place].revision;
        if ((m_wanted.after == 0 || revision > m_wanted.after) &&
            (m_wanted.upTo == 0 || revision <= m_wanted.upTo))
            m_places.push_back(quint32(place));
    }
    return m_places.size() - known;
}

std::vector<HistoryModel::Change> EachChangeView::takeMatches(size_t first)
{
    using enum ChangeSearch::Match;
    std::vector<HistoryModel::Change> matches;
    for (size_t i = first; i < m_places.size(); ++i) {
        if (const ChangeSearch::Match match = m_search->matchOf(i); match != No)
            matches.push_back({m_places[i], match == Begins, match == Ends});
    }
    m_count += std::ssize(matches);
    return matches;
}

void EachChangeView::restartSearch()
{
    m_places.clear();
    m_search->setChanges(addPlacesInSpan(0), m_source->span().oldest);
    // The WAL may have brought a better row than the one that this view has selected.
    if (m_source->log() && m_list->selectedIds() == m_initialRows)
        m_isChoiceDue = true;
    replaceRows();
}

void EachChangeView::appendChanges(size_t count)
{
    if (m_places.empty()) // so that the search begins with the newest change
        return restartSearch();
    const size_t known = m_places.size();
    m_search->appendChanges(addPlacesInSpan(m_source->changes().size() - count));
    m_list->model().addNewer(takeMatches(known));
    showState();
}

void EachChangeView::replaceRows()
{
    m_count = 0;
    m_list->setChanges(takeMatches(0));
    showState();
}

void EachChangeView::chooseWantedRows()
{
    const HistoryModel &model = m_list->model();
    if (!m_list->selectedIds().isEmpty() && m_list->selectedIds() != m_initialRows) // the user was quicker
        m_isChoiceDue = false;
    if (!m_isChoiceDue || m_source->isReading() || model.rowCount() == 0 ||
        (!m_wantedRows.isEmpty() && m_search->isSearching()))
        return;
    int chosen = m_list->selectIds(std::exchange(m_wantedRows, {}));
    const size_t initial = m_source->initialPlace();
    for (int row = 0; chosen < 0 && row < model.rowCount(); ++row) {
        if (m_wanted.selected > 0 ? model.versionAt(row).revision == m_wanted.selected
                                  : !model.isHeading(row) && model.placeOf(row) <= initial) {
            m_list->selectRows(row, row);
            m_initialRows = m_list->selectedIds();
            chosen = row;
        }
    }
    if (chosen < 0)
        return;
    m_isChoiceDue = false;
    m_wanted.selected = 0;
    m_list->table().doItemsLayout();
    m_list->table().scrollTo(model.index(chosen, 0), QAbstractItemView::PositionAtCenter);
}

qint64 EachChangeView::searchedBackTo() const
{
    return m_search->searchedCount() == 0 ? 0
                                          : m_source->changes()[m_places[m_search->firstSearched()]].revision;
}

void EachChangeView::showState()
{
    const ChangeSource::Status status = m_source->status(m_wanted);
    m_list->note().setText(status.notes.join(u' '), status.link);
    m_emptyNote->setText(m_count == 0 ? status.notes.join(u' ') : QString(), status.link);
    showEmptyState(status.notes.isEmpty());
    chooseWantedRows();
    emit rowsChanged();
}

void EachChangeView::showEmptyState(bool isComplete)
{
    const bool hadFocus = isAncestorOf(window()->focusWidget()) || window()->focusWidget() == this;
    const bool appears = m_count > 0 && m_list->isHidden();
    m_empty->setVisible(m_count == 0);
    setFirstFocus(*this, m_count > 0 ? static_cast<QWidget *>(m_list) : m_empty);
    if (m_count == 0 && hadFocus && !m_list->isHidden()) // else the focus would leave the History
        setFocus(Qt::OtherFocusReason);
    m_list->setVisible(m_count > 0);
    if (appears && hadFocus)
        m_list->setFocus(Qt::OtherFocusReason);
    if (m_source->isReading() || m_search->isSearching())
        return m_empty->setContent(m_source->isReading() ? tr("Loading history…") : tr("Searching…"), {});
    const QString title = m_search->hasQuery() ? tr("No matching changes")
                          : isComplete         ? tr("No changes")
                                               : tr("No changes found");
    m_empty->setContent(title,
                        m_features.changes && m_wanted.upTo == 0 ? tr("New changes appear here.") : QString(),
                        m_wanted.after > 0 || m_wanted.upTo > 0 ? tr("Clear From and To") : QString());
}

void EachChangeView::showEvent(QShowEvent *)
{
    if (m_source)
        m_source->refresh();
}

} // namespace etcdscope
