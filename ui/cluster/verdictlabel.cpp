// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/verdictlabel.h"

#include "ui/text/cluster/healthtext.h"
#include "ui/widgets/palette.h"

#include <QFont>
#include <QPalette>

#include <array>

namespace etcdscope {

VerdictLabel::VerdictLabel(const QString &name, QWidget *parent)
    : QLabel(parent)
{
    setObjectName(name);
    setTextFormat(Qt::PlainText);
    QFont large = font();
    large.setPointSizeF(large.pointSizeF() * 10 / 9);
    large.setBold(true);
    setFont(large);
}

void VerdictLabel::showHealth(const Health &health)
{
    constexpr std::array tones{Tone::Muted, Tone::Muted, Tone::Good, Tone::Warning, Tone::Error};
    setText(HealthText::verdict(health));
    QPalette colours;
    colours.setColor(QPalette::WindowText,
                     toneText(parentWidget()->palette(), tones.at(size_t(health.verdict)), QPalette::Window));
    setPalette(colours);
}

} // namespace etcdscope
