// SPDX-License-Identifier: Apache-2.0
#include "ui/traffic/trafficview.h"

namespace etcdscope {

TrafficView::TrafficView(Session & /*session*/, SessionUsage * /*usage*/, QWidget *parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("trafficView"));
}

} // namespace etcdscope
