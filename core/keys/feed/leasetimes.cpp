// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/leasetimes.h"

#include "core/base/steadytime.h"

#include <algorithm>

namespace etcdscope {

LeaseTimes::LeaseTimes(Leases &leases, QObject *parent)
    : QObject(parent)
    , m_leases(leases)
{
    m_next.setSingleShot(true);
    m_next.setTimerType(Qt::PreciseTimer);
    connect(&m_next, &QTimer::timeout, this, &LeaseTimes::askNext);
    connect(&leases, &Leases::observed, this, &LeaseTimes::take);
    connect(&leases, &Leases::renewed, this, &LeaseTimes::take);
}

LeaseTimes::~LeaseTimes() = default;

const LeaseCountdown *LeaseTimes::find(qint64 id) const
{
    const auto followed = m_followed.find(id);
    return followed == m_followed.end() || !followed->second.isLeaseKnownToExist() ? nullptr
                                                                                   : &followed->second;
}

void LeaseTimes::follow(const std::set<qint64> &ids)
{
    std::erase_if(m_followed, [&ids](const auto &followed) { return !ids.contains(followed.first); });
    for (const qint64 id : ids)
        m_followed.try_emplace(id);
    if (!m_asking.isActive())
        askNext();
}

void LeaseTimes::askNext()
{
    m_next.stop();
    const auto next =
        std::ranges::min_element(m_followed, {}, [](const auto &followed) { return followed.second.due; });
    if (next == m_followed.end())
        return;
    if (const qint64 wait = next->second.due - steadyNow(); wait > 0) {
        m_next.start(int(wait));
        return;
    }
    const qint64 id = next->first;
    m_asking = m_leases.state(id, false);
    m_asking.then(this, [this, id](const Result<LeaseState> &result) { answered(id, result); });
}

void LeaseTimes::answered(qint64 id, const Result<LeaseState> &result)
{
    if (result)
        take(*result);
    else if (const auto followed = m_followed.find(id); followed != m_followed.end())
        followed->second.due =
            steadyNow() + LeaseCountdown::minInterval; // the end that was known still counts
    askNext();
}

void LeaseTimes::take(const LeaseState &state)
{
    const auto followed = m_followed.find(state.id);
    if (followed == m_followed.end())
        return;
    followed->second = LeaseCountdown::start(state, steadyNow());
    emit changed(state.id);
}

} // namespace etcdscope
