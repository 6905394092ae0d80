// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/traffic/trafficview.h"

#include "core/analysis/usage/sessionusage.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "core/connections/session/link.h"
#include "core/connections/session/session.h"
#include "ui/cluster/traffic/busykeyspane.h"
#include "ui/cluster/traffic/requestspane.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/layouts.h"

#include <QSplitter>

namespace etcdscope {

TrafficView::TrafficView(Session &session, SessionUsage *usage, QWidget *parent)
    : QWidget(parent)
    , m_keys(new BusyKeysPane(session.firstLink()->keys(), usage ? usage->rates() : nullptr, this))
    , m_requests(new RequestsPane(session.monitor()->state(), this))
{
    setObjectName(QStringLiteral("trafficView"));
    auto *const sides = new QSplitter(this);
    sides->setObjectName(QStringLiteral("trafficSplitter"));
    sides->setChildrenCollapsible(false);
    sides->addWidget(m_keys);
    sides->addWidget(m_requests);
    sides->setSizes({7'000, 5'200});
    stackWhenNarrow(*sides);
    newColumn(this)->addWidget(sides);
    setFirstFocus(*this, m_keys);
    connect(&m_timer, &QTimer::timeout, this, &TrafficView::refresh);
}

void TrafficView::refresh()
{
    m_keys->refresh();
    m_requests->refresh();
}

void TrafficView::showEvent(QShowEvent *)
{
    // The page may still count as hidden, and an action that is updated now would stay disabled.
    QTimer::singleShot(0, this, &TrafficView::refresh);
    m_timer.start(1'000);
}

void TrafficView::hideEvent(QHideEvent *)
{
    m_timer.stop();
}

} // namespace etcdscope
