// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/rowcells.h"

#include <utility>

namespace etcdscope {

RowCells::RowCells(const QuerySources &sources)
    : m_sources(sources)
    , m_reader(sources.store)
{
    m_again.setSingleShot(true);
    m_again.setInterval(1'000);
    connect(&m_again, &QTimer::timeout, this, [this] {
        for (Shown &shown : m_rows)
            shown.isDue = shown.isDue || shown.isTimed;
        loadOutdatedCells();
    });
}

RowCells::~RowCells() = default;

void RowCells::reset(const QueryPlan &plan, const QList<QuerySubject> &columns, bool hasPreviews)
{
    m_reading.cancel();
    m_making.cancel();
    m_again.stop();
    m_rows.clear();
    m_keys.clear();
    m_columns = columns;
    m_hasExcerpts = plan.query.kind() == Query::Kind::Plain;
    m_previewRules = hasPreviews ? std::optional(plan.rules) : std::nullopt;
    m_needs = KeyNeeds::of(columns).with({.value = m_hasExcerpts || hasPreviews});
    m_pool = std::make_unique<MatcherPool>(plan.query, plan.rules,
                                           m_needs.timeToLive ? &m_sources.deadlines : nullptr,
                                           MatcherPool::PlainText::InValues);
}

void RowCells::setVisibleRows(const std::vector<QueryRow> &rows)
{
    const QHash<QByteArray, Shown> before = std::exchange(m_rows, {});
    m_keys.clear();
    for (const QueryRow &row : rows) {
        Shown shown = before.value(row.key);
        shown.isDue = shown.isDue || shown.row.modRevision != row.modRevision;
        shown.row.modRevision = row.modRevision;
        m_rows.insert(row.key, shown);
        m_keys.push_back(row.key);
    }
    loadOutdatedCells();
}

void RowCells::fillRow(QueryRow &row) const
{
    if (const auto shown = m_rows.constFind(row.key); shown != m_rows.constEnd()) {
        row.cells = shown->row.cells;
        row.excerpt = shown->row.excerpt;
        row.preview = shown->row.preview;
    }
}

void RowCells::loadOutdatedCells()
{
    if (m_reading.isActive() || m_making.isActive())
        return;
    const auto indexed = std::make_shared<EntryBatch>();
    std::vector<QByteArray> unread;
    m_asked.clear();
    for (const QByteArray &key : m_keys) {
        const Shown &shown = m_rows[key];
        if (!shown.isDue)
            continue;
        m_asked.insert(key, shown.row.modRevision);
        const auto item = m_needs.areMetByIndex() ? indexedItem(m_sources.index, key) : std::nullopt;
        if (item && item->modRevision >= shown.row.modRevision && m_needs.areMetBy(*item))
            indexed->append(key, {}, *item);
        else
            unread.push_back(key);
    }
    if (!indexed->isEmpty())
        return computeCells(indexed, false);
    if (unread.empty())
        return;
    m_reading = m_reader.readSome(unread);
    m_reading.then(this, [this](const Result<NamedKeyReader::Batch> &batch) {
        batch ? computeCells(*batch, true) : storeCells(batch.error());
    });
}

void RowCells::computeCells(NamedKeyReader::Batch entries, bool hasValues)
{
    const auto work = [columns = m_columns, hasExcerpts = m_hasExcerpts, previewRules = m_previewRules,
                       hasTimes = m_needs.timeToLive](const MatcherPool::Turn &turn) {
        Rows rows;
        for (qsizetype i = 0; i < turn.batch.entries->size() && !turn.stop.isStopped(); ++i) {
            const QueriedKey key = turn.batch.at(i);
            Shown &shown = rows.emplace_back();
            shown.row.key = key.key.toByteArray();
            if (!turn.batch.isKey(i)) {
                shown.row.cells.emplace(size_t(columns.size()));
                continue;
            }
            shown.row.cells = turn.matcher.cells(key, columns);
            shown.isTimed = hasTimes && key.secondsLeft.value_or(QueriedKey::never) != QueriedKey::never;
            if (hasExcerpts)
                shown.row.excerpt = turn.matcher.excerpt(key);
            if (previewRules && key.value && shown.row.excerpt.text.isEmpty())
                shown.row.preview =
                    valueLine(key.value->toByteArray(), previewRules->ruleOf(shown.row.key).encoding);
        }
        return rows;
    };
    m_making = m_pool->run<Rows>({.entries = std::move(entries), .hasValues = hasValues}, work);
    m_making.then(this, [this](const Result<Rows> &rows) { storeCells(rows); });
}

void RowCells::storeCells(const Result<Rows> &rows)
{
    if (!rows) {
        if (rows.error().mayPass())
            m_again.start();
        return;
    }
    for (Shown made : *rows) {
        const auto shown = m_rows.find(made.row.key);
        if (shown == m_rows.end())
            continue;
        made.row.modRevision = shown->row.modRevision;
        made.isDue = m_asked.value(made.row.key) != made.row.modRevision;
        if (made.isTimed && m_sources.deadlines.leaseTtlsCountDown() && !m_again.isActive())
            m_again.start();
        *shown = std::move(made);
    }
    loadOutdatedCells();
    emit visibleCellsChanged();
}

} // namespace etcdscope
