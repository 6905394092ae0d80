// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/search/conditionsearch.h"

#include "core/apps/definitions/apprules.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/preferences/preferences.h"
#include "ui/keys/browser/search/resultcolumns.h"

#include <algorithm>

namespace etcdscope {

namespace {

bool isSameCondition(const QueryNode &one, const QueryNode &other)
{
    return one.kind == other.kind && one.subject == other.subject && one.literal == other.literal &&
           one.number == other.number && std::ranges::equal(one.children, other.children, isSameCondition);
}

} // namespace

ConditionSearch::ConditionSearch(KeySpace &keys, QObject *parent)
    : QObject(parent)
    , m_keys(keys)
    , m_search(keys.store(), keys.index(), keys.feed(), keys.leases(), this)
{
    connect(&m_search, &QuerySearch::resultsOrStateChanged, this, &ConditionSearch::updateDefaultColumns);
    connect(&keys.feed(), &LiveFeed::stateChanged, this, &ConditionSearch::runIfNoReadIsNeeded,
            Qt::QueuedConnection);
    connect(&keys.preferences(), &Preferences::changed, this, &ConditionSearch::restartIfRulesChanged);
}

void ConditionSearch::restartIfRulesChanged()
{
    // Even a query that reads no values restarts for new secret rules, because its columns mask secrets.
    const FormatRules &rules = m_keys.preferences().rules();
    const bool differs = m_started.needsValues() ? m_rules.withAppProblems({}) != rules.withAppProblems({})
                                                 : m_rules.secrets() != rules.secrets();
    if (isSearchForTypedQuery() &&
        (differs || (showsProblems() && m_rules.appProblems() != rules.appProblems())))
        start();
}

bool ConditionSearch::isSearchForTypedQuery() const
{
    return m_typed.kind() == Query::Kind::Condition && m_started.kind() == Query::Kind::Condition &&
           m_typed.text().pattern.matchCase == m_started.text().pattern.matchCase &&
           isSameCondition(m_typed.root(), m_started.root());
}

const FieldCatalog &ConditionSearch::catalog() const
{
    const QueryTally &tally = m_search.tally();
    return tally.found.sampledValueCount() > 0 ? tally.found : tally.seen;
}

void ConditionSearch::setTyped(const Query &query)
{
    m_typed = query;
    if (query.kind() == Query::Kind::Empty && m_started.kind() != Query::Kind::Empty) {
        m_layout = {.isNatural = true};
        m_hasChosenColumns = false;
        start();
    }
    restartIfRulesChanged();
    runIfNoReadIsNeeded();
}

void ConditionSearch::runIfNoReadIsNeeded()
{
    if (m_typed.kind() == Query::Kind::Condition && !isSearchForTypedQuery() && !m_search.wouldRead(m_typed))
        start();
}

void ConditionSearch::run()
{
    if (isSearchForTypedQuery() && m_search.state() == QuerySearch::State::Stopped) {
        m_search.resume();
        emit changed();
    } else if (!isSearchForTypedQuery() && m_typed.kind() == Query::Kind::Condition) {
        start();
    }
}

void ConditionSearch::stop()
{
    m_search.stop();
    emit changed();
}

bool ConditionSearch::showsProblems() const
{
    const QuerySubject problem{QuerySubject::Kind::Problem};
    return m_typed.uses(problem.kind) || m_layout.groupedBy == problem ||
           (m_hasChosenColumns && m_layout.columns.contains(problem));
}

void ConditionSearch::start()
{
    AppRules::setProblemsWanted(m_keys, this, showsProblems());
    m_started = m_typed;
    m_rules = m_keys.preferences().rules();
    m_hasUsualColumns = false;
    if (!m_hasChosenColumns)
        m_layout.columns = defaultColumns(m_started, {});
    if (!m_layout.columns.contains(m_layout.sortedBy) && m_layout.sortedBy.kind != QuerySubject::Kind::Key) {
        m_layout.sortedBy = {QuerySubject::Kind::Key};
        m_layout.isDescending = false;
    }
    m_search.start(m_started, m_rules, m_layout);
    emit restarted();
    emit changed();
}

/// Adds the results' common fields as columns, but only once per search, so that the columns do not jump.
void ConditionSearch::updateDefaultColumns()
{
    constexpr qint64 enoughSamples = 20;
    const qint64 sampled = m_search.tally().found.sampledValueCount();
    const bool isReading = m_search.state() == QuerySearch::State::Reading;
    if (!m_hasChosenColumns && !m_hasUsualColumns && sampled >= (isReading ? enoughSamples : 1)) {
        m_hasUsualColumns = true;
        m_layout.columns = defaultColumns(m_started, m_search.tally().found);
        QMetaObject::invokeMethod(this, &ConditionSearch::applyLayout, Qt::QueuedConnection);
    }
    emit changed();
}

void ConditionSearch::setColumnShown(const QuerySubject &subject, bool isShown)
{
    m_hasChosenColumns = true;
    QList<QuerySubject> &columns = m_layout.columns;
    if (!isShown) {
        columns.removeAll(subject);
        if (m_layout.sortedBy == subject)
            m_layout.sortedBy = {QuerySubject::Kind::Key};
    } else if (!columns.contains(subject) && subject.kind != QuerySubject::Kind::Key) {
        const bool endsWithChanged = columns.endsWith(QuerySubject{QuerySubject::Kind::Modified});
        columns.insert(columns.size() - (endsWithChanged ? 1 : 0), subject);
    }
    applyLayout();
}

void ConditionSearch::groupBy(const std::optional<QuerySubject> &subject)
{
    m_layout.groupedBy = subject;
    applyLayout();
}

void ConditionSearch::sortBy(const QuerySubject &subject)
{
    m_layout.isDescending = m_layout.sortedBy == subject && !m_layout.isDescending;
    m_layout.sortedBy = subject;
    applyLayout();
}

void ConditionSearch::applyLayout()
{
    if (isSearchForTypedQuery())
        AppRules::setProblemsWanted(m_keys, this, showsProblems());
    m_search.setLayout(m_layout);
    emit layoutChanged();
    emit changed();
}

} // namespace etcdscope
