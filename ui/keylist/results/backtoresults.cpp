// SPDX-License-Identifier: Apache-2.0
#include "ui/keylist/results/backtoresults.h"

#include "ui/widgets/flatstyle.h"

#include <QHBoxLayout>
#include <QPushButton>

namespace etcdscope {

BackToResults::BackToResults(QWidget *parent)
    : FrameRow(Kind::Second, parent)
{
    auto *const back = new QPushButton(tr("Back to Results"), this);
    back->setObjectName(QStringLiteral("resultBack"));
    back->setAutoDefault(false);
    setButtonRole(*back, ButtonRole::Link);
    parts().addWidget(back);
    parts().addStretch(1);
    connect(back, &QPushButton::clicked, this, &BackToResults::clicked);
    setFocusProxy(back);
    hide();
}

} // namespace etcdscope
