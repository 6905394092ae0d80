// SPDX-License-Identifier: Apache-2.0
#include "app/tour/samplesnapshot.h"

#include "core/analysis/datadir/snapshotwriter.h"
#include "core/base/files/wholefile.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <QDir>
#include <QHash>

#include <optional>

namespace etcdscope {

namespace {

/// Adds the sample keys to `contents`, one revision per put. Returns their values, concatenated in order.
QByteArray appendSamples(const std::vector<TourStop> &stops, SnapshotContents &contents)
{
    QByteArray values;
    QHash<QByteArray, StoredVersion> newest;
    for (const TourStop &stop : stops) {
        for (const SampleKey &sample : stop.keys) {
            const qint64 revision = contents.facts.position.value + 1;
            StoredVersion &version = newest[sample.key];
            version = {.key = sample.key,
                       .modRevision = revision,
                       .createRevision = version.version == 0 ? revision : version.createRevision,
                       .version = version.version + 1,
                       .valueOffset = values.size(),
                       .valueSize = sample.value.size()};
            contents.append(version);
            values += sample.value;
        }
    }
    for (const TourStop &stop : stops) {
        const qint64 revision = contents.facts.position.value + 1;
        for (const QByteArray &key : stop.deletedKeys)
            contents.append({.key = key, .modRevision = revision});
    }
    return values;
}

} // namespace

Result<QString> writeSampleSnapshot(const std::vector<TourStop> &stops, const QString &folder)
{
    SnapshotContents contents;
    contents.makeEmpty();
    // writeSnapshot() reads the values from a file.
    const QString valuesPath = QDir(folder).filePath(QStringLiteral("values"));
    if (const auto saved =
            WholeFile(valuesPath, WholeFile::Rights::Owner).write(appendSamples(stops, contents));
        !saved)
        return saved.error();
    if (const std::optional<SnapshotFault> fault = contents.file.open(valuesPath, RawFile::IfLocked::Ignore))
        return Error::local(fault->detail);

    SnapshotProgress progress;
    (void)contents.order.build(progress.stop);
    QString path = QDir(folder).filePath(QStringLiteral("playground.db"));
    if (const Result<WrittenSnapshot> written = writeSnapshot(contents, {}, path, progress); !written)
        return written.error();
    return path;
}

} // namespace etcdscope
