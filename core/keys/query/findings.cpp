// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/findings.h"

#include <QDeadlineTimer>
#include <QtEndian>

#include <algorithm>
#include <cstring>
#include <utility>

namespace etcdscope {

namespace {

constexpr int judgingTurn = 30;          // milliseconds that a worker spends on one batch at a time
constexpr qsizetype maxBridgedKeys = 64; // keys to read that are at most this far apart share one request

QByteArray numberSortKey(const QByteArray &text)
{
    const double number = text.toDouble() + 0.0; // adding 0.0 turns -0 into 0
    quint64 bits = 0;
    std::memcpy(&bits, &number, sizeof bits);
    QByteArray key(1 + sizeof bits, '\1');
    qToBigEndian(number < 0 ? ~bits : bits | quint64(1) << 63U, key.data() + 1);
    if (text.size() > 15) { // a double has only 15 exact digits, so append the digits as a tie-breaker
        QByteArray digits = char(std::min<qsizetype>(text.size(), 127)) + text;
        if (number < 0)
            std::ranges::transform(digits, digits.begin(), [](char digit) { return char(~digit); });
        key += digits;
    }
    return key;
}

class BatchJudge
{
public:
    BatchJudge(const MatcherPool::Turn &turn, const QueryPlan &plan, const Judging &how)
        : m_turn(turn)
        , m_entries(*turn.batch.entries)
        , m_plan(plan)
        , m_how(how)
        , m_followsTime(plan.needs().timeToLive)
        , m_names(plan.names.pattern)
    {
        if (plan.groupedBy)
            m_columns += *plan.groupedBy;
        if (plan.orderedBy)
            m_columns += *plan.orderedBy;
    }

    Judged run()
    {
        m_made.next = m_turn.batch.hasValues ? matchValues() : matchKeysByMetadata();
        m_made.tally.merge(m_turn.matcher.takeTally());
        m_made.findings = std::make_shared<Findings>(std::move(m_findings));
        return std::move(m_made);
    }

private:
    [[nodiscard]] bool shouldContinue(qsizetype i) const
    {
        const bool checksTime = i != m_how.first && i % 4 == 0;
        return i < m_entries.size() && (!checksTime || (!m_turn.stop.isStopped() && !m_end.hasExpired()));
    }

    /// Matches the key against QueryPlan::names. std::nullopt = the name does not decide, so run the query.
    [[nodiscard]] std::optional<QueryVerdict> verdictOfName(qsizetype i) const
    {
        const KeyMatcher::Answer answer = m_names.match(m_entries.key(i));
        if (answer == KeyMatcher::Answer::Yes)
            return QueryVerdict::Yes;
        if (!m_plan.searchesOnlyNames())
            return std::nullopt;
        return answer == KeyMatcher::Answer::No ? QueryVerdict::No : QueryVerdict::TooCostly;
    }

    [[nodiscard]] QueryVerdict matchAndCount(qsizetype i)
    {
        const std::optional<QueryVerdict> verdict = verdictOfName(i);
        if (!verdict)
            return m_turn.matcher.match(m_turn.batch.at(i));
        m_made.tally.count(*verdict);
        return *verdict;
    }

    [[nodiscard]] QueryVerdict matchUncounted(qsizetype i) const
    {
        const std::optional<QueryVerdict> verdict = verdictOfName(i);
        return verdict ? *verdict : m_turn.matcher.matchUncounted(m_turn.batch.at(i));
    }

    qsizetype matchValues()
    {
        qsizetype i = m_how.first;
        for (; shouldContinue(i); ++i)
            addFinding(i, m_turn.batch.isKey(i) && matchAndCount(i) == QueryVerdict::Yes);
        return i;
    }

    /// Matches keys by their metadata alone. Keys that still need to be read go into Judged::toRead, nearby
    /// ones as one range. The keys between them will be read too, so they are not counted here.
    qsizetype matchKeysByMetadata()
    {
        std::vector<QueryVerdict> verdicts;
        std::vector<std::pair<qsizetype, qsizetype>> runs;
        qsizetype end = m_how.first;
        for (; shouldContinue(end); ++end) {
            const bool isKey = m_turn.batch.isKey(end);
            verdicts.push_back(isKey ? matchUncounted(end) : QueryVerdict::No);
            if (!hasToBeRead(end, verdicts.back()))
                continue;
            if (!m_how.isByName && !runs.empty() && end - runs.back().second <= maxBridgedKeys)
                runs.back().second = end;
            else
                runs.emplace_back(end, end);
        }
        qsizetype i = m_how.first;
        const auto settleUpTo = [&](qsizetype until) {
            for (; i < until; ++i)
                countAndAddFinding(i, verdicts[size_t(i - m_how.first)]);
        };
        for (const auto &[first, last] : runs) {
            settleUpTo(first);
            const QByteArray begin = m_entries.key(first).toByteArray();
            m_made.toRead.push_back(
                first == last ? KeyRange::single(begin)
                              : KeyRange::span(begin, successorOf(m_entries.key(last).toByteArray())));
            i = last + 1;
        }
        settleUpTo(end);
        return end;
    }

