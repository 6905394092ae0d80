// SPDX-License-Identifier: Apache-2.0
#include "ui/values/secretbutton.h"

#include "ui/widgets/flatstyle.h"

namespace etcdscope {

SecretButton::SecretButton(const QString &name, QWidget *parent)
    : QPushButton(parent)
{
    setObjectName(name + QStringLiteral("ShowValues"));
    setToolTip(tr("The data of a Kubernetes Secret is hidden again when you select something else."));
    setButtonRole(*this, ButtonRole::Link);
    setShowsValues(false);
    hide();
    connect(this, &QPushButton::clicked, this, [this] {
        setShowsValues(!m_showsValues);
        emit switched();
    });
}

bool SecretButton::cover()
{
    const bool wasShown = m_showsValues;
    setShowsValues(false);
    return wasShown;
}

void SecretButton::setShowsValues(bool shows)
{
    m_showsValues = shows;
    setText(shows ? tr("Hide Values") : tr("Show Values"));
    setAccessibleName(text());
}

} // namespace etcdscope
