// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/snapshotopening.h"

#include "core/analysis/datadir/memberfiles.h"
#include "core/base/async/onworker.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "core/client/snapshot/snapshotservices.h"

#include <algorithm>

namespace etcdscope {

SnapshotOpening::SnapshotOpening(const QString &path, const RecoveryChoice &choice, QObject *parent,
                                 FileOpening open)
    : QObject(parent)
    , m_progress(std::make_shared<SnapshotProgress>())
{
    m_reading = onWorker(
        this,
        [path, choice, open, progress = m_progress](const StopToken &stop) {
            progress->stop = stop;
            return readStoredFiles(path, choice, *progress, open);
        },
        [this](const StoredFiles &files) {
            m_files = files;
            emit finished();
        });
}

double SnapshotOpening::progress() const
{
    const qint64 total = m_progress->total;
    return total > 0 ? double(m_progress->done) / double(total) : 0;
}

bool SnapshotOpening::isUnpacking() const
{
    return m_progress->isUnpacking;
}

Services SnapshotOpening::services() const
{
    Q_ASSERT(m_files.contents);
    const bool lacksWrites = m_files.member && m_files.member->mayLackWrites();
    return snapshotServices(m_files.contents, m_files.member,
                            std::max(m_files.contents->facts.completeness(),
                                     lacksWrites ? Completeness::Incomplete : Completeness::Complete));
}

} // namespace etcdscope
