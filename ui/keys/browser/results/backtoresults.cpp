// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/results/backtoresults.h"

#include "ui/workspace/backbutton.h"

#include <QHBoxLayout>
#include <QToolButton>

namespace etcdscope {

BackToResults::BackToResults(QWidget *parent)
    : FrameRow(Kind::Second, parent)
{
    QToolButton *const back = newBackButton("resultBack", tr("Back to List"), this);
    parts().setContentsMargins(8, 0, 8, 1);
    parts().addWidget(back);
    parts().addStretch(1);
    connect(back, &QToolButton::clicked, this, &BackToResults::clicked);
    setFocusProxy(back);
    hide();
}

} // namespace etcdscope
