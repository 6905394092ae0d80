// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/raftlogbuilder.h"

#include "core/analysis/datadir/logrecord.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

std::optional<quint64> sequenceOfSegment(const QString &name)
{
    bool isNumber = false;
    const quint64 sequence = name.section(u'/', -1).section(u'-', 0, 0).toULongLong(&isNumber, 16);
    return isNumber ? std::optional(sequence) : std::nullopt;
}

} // namespace

void RaftLogBuilder::add(const LogSegment &segment, SegmentScan scan)
{
    ++m_log.m_facts.segments;
    m_log.m_facts.bytes += scan.bytes;
    if (!chainSegment(segment.name, scan))
        return;
    const qsizetype firstRow = m_log.m_size;
    size_t faults = 0;
    for (const SegmentScan::Event &event : scan.events) {
        applyHardState(event.before);
        if (event.kind == SegmentScan::Event::Kind::Entries) {
            addEntries(event, scan.anchors[size_t(m_log.m_size - firstRow)].word * LogRecord::frameBytes,
                       scan.bytes);
        } else if (event.kind == SegmentScan::Event::Kind::Snapshot) {
            addSnapshot(event);
        } else {
            addDamage(event, event.index <= scan.syncedOffset,
                      faults < scan.faults.size() ? std::optional(scan.faults[faults++]) : std::nullopt);
        }
    }
    applyHardState(scan.state);
    if (!scan.anchors.empty())
        m_log.m_segments.push_back({segment.file, firstRow, std::move(scan.anchors)});
}

bool RaftLogBuilder::chainSegment(const QString &name, const SegmentScan &scan)
{
    using enum RaftLogFault::Kind;
    RaftLog::Facts &facts = m_log.m_facts;
    const std::optional<quint64> sequence = sequenceOfSegment(name);
    if (scan.ids && m_hasIds && *scan.ids != std::pair(facts.memberId, facts.clusterId)) {
        addFault(
            {.kind = OtherMember, .segment = name, .bytes = scan.bytes, .detail = u"conflicting metadata"_s});
        m_checksum.reset();
        m_sequence = std::max(m_sequence, sequence);
        return false;
    }
    if (sequence && m_sequence && *sequence > *m_sequence && *sequence - *m_sequence > 1) {
        addFault({.kind = MissingSegment,
                  .segment = name,
                  .detail = u"segment %1 follows segment %2"_s.arg(*sequence).arg(*m_sequence)});
    } else if (m_checksum && scan.checksumBefore && *m_checksum != *scan.checksumBefore) {
        addFault({.kind = CutShort,
                  .segment = m_segment,
                  .offset = m_segmentBytes,
                  .detail = u"the next segment begins with another checksum"_s});
    }
    if (scan.ids) {
        m_hasIds = true;
        facts.memberId = scan.ids->first;
        facts.clusterId = scan.ids->second;
    }
    m_segment = name;
    m_sequence = sequence;
    m_checksum = scan.checksumAfter;
    m_segmentBytes = scan.bytes;
    return true;
}

void RaftLogBuilder::applyHardState(const SegmentScan::HardState &state)
{
    RaftLog::Facts &facts = m_log.m_facts;
    const bool isStale = m_agreedBeforeFault && state.commit < facts.commit;
    if (state.term == 0 || m_isBehindTornTail || isStale)
        return;
    facts.term = state.term;
    facts.commit = state.commit;
    if (state.commit <= lastIndex())
        m_agreed = state.commit;
}

void RaftLogBuilder::addEntries(const SegmentScan::Event &event, qint64 offset, qint64 end)
{
    const qint64 expected = std::max(lastIndex(), m_newestSnapshot.index) + 1;
    if (m_log.m_size > 0 && !m_agreedBeforeGap && event.index > expected) {
        addFault({.kind = RaftLogFault::Kind::MissingEntries,
                  .segment = m_segment,
                  .offset = offset,
                  .bytes = end - offset,
                  .detail = u"entry %1 follows entry %2"_s.arg(event.index).arg(expected - 1)});
    }
    RaftLog::Run run{.first = {.index = event.index,
                               .term = event.term,
                               .isConfChange = event.isConfChange,
                               .isAfterFault = m_agreedBeforeFault.has_value()},
                     .row = m_log.m_size,
                     .count = event.count};
    m_log.m_size += event.count;
    // After WAL damage, ignore an entry whose index was already committed. A leader never rewrites such an
    // entry, so it comes from stale sectors, or from a stored value that looks like a WAL.
    if (event.index <= m_agreedBeforeFault.value_or(0)) {
        run.first.isOverwritten = true;
        m_log.m_runs.push_back(run);
        return;
    }
    overwriteFrom(event.index);
    if (const std::optional<qint64> agreed = std::exchange(m_agreedBeforeGap, std::nullopt))
        markUncertainAfter(*agreed, event.term);
    m_log.m_current.push_back(run);
}

