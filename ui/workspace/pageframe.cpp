// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/pageframe.h"

#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"

namespace etcdscope {

void framePage(QWidget &page, const PageParts &parts)
{
    Q_ASSERT(parts.content && !page.layout());
    QVBoxLayout *const layout = newColumn(&page);
    layout->setObjectName(QStringLiteral("pageFrame"));
    const auto add = [layout](QWidget *part, int stretch) {
        if (part)
            layout->addWidget(part, stretch);
    };
    add(parts.header, 0);
    add(parts.facts, 0);
    for (MessageBar *const notice : parts.notices)
        add(notice, 0);
    add(parts.content, 1);
    add(parts.empty, 1);
    for (QWidget *const note : parts.notes) {
        if (auto *const line = qobject_cast<NoteLine *>(note))
            line->makeRowOfPage();
        add(note, 0);
    }
    add(parts.footer, 0);
}

QWidget *newPane(const PageParts &parts, QWidget *parent)
{
    auto *const pane = new QWidget(parent);
    framePage(*pane, parts);
    return pane;
}

} // namespace etcdscope
