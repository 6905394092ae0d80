// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/workspacerail.h"

#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"
#include "ui/window/frame/alertbutton.h"

#include <QBoxLayout>
#include <QButtonGroup>
#include <QPainter>
#include <QStyleOption>
#include <QToolButton>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int railWidth = 60;
constexpr int narrowWidth = 44;
constexpr int entryHeight = 46;
constexpr int iconSide = 20;
constexpr int edge = 3;

/// Icon over title; the current one has a pale ground and an edge in the accent colour.
class RailButton final : public QToolButton
{
public:
    using QToolButton::QToolButton;

    [[nodiscard]] QSize sizeHint() const override
    {
        if (toolButtonStyle() == Qt::ToolButtonIconOnly)
            return {narrowWidth - 4, iconSide + 16};
        return {std::max(railWidth - 5, fontMetrics().horizontalAdvance(text()) + 12),
                std::max(entryHeight, iconSide + fontMetrics().height() + 12)};
    }

    void setBadge(qint64 number)
    {
        m_badge = number == 0 ? QString() : number > 999 ? QStringLiteral("999+") : QString::number(number);
        setAccessibleDescription(m_badge);
        update();
    }

    void setAlert(const Alert &alert)
    {
        m_severity = alert.severity;
        setAccessibleDescription(alert ? alert.summary : m_badge);
        update();
    }

private:
    void paintBadge(QPainter &painter) const
    {
        if (m_severity != Severity::Note) {
            const QRect place = QStyle::alignedRect(layoutDirection(), Qt::AlignTop | Qt::AlignRight,
                                                    {14, 14}, rect().adjusted(1, 1, -1, -1));
            return paintAlertMark(painter, place, m_severity, palette());
        }
        if (m_badge.isEmpty())
            return;
        const int side = fontMetrics().height();
        const QRect place =
            QStyle::alignedRect(layoutDirection(), Qt::AlignTop | Qt::AlignRight,
                                {std::max(side, fontMetrics().horizontalAdvance(m_badge) + 6), side}, rect());
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(palette().brush(QPalette::Active, QPalette::Highlight));
        painter.drawRoundedRect(place, side / 2.0, side / 2.0);
        painter.setBrush(Qt::NoBrush);
        painter.setPen(palette().color(QPalette::Active, QPalette::HighlightedText));
        painter.drawText(place, Qt::AlignCenter, m_badge);
    }

    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        const QPalette colours = palette();
        const bool isTouched = underMouse() && isEnabled();
        if (isChecked())
            painter.fillRect(rect(), colours.color(QPalette::Inactive, QPalette::Highlight));
        else if (isTouched)
            painter.fillRect(
                rect(), blended(colours.color(QPalette::Window), colours.color(QPalette::WindowText), 0.06));
        if (isChecked())
            painter.fillRect(QStyle::visualRect(layoutDirection(), rect(), QRect(0, 0, edge, height())),
                             colours.color(QPalette::Active, QPalette::Highlight));
        const bool hasTitle = toolButtonStyle() != Qt::ToolButtonIconOnly;
        const int both = iconSide + (hasTitle ? 4 + fontMetrics().height() : 0);
        const int top = (height() - both) / 2;
        icon().paint(&painter, QRect((width() - iconSide) / 2, top, iconSide, iconSide), Qt::AlignCenter,
                     isEnabled() ? QIcon::Normal : QIcon::Disabled);
        painter.setPen(colours.color(isEnabled() ? QPalette::Normal : QPalette::Disabled,
                                     isChecked() ? QPalette::WindowText : QPalette::PlaceholderText));
        if (hasTitle)
            painter.drawText(QRect(0, top + iconSide + 4, width(), fontMetrics().height()), Qt::AlignCenter,
                             text());
        paintBadge(painter);
        if (hasFocus()) {
            QStyleOptionFocusRect focus;
            focus.initFrom(this);
            focus.rect = rect().adjusted(2, 2, -2, -2);
            style()->drawPrimitive(QStyle::PE_FrameFocusRect, &focus, &painter, this);
        }
    }

    QString m_badge;
    Severity m_severity = Severity::Note;
};

} // namespace

WorkspaceRail::WorkspaceRail(QWidget *parent)
    : QWidget(parent)
    , m_group(new QButtonGroup(this))
    , m_layout(new QVBoxLayout(this))
{
    setObjectName(QStringLiteral("session.rail"));
    setAccessibleName(tr("Pages"));
    m_group->setExclusive(true);
    m_layout->setContentsMargins(0, 4, 4, 4);
    m_layout->setSpacing(2);
    m_layout->addStretch();
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored); // where it is too high, it loses its titles
    connect(m_group, &QButtonGroup::idToggled, this, [this](int index, bool checked) {
        if (checked)
            emit chosen(index);
    });
}

int WorkspaceRail::addEntry(const QByteArray &id, const QString &title, const QIcon &icon,
                            const QString &shortcut)
{
    const int index = int(m_group->buttons().size());
    auto *button = new RailButton(this);
    QFont small = button->font();
    small.setPointSizeF(small.pointSizeF() * 8 / 9);
    button->setFont(small);
    button->setObjectName(QStringLiteral("session.rail.%1").arg(QString::fromLatin1(id)));
    button->setAccessibleName(title);
    button->setText(title);
    button->setIcon(icon);
    button->setCheckable(true);
    button->setToolButtonStyle(Qt::ToolButtonTextUnderIcon);
    button->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_toolTips.append(shortcut.isEmpty() ? title : tr("%1 (%2)").arg(title, shortcut));
    button->setToolTip(plainToolTip(m_toolTips.last()));
    m_group->addButton(button, index);
    m_layout->insertWidget(index, button);
    return index;
}

void WorkspaceRail::setCurrent(int index)
{
    const QSignalBlocker quiet(m_group);
    m_group->button(index)->setChecked(true);
}

int WorkspaceRail::heightWithTitles() const
{
    return int(m_group->buttons().size()) *
               (std::max(entryHeight, iconSide + fontMetrics().height() + 12) + 2) +
           8;
}

void WorkspaceRail::setNarrow(bool narrow)
{
    const auto buttons = m_group->buttons();
    for (QAbstractButton *button : buttons)
        static_cast<QToolButton *>(button)->setToolButtonStyle(narrow ? Qt::ToolButtonIconOnly
                                                                      : Qt::ToolButtonTextUnderIcon);
}

void WorkspaceRail::setUnavailable(int index, const QString &reason)
{
    QAbstractButton *button = m_group->button(index);
    button->setEnabled(reason.isEmpty());
    button->setToolTip(plainToolTip(
        reason.isEmpty() ? m_toolTips[index] : tr("%1\nNot available: %2").arg(m_toolTips[index], reason)));
}

void WorkspaceRail::setAlert(int index, const Alert &alert)
{
    auto *const button = static_cast<RailButton *>(m_group->button(index));
    button->setAlert(alert);
    button->setToolTip(plainToolTip(alert ? m_toolTips[index] + u'\n' + alert.summary : m_toolTips[index]));
}

void WorkspaceRail::setBadge(int index, qint64 number)
{
    static_cast<RailButton *>(m_group->button(index))->setBadge(number);
}

} // namespace etcdscope
