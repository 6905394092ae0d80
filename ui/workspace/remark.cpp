// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/remark.h"

#include "ui/widgets/messagebar.h"
#include "ui/workspace/workspace.h"

#include <QPushButton>

namespace etcdscope {

Remark::Remark(const QString &name, QWidget *page, Severity severity)
    : QObject(page)
    , m_bar(new MessageBar(page))
    , m_severity(severity)
{
    m_bar->setObjectName(name);
    m_bar->setClosable(false);
    connect(this, &Remark::linkClicked, this, [this] {
        if (const std::optional<Destination> destination =
                m_destination) // a copy: going there may replace it
            Workspace::lead(m_bar, *destination);
    });
}

void Remark::setText(const QString &text, const QString &link, std::optional<Destination> destination)
{
    m_destination = std::move(destination);
    if (text.isEmpty())
        return m_bar->dismiss();
    if (!m_bar->isHidden() && m_bar->text() == text)
        return;
    m_bar->showMessage(m_severity, text);
    if (!link.isEmpty())
        connect(m_bar->addButton(link, m_bar->objectName() + QLatin1String("Link")), &QPushButton::clicked,
                this, &Remark::linkClicked);
}

} // namespace etcdscope
