// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/secretbutton.h"

#include "ui/widgets/style/flatstyle.h"

namespace etcdscope {

SecretButton::SecretButton(const QString &name, QWidget *parent)
    : QPushButton(parent)
{
    setObjectName(name + QStringLiteral("ShowValues"));
    setToolTip(tr("Secrets are masked again when you select something else."));
    setButtonRole(*this, ButtonRole::Link);
    setShowsValues(false);
    hide();
    connect(this, &QPushButton::clicked, this, [this] {
        setShowsValues(!m_showsValues);
        emit maskingChanged();
    });
}

bool SecretButton::hideValues()
{
    const bool wasShown = m_showsValues;
    setShowsValues(false);
    return wasShown;
}

void SecretButton::replaceRules(const std::shared_ptr<const SecretRules> &former,
                                const std::shared_ptr<const SecretRules> &present)
{
    if (m_followed != nullptr ? m_followed->secrets != former : !parentWidget()->isVisible())
        return;
    if (m_followed != nullptr)
        m_followed->secrets = present;
    setShowsValues(false);
    emit maskingChanged();
}

void SecretButton::setShowsValues(bool shows)
{
    m_showsValues = shows;
    setText(shows ? tr("Hide Values") : tr("Show Values"));
    setAccessibleName(text());
}

} // namespace etcdscope
