// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/copyjob.h"

#include <QCryptographicHash>
#include <QDataStream>
#include <QIODevice>

#include <vector>

namespace etcdscope {

namespace {

constexpr int jobVersion = 2; // 1 had no ImportChoice

/// The one list of the fields, for writing and for reading. The ImportChoice and the ranges follow them.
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

void writeImportChoice(QDataStream &out, const ImportChoice &choice)
{
    out << qint32(choice.format ? int(*choice.format) : -1)
        << (choice.charset ? charsetName(*choice.charset) : QString()) << choice.splitsNested
        << qint8(choice.joiner) << qint8(choice.separator) << choice.headerRow << qint32(choice.keyColumn)
        << qint32(choice.valueColumn) << choice.removesGuards << choice.emptiesKeys << choice.unescapes
        << choice.isLiteral;
}

bool readImportChoice(QDataStream &in, ImportChoice &choice)
{
    qint32 format = -1;
    QString charset;
    qint8 joiner = 0;
    qint8 separator = 0;
    in >> format >> charset >> choice.splitsNested >> joiner >> separator >> choice.headerRow >>
        choice.keyColumn >> choice.valueColumn >> choice.removesGuards >> choice.emptiesKeys >>
        choice.unescapes >> choice.isLiteral;
    choice.format = format < 0 ? std::nullopt : std::optional(ImportFormat(format));
    choice.charset = charsetNamed(charset);
    choice.joiner = char(joiner);
    choice.separator = char(separator);
    return format <= int(ImportFormat::Folder) && (choice.charset || charset.isEmpty());
}

QByteArray headOf(int version, const QByteArray &body)
{
    return "etcdscope copy " + QByteArray::number(version) + '\n' +
           QCryptographicHash::hash(body, QCryptographicHash::Sha256);
}

} // namespace

QByteArray CopyJob::toBytes() const
{
    QByteArray body;
    QDataStream out(&body, QIODevice::WriteOnly);
    out.setVersion(QDataStream::Qt_6_4);
    forEachField(*this, [&out](const auto &...fields) { (out << ... << fields); });
    writeImportChoice(out, source.import);
    for (const KeyRange &range : source.ranges)
        out << range.begin << range.end << range.extent;
    return headOf(jobVersion, body) + body;
}

std::optional<CopyJob> CopyJob::fromBytes(const QByteArray &bytes)
{
    const QByteArray body = bytes.mid(headOf(jobVersion, {}).size());
    const bool hasImportChoice = bytes.startsWith(headOf(jobVersion, body));
    if (!hasImportChoice && !bytes.startsWith(headOf(1, body)))
        return std::nullopt;
    CopyJob job;
    QDataStream in(body);
    in.setVersion(QDataStream::Qt_6_4);
    forEachField(job, [&in](auto &...fields) { (readJobField(in, fields), ...); });
    if (hasImportChoice && !readImportChoice(in, job.source.import))
        return std::nullopt;
    std::vector<KeyRange> ranges;
    while (!in.atEnd() && in.status() == QDataStream::Ok) {
        KeyRange &range = ranges.emplace_back();
        in >> range.begin >> range.end >> range.extent;
    }
    job.source.ranges = KeyRanges(std::move(ranges));
    return in.status() == QDataStream::Ok ? std::optional(job) : std::nullopt;
}

} // namespace etcdscope
