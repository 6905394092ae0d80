// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/job.h"

#include <QPointer>

namespace etcdscope {

Job::Job(Type type, State state, QObject *parent)
    : QObject(parent)
    , m_type(type)
    , m_state(state)
{
}

void Job::setState(State state)
{
    m_state = state;
    const bool hasEnded = !isActive();
    const QPointer<Job> alive(this);
    emit stateChanged();
    if (alive && hasEnded)
        emit finished();
}

} // namespace etcdscope
