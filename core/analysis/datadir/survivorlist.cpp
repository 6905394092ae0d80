// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/survivorlist.h"

#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/storedfiles.h"
#include "core/base/async/onworker.h"
#include "core/base/files/filepaths.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

struct SurvivorReading
{
    std::optional<Survivor> survivor = {};
    SurvivorList::Refusal refusal = SurvivorList::Refusal::NoMember;
    QString detail = {};
    QStringList inside = {}; ///< the data directories inside the path, which are read instead
};

SurvivorReading readSurvivor(const QString &path, SnapshotProgress &progress)
{
    using enum SnapshotFault::Kind;
    const StoredFiles files = readStoredFiles(path, {.salvages = true}, progress);
    if (files.member)
        return {.survivor = Survivor::of(*files.member, progress.stop)};
    const SnapshotFault::Kind kind = files.fault ? files.fault->kind : NotAFile;
    if (kind == NotAFile || kind == NoDatabase || kind == NotOfEtcd || kind == NoneInside)
        return {};
    if (kind == SeveralInside && !QFileInfo(path).isDir())
        return {.refusal = SurvivorList::Refusal::SeveralInArchive};
    if (kind == SeveralInside) {
        SurvivorReading several{.refusal = SurvivorList::Refusal::SeveralMembers};
        if (files.fault->fileCount == files.fault->files.size()) {
            for (const QString &member : files.fault->files)
                several.inside += QFileInfo(QDir(path).filePath(member)).path();
        }
        return several;
    }
    return {.refusal = SurvivorList::Refusal::Unreadable, .detail = files.fault->detail};
}

bool isSameSurvivor(const Survivor &one, const Survivor &other)
{
    return isSamePath(one.path, other.path) && (!one.path.isEmpty() || one.memberId == other.memberId);
}

} // namespace

SurvivorList::SurvivorList(QObject *parent)
    : QObject(parent)
    , m_progress(std::make_shared<SnapshotProgress>())
{
}

void SurvivorList::add(const Survivor &survivor)
{
    const auto same =
        std::ranges::find_if(m_survivors, [&](const Survivor &one) { return isSameSurvivor(one, survivor); });
    if (same == m_survivors.end())
        m_survivors.push_back(survivor);
    else
        *same = survivor;
    compare();
}

void SurvivorList::remove(const Survivor &survivor)
{
    std::erase_if(m_survivors, [&](const Survivor &one) { return isSameSurvivor(one, survivor); });
    compare();
}

void SurvivorList::queueDataDirectoryRead(const QString &path)
{
    if (m_waiting.contains(path))
        return;
    m_waiting += path;
    if (m_waiting.size() == 1)
        readNext();
    emit changed();
}

void SurvivorList::stopReading()
{
    m_reading.cancel();
    m_waiting.clear();
    emit changed();
}

double SurvivorList::progress() const
{
    const qint64 total = m_progress->total;
    return total > 0 ? std::min(double(m_progress->done) / double(total), 1.0) : 0;
}

void SurvivorList::readNext()
{
    m_progress = std::make_shared<SnapshotProgress>();
    m_reading = onWorker(
        this,
        [path = pathBeingRead(), progress = m_progress](const StopToken &stop) {
            progress->stop = stop;
            return readSurvivor(path, *progress);
        },
        [this](const SurvivorReading &result) {
            const QString path = m_waiting.takeFirst();
            m_waiting += result.inside;
            m_waiting.removeDuplicates();
            if (!m_waiting.isEmpty())
                readNext();
            if (result.survivor)
                return add(*result.survivor);
            if (result.inside.isEmpty())
                emit dataDirectoryRejected(path, result.refusal, result.detail);
            emit changed();
        });
}

void SurvivorList::compare()
{
    m_comparing = onWorker(
        this,
        [survivors = m_survivors](const StopToken &stop) { return SurvivorComparison::of(survivors, stop); },
        [this](SurvivorComparison comparison) {
            m_comparison = std::move(comparison);
            emit changed();
        });
    emit changed();
}

} // namespace etcdscope
