// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/copyjob.h"

#include "core/base/files/envelope.h"

#include <QDataStream>
#include <QIODevice>
#include <QJsonDocument>

#include <utility>
#include <vector>

namespace etcdscope {

namespace {

constexpr auto jobFormat = "copy";
// 4 lacks the keys checked by hand, 3 also takesTtl and lastWins, 2 also the query, and 1 all of
// ImportChoice.
constexpr int jobVersion = 5;

/// The one list of the fields, for writing and for reading. The ImportChoice, the query and the ranges
/// follow.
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

void readKeysByHand(QDataStream &in, CopyChoices &choices)
{
    for (const bool isChecked : {true, false}) {
        QByteArrayList names;
        readJobField(in, names);
        for (const QByteArray &name : std::as_const(names))
            choices.byHand.insert(name, isChecked);
    }
}

void writeImportChoice(QDataStream &out, const ImportChoice &choice)
{
    out << qint32(choice.format ? int(*choice.format) : -1)
        << (choice.charset ? charsetName(*choice.charset) : QString()) << choice.splitsNested
        << qint8(choice.joiner) << qint8(choice.separator) << choice.headerRow << qint32(choice.keyColumn)
        << qint32(choice.valueColumn) << qint8(choice.removesGuards ? int(*choice.removesGuards) : -1)
        << choice.emptiesKeys << choice.unescapes << choice.isLiteral;
}

bool readImportChoice(QDataStream &in, ImportChoice &choice)
{
    qint32 format = -1;
    QString charset;
    qint8 joiner = 0;
    qint8 separator = 0;
    qint8 removesGuards = 0;
    in >> format >> charset >> choice.splitsNested >> joiner >> separator >> choice.headerRow >>
        choice.keyColumn >> choice.valueColumn >> removesGuards >> choice.emptiesKeys >> choice.unescapes >>
        choice.isLiteral;
    choice.format = format < 0 ? std::nullopt : std::optional(ImportFormat(format));
    choice.charset = charsetNamed(charset);
    choice.removesGuards = removesGuards < 0 ? std::nullopt : std::optional(removesGuards > 0);
    choice.joiner = char(joiner);
    choice.separator = char(separator);
    return format <= int(ImportFormat::EtcdctlPuts) && (choice.charset || charset.isEmpty());
}

void writeJobQuery(QDataStream &out, const CopyJob &job)
{
    const QBitArray picks = job.source.picks.value_or(QBitArray());
    out << QJsonDocument(job.source.query.toJson()).toJson(QJsonDocument::Compact) << job.isQueryOfDestination
        << qint64(job.source.picks ? picks.size() : -1) << QByteArray(picks.bits(), (picks.size() + 7) / 8);
}

bool readJobQuery(QDataStream &in, CopyJob &job)
{
    QByteArray query;
    qint64 count = -1;
    QByteArray bits;
    in >> query >> job.isQueryOfDestination >> count >> bits;
    job.source.query = QueryText::fromJson(QJsonDocument::fromJson(query).object());
    if (job.source.query.isEmpty() || count < -1 || count > bits.size() * 8)
        return false;
    if (count >= 0)
        job.source.picks = QBitArray::fromBits(bits.constData(), count);
    return true;
}

} // namespace

QByteArray CopyJob::toBytes() const
{
    QByteArray body;
    QDataStream out(&body, QIODevice::WriteOnly);
    out.setVersion(QDataStream::Qt_6_4);
    forEachField(*this, [&out](const auto &...fields) { (out << ... << fields); });
    writeImportChoice(out, source.import);
    const bool hasQuery = !source.query.isEmpty();
    out << source.import.takesTtl << source.import.lastWins << hasQuery;
    if (hasQuery)
        writeJobQuery(out, *this);
    out << choices.byHand.keys(true) << choices.byHand.keys(false);
    for (const KeyRange &range : source.ranges)
        out << range.begin << range.end << range.extent;
    return Envelope{jobVersion, body}.toBytes(jobFormat);
}

std::optional<CopyJob> CopyJob::fromBytes(const QByteArray &bytes)
{
    const Result<Envelope> envelope = Envelope::fromBytes(bytes, jobFormat, jobVersion);
    if (!envelope)
        return std::nullopt;
    const int version = envelope->version;
    CopyJob job;
    QDataStream in(envelope->body);
    in.setVersion(QDataStream::Qt_6_4);
    forEachField(job, [&in](auto &...fields) { (readJobField(in, fields), ...); });
    if (version >= 2 && !readImportChoice(in, job.source.import))
        return std::nullopt;
    bool hasQuery = version == 3;
    if (version >= 4)
        in >> job.source.import.takesTtl >> job.source.import.lastWins >> hasQuery;
    if (hasQuery && !readJobQuery(in, job))
        return std::nullopt;
    if (version >= 5)
        readKeysByHand(in, job.choices);
    std::vector<KeyRange> ranges;
    while (!in.atEnd() && in.status() == QDataStream::Ok) {
        KeyRange &range = ranges.emplace_back();
        in >> range.begin >> range.end >> range.extent;
    }
    job.source.ranges = KeyRanges(std::move(ranges));
    return in.status() == QDataStream::Ok ? std::optional(job) : std::nullopt;
}

} // namespace etcdscope
