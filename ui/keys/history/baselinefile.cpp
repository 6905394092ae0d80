// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/baselinefile.h"

#include "core/analysis/datadir/snapshotopening.h"
#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/transfer/filecomparison.h"
#include "core/transfer/sortedfilesource.h"
#include "ui/text/errortext.h"
#include "ui/text/importfaulttext.h"
#include "ui/text/snapshotfaultsentence.h"
#include "ui/text/storetext.h"

#include <QFileInfo>
#include <QStringList>

#include <utility>

namespace etcdscope {

BaselineFile::BaselineFile(QString path, KeySpace &present, QByteArray folder)
    : m_path(std::move(path))
    , m_present(present)
    , m_folder(std::move(folder))
    , m_ranges(present.feed().ranges().within(KeyRange::prefix(m_folder)))
    , m_opening(std::make_unique<SnapshotOpening>(m_path))
{
    connect(m_opening.get(), &SnapshotOpening::finished, this, &BaselineFile::readOpenedFile);
}

BaselineFile::~BaselineFile() = default;

qint64 BaselineFile::comparedKeyCount() const
{
    return m_comparison ? m_comparison->progress() : 0;
}

QString BaselineFile::name() const
{
    return QFileInfo(m_path).fileName();
}

void BaselineFile::readOpenedFile()
{
    if (const std::optional<SnapshotFault> &fault = m_opening->fault()) {
        if (fault->kind == SnapshotFault::Kind::NoDatabase)
            compare(std::make_unique<SortedFileSource>(m_path, QByteArray(), m_ranges));
        else
            emit unreadable(faultSentence(*fault, name()));
        return;
    }
    m_services = m_opening->services();
    if (m_services.snapshot->checksum() == SnapshotInfo::Checksum::Checking)
        connect(m_services.snapshot.get(), &SnapshotInfo::checked, this, &BaselineFile::readSnapshot);
    else
        readSnapshot();
}

/// Refuses a snapshot with a bad checksum, because a rollback would write its damaged values to the cluster.
void BaselineFile::readSnapshot()
{
    const SnapshotInfo::Checksum checksum = m_services.snapshot->checksum();
    if (checksum == SnapshotInfo::Checksum::Differs || checksum == SnapshotInfo::Checksum::Unreadable) {
        emit unreadable(
            tr("The checksum of %1 does not match, so its values may be wrong. To look at it anyway, open it "
               "in a tab.")
                .arg(name()));
        return;
    }
    m_snapshot = std::make_unique<KeySpace>(std::move(m_services.keys), m_present.index().separator());
    m_snapshot->useLeases(m_services.leases.get());
    m_snapshot->feed().limitTo(m_ranges);
    compare(KeySource::open({.ranges = m_ranges}, m_snapshot.get()));
}

void BaselineFile::compare(std::unique_ptr<KeySource> file)
{
    m_comparison =
        std::make_unique<FileComparison>(std::move(file), m_snapshot != nullptr, m_present, m_ranges);
    connect(m_comparison.get(), &FileComparison::finished, this, [this](const Result<PastChanges> &changes) {
        const QByteArray &prefix = m_comparison->file().facts().prefix;
        m_now = changes ? changes->now : Position();
        if (m_comparison->hasFileFailed())
            emit unreadable(name() + QLatin1String(": ") + failureText());
        else if (changes && m_ranges.within(KeyRange::prefix(prefix)).isEmpty())
            emit unreadable(tr("%1 has only the keys that begin with %2.").arg(name(), printable(prefix)));
        else
            emit finished(changes);
    });
}

QString BaselineFile::failureText() const
{
    if (m_comparison->file().facts().import.hasNoValues)
        return tr("It has no values, probably because it was made with --keys-only.");
    const TransferFailure &failure = m_comparison->file().failure();
    return failure.cause == TransferFailure::Cause::Source ? errorText(failure.error)
                                                           : keyFileFailureText(failure);
}

QString BaselineFile::limitsText() const
{
    const SourceFacts &facts = m_comparison->file().facts();
    QStringList sentences;
    if (facts.prefix.size() > m_folder.size())
        sentences += tr("%1 has only the keys that begin with %2.").arg(name(), printable(facts.prefix));
    const quint64 cluster = m_present.feed().clusterId(); // 0 if the present keys are from a snapshot
    if (facts.clusterId != 0 && cluster != 0 && facts.clusterId != cluster)
        sentences += tr("The file is from another cluster.");
    else if (facts.position > m_now)
        sentences += tr("The file is newer than these keys, but its values are shown as the old ones.");
    if (const qint64 leftOut = m_comparison->countOfKeysOmittedFromFile(); leftOut > 0)
        sentences += tr("%Ln key(s) are not in the file, but are not listed because they have not changed "
                        "since the export.",
                        nullptr, int(leftOut));
    sentences += salvagedText(facts.completeness);
    if (facts.import.isPartial)
        sentences += partialFileText(facts.import);
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

} // namespace etcdscope
