// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/writetarget.h"

#include <QFontMetrics>
#include <QLatin1String>
#include <QString>

namespace etcdscope {

/// The name of a connection for a button. A long name is elided in the middle, so that the button fits.
[[nodiscard]] inline QString nameOnButton(const WriteTarget &target, const QFontMetrics &metrics)
{
    return metrics.elidedText(target.text(), Qt::ElideMiddle, 24 * metrics.horizontalAdvance(u'0'))
        .replace(u'&', QLatin1String("&&"));
}

} // namespace etcdscope