void RaftLogBuilder::addSnapshot(const SegmentScan::Event &event)
{
    const RaftLog::SnapshotMark mark{event.index, event.term};
    m_log.m_facts.snapshots.push_back(mark);
    if (mark.index <= std::max(m_newestSnapshot.index, m_agreedBeforeFault.value_or(0)))
        return;
    m_newestSnapshot = mark;
    // A member's own snapshot refers to an entry in its log, and changes nothing. A snapshot from the leader
    // replaces the whole log.
    const auto run = std::ranges::partition_point(m_log.m_current, [&mark](const RaftLog::Run &one) {
        return one.first.index + one.count <= mark.index;
    });
    if (run != m_log.m_current.end() && (run->first.index > mark.index || run->first.term == mark.term))
        return;
    overwriteFrom(mark.index);
    markUncertainAfter(m_agreedBeforeGap.value_or(m_agreed), mark.term);
}

void RaftLogBuilder::addDamage(const SegmentScan::Event &event, bool isSynced,
                               std::optional<RaftLogFault> fault)
{
    if (m_isBehindTornTail || !fault)
        return beginGap();
    m_isBehindEtcdsEnd = m_isBehindEtcdsEnd || event.isTornForEtcd;
    m_isBehindTornTail = event.isTornForEtcd && !isSynced;
    if (m_isBehindTornTail)
        fault->kind = RaftLogFault::Kind::TornTail;
    else
        fault->looksTorn = m_isBehindEtcdsEnd;
    fault->segment = m_segment;
    const bool wasInGap = m_agreedBeforeGap.has_value();
    addFault(std::move(*fault));
    // The damage is only an interrupted last write, so no leader can have overwritten the entries before it.
    if (m_isBehindTornTail && !wasInGap)
        m_agreedBeforeGap = lastIndex();
}

void RaftLogBuilder::addFault(RaftLogFault fault)
{
    fault.row = m_log.m_size;
    fault.commit = m_log.m_facts.commit;
    fault.lastIndex = lastIndex();
    if (m_log.m_facts.faults.size() < SegmentScan::maxFaults)
        m_log.m_facts.faults.push_back(std::move(fault));
    beginGap();
}

void RaftLogBuilder::beginGap()
{
    m_agreedBeforeFault = m_agreedBeforeFault.value_or(m_agreed);
    m_agreedBeforeGap = m_agreedBeforeGap.value_or(m_agreed);
}

void RaftLogBuilder::splitAt(qint64 index)
{
    std::vector<RaftLog::Run> &runs = m_log.m_current;
    const auto run = std::ranges::partition_point(
        runs, [index](const RaftLog::Run &one) { return one.first.index + one.count <= index; });
    if (run == runs.end() || run->first.index >= index)
        return;
    RaftLog::Run rest = *run;
    run->count = index - run->first.index;
    rest.first.index = index;
    rest.row += run->count;
    rest.count -= run->count;
    runs.insert(run + 1, rest);
}

void RaftLogBuilder::overwriteFrom(qint64 index)
{
    splitAt(index);
    for (auto &runs = m_log.m_current; !runs.empty() && runs.back().first.index >= index; runs.pop_back()) {
        runs.back().first.isOverwritten = true;
        runs.back().first.mayBeOverwritten = false;
        m_log.m_runs.push_back(runs.back());
    }
}

/// Sets mayBeOverwritten on the entries after `index`, because a gap in the WAL follows them. Does nothing if
/// the last of them has `nextTerm`, the term after the gap: a leader never overwrites its own entries.
void RaftLogBuilder::markUncertainAfter(qint64 index, qint64 nextTerm)
{
    std::vector<RaftLog::Run> &runs = m_log.m_current;
    if (runs.empty() || runs.back().first.term == nextTerm || runs.back().first.mayBeOverwritten)
        return;
    splitAt(index + 1);
    for (auto run = runs.rbegin(); run != runs.rend() && run->first.index > index; ++run) {
        if (std::exchange(run->first.mayBeOverwritten, true))
            break;
    }
}

qint64 RaftLogBuilder::lastIndex() const
{
    const std::vector<RaftLog::Run> &runs = m_log.m_current;
    return runs.empty() ? 0 : runs.back().first.index + runs.back().count - 1;
}

void RaftLogBuilder::finish()
{
    if (m_agreedBeforeGap)
        markUncertainAfter(*m_agreedBeforeGap, 0);
    RaftLog::Facts &facts = m_log.m_facts;
    if (!m_log.m_current.empty()) {
        facts.firstIndex = m_log.m_current.front().first.index;
        facts.lastIndex = lastIndex();
        facts.lastTerm = m_log.m_current.back().first.term;
    }
    // The log ends at a newer snapshot only if that is committed. etcd ignores an uncommitted snapshot.
    if (m_newestSnapshot.index > facts.lastIndex && m_newestSnapshot.index <= facts.commit) {
        facts.lastIndex = m_newestSnapshot.index;
        facts.lastTerm = m_newestSnapshot.term;
    }
    m_log.m_runs.insert(m_log.m_runs.end(), m_log.m_current.begin(), m_log.m_current.end());
    std::ranges::sort(m_log.m_runs, {}, &RaftLog::Run::row);
}

} // namespace etcdscope
