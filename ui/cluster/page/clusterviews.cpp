// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/clusterviews.h"

#include "ui/cluster/page/clusteractions.h"
#include "ui/cluster/page/health/verdictbar.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/pagestack.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/pageframe.h"

#include <QButtonGroup>
#include <QHBoxLayout>
#include <QToolButton>

namespace etcdscope {

ClusterViews::ClusterViews(const ClusterActions &actions)
    : m_switch(new QButtonGroup(this))
    , m_verdict(new VerdictBar(this))
    , m_stack(new PageStack(this))
{
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    head->parts().setContentsMargins(8, 0, 8, 1);
    head->parts().addLayout(newSegments(*m_switch,
                                        {{tr("Members"), "clusterShowMembers"},
                                         {tr("Traffic"), "clusterShowTraffic"},
                                         {tr("Timeline"), "clusterShowTimeline"}},
                                        head));
    head->parts().addStretch(1);
    for (QAction *action : {actions.snapshot, actions.compact, actions.defragment})
        head->parts().addWidget(m_tools.emplace_back(newHeadButton(action, head)));
    head->parts().addWidget(
        newMoreButton(QStringLiteral("clusterMore"), tr("Cluster actions"), actions.clusterMenu(head), head));
    framePage(*this, {.header = head, .facts = m_verdict, .content = m_stack});

    // The arrow keys check a button without clicking it.
    connect(m_switch, &QButtonGroup::idToggled, this, [this](int id, bool isChecked) {
        if (isChecked)
            emit viewChosen(View(id));
    });
}

void ClusterViews::showView(View view, QWidget *content)
{
    if (m_stack->indexOf(content) < 0) {
        m_stack->addWidget(content);
        orderTabsByLayout(*this);
    }
    m_stack->setCurrentWidget(content);
    if (view != View::Members)
        m_verdict->closeDetails();
    const QSignalBlocker blocker(m_switch);
    m_switch->button(int(view))->setChecked(true);
}

void ClusterViews::resizeEvent(QResizeEvent *)
{
    constexpr int digitsForWords = 125;
    const bool isNarrow = width() < digitsForWords * fontMetrics().horizontalAdvance(u'0');
    for (QToolButton *button : m_tools)
        button->setToolButtonStyle(isNarrow ? Qt::ToolButtonIconOnly : Qt::ToolButtonTextBesideIcon);
}

} // namespace etcdscope
