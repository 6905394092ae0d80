// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QThreadPool>

namespace etcdscope {

/// While an instance exists, the thread pool may use one more thread. Create it in a worker that reads a
/// whole WAL. Otherwise two such workers on two cores would block the reading of the visible rows.
class LongWork final
{
    Q_DISABLE_COPY_MOVE(LongWork)

public:
    LongWork() { m_pool->releaseThread(); }
    ~LongWork() { m_pool->reserveThread(); }

private:
    QThreadPool *const m_pool = QThreadPool::globalInstance();
};

} // namespace etcdscope
