// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/fields/filterfield.h"

#include "ui/widgets/keyhint.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"

#include <QAction>
#include <QApplication>
#include <QKeyEvent>
#include <QPainter>
#include <QStyle>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int filterLensSide = 14;

/// Whether the innermost widget around the focus that handles Ctrl+F also holds `field`.
bool findLeadsTo(const QWidget &field)
{
    const auto finds = [](const QAction *action) {
        return action->isEnabled() && action->shortcuts().contains(QKeySequence(QKeySequence::Find));
    };
    for (const QWidget *around = field.window()->focusWidget(); around; around = around->parentWidget()) {
        if (around->property(FilterField::takesFindProperty).toBool() ||
            std::ranges::any_of(around->actions(), finds))
            return around->isAncestorOf(&field);
    }
    return false;
}

} // namespace

FilterField::FilterField(QWidget *parent)
    : QLineEdit(parent)
{
    setObjectName(QStringLiteral("filterField"));
    setAccessibleName(tr("Filter"));
    setPlaceholderText(tr("Filter"));
    setClearButtonEnabled(true);
    connect(this, &QLineEdit::textChanged, this, &FilterField::arrange);
    arrange();
}

void FilterField::showFindShortcut()
{
    m_hint = new KeyHint(
        QKeySequence(QKeyCombination(Qt::CTRL, Qt::Key_F)).toString(QKeySequence::NativeText), this);
    m_hint->setAttribute(Qt::WA_TransparentForMouseEvents);
    // Queued, because the focus also leaves a field that is half destroyed.
    connect(
        qApp, &QApplication::focusChanged, this,
        [this] {
            if (isVisible())
                arrange();
        },
        Qt::QueuedConnection);
    arrange();
}

void FilterField::setControls(QWidget *controls)
{
    setClearButtonEnabled(false); // it would stand in the same place
    m_controls = controls;
    controls->setParent(this);
    controls->setCursor(Qt::ArrowCursor);
    controls->show();
    arrange();
}

void FilterField::arrange()
{
    constexpr int lead = filterLensSide + 4;
    int end = width() - 3;
    const auto put = [&](QWidget &part) {
        const QSize size = part.sizeHint().boundedTo({width(), height() - 4});
        end -= size.width();
        part.setGeometry(QStyle::visualRect(layoutDirection(), rect(),
                                            {QPoint(end, (height() - size.height()) / 2), size}));
    };
    if (m_controls)
        put(*m_controls);
    const int tail = width() - 3 - end;
    if (m_hint) {
        end -= 2;
        put(*m_hint);
        m_hint->setVisible(text().isEmpty() && findLeadsTo(*this) &&
                           lead + 12 + fontMetrics().horizontalAdvance(placeholderText()) < end);
    }
    const QMargins margins = isRightToLeft() ? QMargins(tail, 0, lead, 0) : QMargins(lead, 0, tail, 0);
    if (margins != textMargins())
        setTextMargins(margins);
}

void FilterField::paintEvent(QPaintEvent *event)
{
    QLineEdit::paintEvent(event);
    QPainter painter(this);
    const QRect lens(7, (height() - filterLensSide) / 2, filterLensSide, filterLensSide);
    paintGlyph(painter, QStyle::visualRect(layoutDirection(), rect(), lens), Glyph::Search,
               toneText(palette(), Tone::Muted));
}

bool FilterField::event(QEvent *event)
{
    // Escape is ours before it is a shortcut or closes a dialog, as long as there is something to clear.
    if (event->type() == QEvent::ShortcutOverride && !text().isEmpty()) {
        const auto *const key = static_cast<QKeyEvent *>(event);
        if (key->key() == Qt::Key_Escape && key->modifiers() == Qt::NoModifier)
            event->accept();
    }
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest ||
        event->type() == QEvent::LayoutDirectionChange || event->type() == QEvent::Show)
        arrange();
    return QLineEdit::event(event);
}

void FilterField::keyPressEvent(QKeyEvent *event)
{
    if (event->modifiers() == Qt::NoModifier || event->modifiers() == Qt::KeypadModifier) {
        switch (event->key()) {
        case Qt::Key_Escape:
            if (text().isEmpty())
                emit left();
            else
                clear();
            return;
        case Qt::Key_Down:
        case Qt::Key_PageDown:
            emit listRequested();
            return;
        default:
            break;
        }
    }
    QLineEdit::keyPressEvent(event);
}

} // namespace etcdscope
