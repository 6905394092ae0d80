// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/copyjob.h"

#include <QCryptographicHash>
#include <QDataStream>
#include <QIODevice>

#include <vector>

namespace etcdscope {

namespace {

constexpr QByteArrayView jobFormat("etcdscope copy 1\n");

/// The one list of the fields, for writing and for reading. The ranges follow them.
template<class Job, class Each> void forEachField(Job &job, Each each)
{
    each(job.source.file, job.source.stamp, job.source.at.value, job.source.hidden, job.sourceName,
         job.sourceApi, job.sourceCluster, job.mapping.from, job.mapping.to, job.mapping.unchangedSince.value,
         job.choices.existing, job.choices.expiring, job.choices.keepsDirectories, job.previewedAt.value,
         job.total, job.run, job.passed, job.written, job.leftAlone, job.refused);
}

template<class Field> void readJobField(QDataStream &in, Field &field)
{
    in >> field;
}

/// Qt's own operator reserves memory for as many items as the file claims.
void readJobField(QDataStream &in, QByteArrayList &list)
{
    quint32 count = 0;
    for (in >> count; count > 0 && in.status() == QDataStream::Ok; --count)
        in >> list.emplace_back();
}

QByteArray headOf(const QByteArray &body)
{
    return jobFormat.toByteArray() + QCryptographicHash::hash(body, QCryptographicHash::Sha256);
}

} // namespace

QByteArray CopyJob::toBytes() const
{
    QByteArray body;
    QDataStream out(&body, QIODevice::WriteOnly);
    out.setVersion(QDataStream::Qt_6_4);
    forEachField(*this, [&out](const auto &...fields) { (out << ... << fields); });
    for (const KeyRange &range : source.ranges)
        out << range.begin << range.end << range.extent;
    return headOf(body) + body;
}

std::optional<CopyJob> CopyJob::fromBytes(const QByteArray &bytes)
{
    const QByteArray body = bytes.mid(headOf({}).size());
    if (!bytes.startsWith(headOf(body)))
        return std::nullopt;
    CopyJob job;
    QDataStream in(body);
    in.setVersion(QDataStream::Qt_6_4);
    forEachField(job, [&in](auto &...fields) { (readJobField(in, fields), ...); });
    std::vector<KeyRange> ranges;
    while (!in.atEnd() && in.status() == QDataStream::Ok) {
        KeyRange &range = ranges.emplace_back();
        in >> range.begin >> range.end >> range.extent;
    }
    job.source.ranges = KeyRanges(std::move(ranges));
    return in.status() == QDataStream::Ok ? std::optional(job) : std::nullopt;
}

} // namespace etcdscope
