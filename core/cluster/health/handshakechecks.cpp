// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/handshakechecks.h"

#include "core/base/steadytime.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

HandshakeChecks::HandshakeChecks(Connect connect)
    : m_connect(std::move(connect))
{
}

void HandshakeChecks::check(const QSet<QUrl> &addresses)
{
    std::erase_if(m_checks, [&addresses](const auto &one) { return !addresses.contains(one.first); });
    for (const QUrl &address : addresses) {
        if (address.scheme() != u"https")
            continue;
        Check &one = m_checks[address];
        if (one.call.isActive() || steadyNow() < one.dueAt)
            continue;
        one.call = m_connect(address).then(this, [this, &one](const Result<Handshake> &seen) {
            if (seen)
                one.result = *seen;
            one.dueAt =
                steadyNow() + DiskTrend::slowDiskWindowMilliseconds() / (seen && !seen->error ? 1 : 4);
            emit handshakeCheckFinished();
        });
    }
}

void HandshakeChecks::markAllDue()
{
    for (auto &[address, one] : m_checks)
        one.dueAt = 0;
}

std::map<QUrl, Handshake> HandshakeChecks::results() const
{
    std::map<QUrl, Handshake> results;
    for (const auto &[address, one] : m_checks) {
        if (one.result)
            results.emplace(address, *one.result);
    }
    return results;
}

bool HandshakeChecks::isWaiting() const
{
    return std::ranges::any_of(m_checks, [](const auto &one) { return one.second.call.isActive(); });
}

} // namespace etcdscope
