// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/valueanalysis.h"

#include "core/base/async/onworker.h"
#include "ui/edit/values/valuereader.h"

#include <utility>

namespace etcdscope {

void ValueAnalysis::forget()
{
    m_encoding = {};
}

void ValueAnalysis::look(const QByteArray &value, const QByteArray &saved, const Encoding &chosen)
{
    m_looking.cancel();
    const bool isEdited = !value.isSharedWith(saved) && value != saved;
    if (!isEdited)
        forget();
    bool isKnown = !chosen.format.isEmpty();
    if (isKnown) {
        m_encoding = chosen;
    } else if (m_encoding.isAutomatic() && value.size() <= quickValue) {
        const DecodedValue quick = decodeValue(value, chosen, quickLimits);
        m_encoding = quick.encoding;
        isKnown = !quick.error;
    }
    if (isKnown && !isEdited)
        return;
    m_looking = onWorker(
        this,
        [=](const StopToken &stop) {
            if (!chosen.format.isEmpty() || stop.isStopped())
                return chosen;
            const bool isDamaged = isEdited && damageOf(saved, value, chosen);
            // What is valid for so many items is of that format.
            return decodeValue(isDamaged ? saved : value, chosen,
                               {.items = 50'000, .needsTree = false, .stop = stop})
                .encoding;
        },
        [this](const Encoding &found) {
            m_encoding = found;
            emit changed();
        });
}

} // namespace etcdscope
