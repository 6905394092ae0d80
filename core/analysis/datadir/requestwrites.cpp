// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/requestwrites.h"

#include "core/store/keyrange.h"

namespace etcdscope {

namespace {

LoggedRequest decodedRow(RaftLog::Reader &reader, qsizetype row, bool isConfChange)
{
    const std::optional<QByteArrayView> data = reader.dataOf(row);
    return data ? decodeRequest(*data, isConfChange) : LoggedRequest();
}

} // namespace

KeyRange RequestWrites::Write::range() const
{
    return requestedRange(step->key, step->rangeEnd);
}

RequestWrites::RequestWrites(const RaftLog &log, RaftLog::Reader &reader, qsizetype row)
    : entry(log.at(row))
    , request(decodedRow(reader, row, entry.isConfChange))
{
    if (request.kind == LoggedRequest::Kind::Put || request.kind == LoggedRequest::Kind::Delete)
        add(request.step, Branch::Success, false);
    if (!isTransaction())
        return;
    for (const LoggedRequest::Step &step : request.step.success)
        add(step, Branch::Success, false);
    for (const LoggedRequest::Step &step : request.step.failure)
        add(step, Branch::Failure, false);
}

void RequestWrites::add(const LoggedRequest::Step &step, Branch branch, bool isNested)
{
    using Kind = LoggedRequest::Kind;
    if (step.kind == Kind::Put || step.kind == Kind::Delete)
        writes.push_back({&step, branch, isNested});
    const bool needsExistingKey = step.keepsValue || step.keepsLease;
    if (step.kind == Kind::Unknown || step.lease != 0 || needsExistingKey || step.revision > 0)
        m_needs[branch == Branch::Failure] = true;
    for (const auto *inner : {&step.success, &step.failure}) {
        for (const LoggedRequest::Step &one : *inner)
            add(one, branch, true);
    }
}

} // namespace etcdscope
