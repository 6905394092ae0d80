// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/backoff.h"

#include <QRandomGenerator>

#include <algorithm>

namespace etcdscope {

int Backoff::next()
{
    constexpr int mostDoublings = 30; // so that the product fits into 64 bits
    const qint64 doubled = qint64(m_first) << std::min(m_pauses, mostDoublings);
    const int most = int(std::min<qint64>(m_longest, doubled));
    ++m_pauses;
    return most - int(QRandomGenerator::global()->bounded(most / 2 + 1));
}

} // namespace etcdscope
