// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QThreadPool>

namespace etcdscope {

/// While a worker reads a whole log, the pool may have one more thread. Otherwise two such workers would keep
/// the rows on screen waiting on a computer with two cores.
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
