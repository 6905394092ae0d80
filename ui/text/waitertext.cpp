// SPDX-License-Identifier: Apache-2.0
#include "ui/text/waitertext.h"

#include "ui/text/keytext.h"

#include <QCoreApplication>

namespace etcdscope {

QString waiterText(const QByteArray &key)
{
    return QCoreApplication::translate(
               "WaiterText",
               "A client waits for a lock or an election with %1. It would not notice that this key is "
               "gone, and could become a second holder or leader. Stop its process instead.")
        .arg(shortName(key));
}

} // namespace etcdscope