    [[nodiscard]] bool hasToBeRead(qsizetype i, QueryVerdict verdict) const
    {
        const bool mayMatch = verdict == QueryVerdict::Yes || verdict == QueryVerdict::LacksFact;
        const KeyNeeds &needs = verdict == QueryVerdict::Yes ? m_plan.ofMatches : m_plan.ofQuery;
        return m_how.mayReadMore && mayMatch && !needs.areMetBy(m_entries.at(i));
    }

    void countAndAddFinding(qsizetype i, QueryVerdict verdict)
    {
        if (m_turn.batch.isKey(i))
            m_made.tally.count(verdict);
        if (verdict == QueryVerdict::LacksFact)
            m_turn.matcher.addUnknownFactRemarks(m_turn.batch.at(i));
        addFinding(i, verdict == QueryVerdict::Yes);
    }

    void addFinding(qsizetype i, bool isMatch)
    {
        const EntryBatch::Item &entry = m_entries.at(i);
        const bool dependsOnTime = m_followsTime && (isMatch || m_plan.ofQuery.timeToLive);
        if (dependsOnTime && m_turn.batch.isKey(i) &&
            (entry.expires != 0 || m_turn.batch.seconds.contains(entry.lease.idIfKnown())))
            m_made.timed.push_back(m_entries.key(i).toByteArray());
        if (!isMatch) {
            if (m_how.isByName)
                m_findings.append({}, m_entries.key(i));
            return;
        }
        Findings::Item item{.modRevision = entry.modRevision,
                            .valueSize = m_turn.batch.hasValues ? qint32(entry.valueSize) : -1,
                            .isMatch = true};
        if (m_columns.isEmpty())
            return m_findings.append(item, m_entries.key(i));
        const std::vector<QueryCell> cells = m_turn.matcher.cells(m_turn.batch.at(i), m_columns);
        QueryCell group = m_plan.groupedBy ? cells.front() : QueryCell();
        // Group by the displayed text, so that the string "30" and the number 30 are different groups. The
        // empty string stays as it is, because its group has a special title.
        if (group.text && !group.text->isEmpty() && !group.shown.isEmpty())
            group.text = group.shown;
        item.hasGroup = group.text.has_value();
        item.isGroupNumber = group.isNumber;
        item.groupObstacle = group.obstacle;
        m_findings.append(item, m_entries.key(i), m_plan.orderedBy ? sortKeyOf(cells.back()) : QByteArray(),
                          group.text.value_or(QByteArray()));
    }

    const MatcherPool::Turn &m_turn;
    const EntryBatch &m_entries;
    const QueryPlan &m_plan;
    const Judging &m_how;
    const bool m_followsTime;
    const KeyMatcher m_names;
    const QDeadlineTimer m_end{judgingTurn};
    QList<QuerySubject> m_columns;
    Findings m_findings;
    Judged m_made;
};

} // namespace

QByteArray sortKeyOf(const QueryCell &cell)
{
    if (!cell.text)
        return {};
    if (cell.isNumber)
        return numberSortKey(*cell.text);
    const bool isAscii = std::ranges::all_of(*cell.text, [](char byte) { return uchar(byte) < 0x80; });
    return '\2' + (isAscii ? cell.text->toLower() : QString::fromUtf8(*cell.text).toCaseFolded().toUtf8());
}

void Findings::append(Item item, QByteArrayView key, QByteArrayView order, QByteArrayView group)
{
    item.offset = quint32(m_bytes.size());
    item.keySize = quint32(key.size());
    item.orderSize = quint16(order.size());
    item.groupSize = quint16(group.size());
    for (const QByteArrayView part : {key, order.first(item.orderSize), group.first(item.groupSize)})
        m_bytes.insert(m_bytes.end(), part.begin(), part.end());
    m_items.push_back(item);
}

Judged matchBatchSlice(const MatcherPool::Turn &turn, const QueryPlan &plan, const Judging &how)
{
    return BatchJudge(turn, plan, how).run();
}

} // namespace etcdscope
