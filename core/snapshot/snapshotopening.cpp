// SPDX-License-Identifier: Apache-2.0
#include "core/snapshot/snapshotopening.h"

#include "core/base/background.h"
#include "core/snapshot/snapshotcontents.h"
#include "core/snapshot/snapshotservices.h"

namespace etcdscope {

SnapshotOpening::SnapshotOpening(const QString &path, QObject *parent)
    : QObject(parent)
    , m_progress(std::make_shared<SnapshotProgress>())
    , m_contents(SnapshotContents::create())
{
    inBackground(
        this,
        [path, contents = m_contents, progress = m_progress] { return contents->read(path, *progress); },
        [this](const std::optional<SnapshotFault> &fault) {
            m_fault = fault;
            emit finished();
        });
}

SnapshotOpening::~SnapshotOpening()
{
    m_progress->isCancelled = true;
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
    Q_ASSERT(!m_fault);
    return snapshotServices(m_contents);
}

} // namespace etcdscope
