// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/editor/tabcapture.h"
#include "ui/widgets/style/palette.h"

#include <QAbstractButton>
#include <QAccessible>
#include <QApplication>
#include <QButtonGroup>
#include <QHash>
#include <QImage>
#include <QMap>
#include <QPaintEngine>
#include <QPainter>
#include <QPlainTextEdit>
#include <QPointer>
#include <QSet>
#include <QTest>

#include <algorithm>
#include <utility>
#include <vector>

namespace etcdscope {

/// Something to paint on that keeps no picture, but the place and colour of every text.
class PaintedTexts final : public QPaintDevice, private QPaintEngine
{
public:
    struct Text
    {
        QString words;
        QRect place;
        QColor colour;
    };

    explicit PaintedTexts(QWidget &widget)
        : QPaintEngine(AllFeatures)
        , m_like(widget.size(), QImage::Format_Mono)
    {
        widget.render(this, {}, {}, {});
    }

    std::vector<Text> texts;

private:
    QPaintEngine *paintEngine() const override { return const_cast<PaintedTexts *>(this); }
    int metric(PaintDeviceMetric which) const override
    {
        switch (which) {
        case PdmWidth:
            return m_like.width();
        case PdmHeight:
            return m_like.height();
        case PdmDepth:
            return 32;
        case PdmDevicePixelRatio:
            return 1;
        case PdmDevicePixelRatioScaled:
            return int(devicePixelRatioFScale());
        default:
            return m_like.logicalDpiX();
        }
    }

    bool begin(QPaintDevice *) override { return true; }
    bool end() override { return true; }
    Type type() const override { return User; }
    void updateState(const QPaintEngineState &) override {}
    void drawPixmap(const QRectF &, const QPixmap &, const QRectF &) override {}
    void drawPath(const QPainterPath &) override {}
    void drawPolygon(const QPointF *, int, PolygonDrawMode) override {}
    void drawPolygon(const QPoint *, int, PolygonDrawMode) override {}
    void drawTextItem(const QPointF &at, const QTextItem &item) override
    {
        const QPainter &by = *painter();
        QRegion place(
            QRectF(at.x(), at.y() - item.ascent(), item.width(), item.ascent() + item.descent()).toRect());
        if (by.hasClipping())
            place &= by.clipRegion();
        if (item.text().isEmpty() || !item.text().trimmed().isEmpty())
            texts.push_back(
                {item.text(), by.deviceTransform().mapRect(place.boundingRect()), by.pen().color()});
    }

    QImage m_like;
};

/// Looks at views as somebody would who has no mouse, or does not see well, or not at all.
class ViewAudit final
{
public:
    /// Examines what `window` shows now. `view` names it in the findings.
    void examine(QWidget &window, const QString &view)
    {
        m_view = view;
        QWidgetList shown = window.findChildren<QWidget *>();
        shown.removeIf([&](const QWidget *one) { return !one->isVisible() || one->window() != &window; });
        // The page under a sheet is out of reach on purpose.
        for (const QWidget *const layer : window.findChildren<QWidget *>(QStringLiteral("sheetLayer"))) {
            shown.removeIf([layer](const QWidget *one) {
                return layer->isVisible() && layer->parentWidget()->isAncestorOf(one) &&
                       !layer->isAncestorOf(one);
            });
        }
        shown += &window;
        for (const QWidget *const widget : std::as_const(shown))
            classes += QByteArray(widget->metaObject()->className()).replace("etcdscope::", "");
        examineTexts(window, shown);
        for (QWidget *const widget : std::as_const(shown)) {
            if (isControl(*widget))
                examineMeaning(*widget);
        }
        if (!window.inherits("QMenu")) // it has one stop, and marks its current entry
            examineTabbing(window, shown);
    }

    /// One line for each thing that is wrong, with the first view in which it was.
    [[nodiscard]] QStringList findings() const { return m_findings.values(); }

    QSet<QByteArray> classes; ///< of all widgets that were seen
    QSet<QString> focused;    ///< the controls whose focus was looked at
    int textCount = 0;

private:
    static QString nameOf(const QWidget &widget)
    {
        const QWidget *named = widget.parentWidget();
        while (named && named->objectName().isEmpty())
            named = named->parentWidget();
        return QStringLiteral("%1 '%2' in '%3'")
            .arg(QLatin1String(widget.metaObject()->className()), widget.objectName(),
                 named ? named->objectName() : QString());
    }

    static bool isControl(const QWidget &widget)
    {
        return (widget.focusPolicy() & Qt::TabFocus && !widget.focusProxy()) ||
               (qobject_cast<const QAbstractButton *>(&widget) && !widget.inherits("QTableCornerButton"));
    }

    void find(const QWidget &widget, const QString &what, const QString &example = {})
    {
        const QString finding = nameOf(widget) + u' ' + what;
        if (!m_findings.contains(finding))
            m_findings[finding] = QStringLiteral("%1 %2 (%3)").arg(finding, example, m_view);
    }

    void examineMeaning(QWidget &widget)
    {
        const QAccessibleInterface *const seen = QAccessible::queryAccessibleInterface(&widget);
        if (seen->text(QAccessible::Name).trimmed().isEmpty())
            find(widget, QStringLiteral("has no name"));
        if (QList{QAccessible::NoRole, QAccessible::Client, QAccessible::Border, QAccessible::Pane}.contains(
                seen->role()))
            find(widget, QStringLiteral("has no role"));
        if (widget.focusPolicy() & Qt::TabFocus && seen->parent() && seen->parent()->indexOfChild(seen) < 0)
            find(widget, QStringLiteral("is not listed by its parent"));
        // The lists of addresses and prefixes are form fields: they hold no tabs, and a field follows them.
        const auto *const text = qobject_cast<QPlainTextEdit *>(&widget);
        if (text && !text->isReadOnly() && !capturesTab(widget) && !widget.objectName().startsWith(u"form."))
            find(widget, QStringLiteral("lets Tab out while the user types"));
        if (capturesTab(widget) && !seen->text(QAccessible::Description).contains(u"Esc"))
            find(widget, QStringLiteral("does not say how to leave it"));
        const QAccessible::State state = seen->state();
        const auto *const button = qobject_cast<QAbstractButton *>(&widget);
        if (bool(state.disabled) == widget.isEnabled() || state.invisible ||
            (widget.focusPolicy() & Qt::TabFocus && !state.focusable) ||
            (button &&
             (bool(state.checked) != button->isChecked() || bool(state.checkable) != button->isCheckable())))
            find(widget, QStringLiteral("has a wrong state"));
    }

    /// WCAG 2 asks for 4.5:1, except in what is disabled. The ground is the most frequent colour behind a
    /// text.
    void examineTexts(QWidget &window, const QWidgetList &shown)
    {
        const QImage picture = window.grab().toImage();
        for (QWidget *const widget : shown) {
            const QRect visible = widget->visibleRegion().boundingRect();
            if (!widget->isEnabled() || visible.isEmpty())
                continue;
            const QColor disabled = widget->palette().color(QPalette::Disabled, QPalette::Text);
            const PaintedTexts painted(*widget);
            for (const PaintedTexts::Text &text : painted.texts) {
                const QRect place = (text.place & visible).translated(widget->mapTo(&window, QPoint()));
                const QWidget *const front = window.childAt(place.center());
                if (place.width() < 4 || place.height() < 8 || text.colour == disabled ||
                    (front && front != widget && !front->isAncestorOf(widget)))
                    continue;
                ++textCount;
                const QColor ground = groundOf(picture, place);
                const double contrast =
                    contrastRatio(blended(ground, text.colour, text.colour.alphaF()), ground);
                if (contrast < 4.5)
                    find(*widget,
                         QStringLiteral("has %1 on %2, %3:1")
                             .arg(text.colour.name(QColor::HexArgb), ground.name())
                             .arg(contrast, 0, 'f', 2),
                         text.words);
            }
        }
    }

    static QColor groundOf(const QImage &picture, const QRect &text)
    {
        const QRect place = text & picture.rect();
        QHash<QRgb, int> counts;
        for (int y = place.top(); y <= place.bottom(); ++y) {
            for (int x = place.left(); x <= place.right(); x += 1 + place.width() / 40)
                ++counts[picture.pixel(x, y)];
        }
        return counts.isEmpty() ? QColor() : QColor(std::max_element(counts.cbegin(), counts.cend()).key());
    }

    /// Presses Tab until the focus has come round. It must have been at every control.
    void examineTabbing(QWidget &window, const QWidgetList &shown)
    {
        const QList<QPointer<QWidget>> controls(shown.begin(), shown.end());
        const QPointer<QWidget> before = window.focusWidget();
        QWidgetList reached = goRound(window, Qt::Key_Tab);
        QStringList way;
        for (const QWidget *const stop : std::as_const(reached))
            way += stop->objectName();
        for (QWidget *const widget : controls) {
            if (widget && widget->isVisible() && widget->isEnabled() && isControl(*widget) &&
                !reached.contains(widget) && !hasOtherWay(*widget, reached))
                find(*widget, QStringLiteral("is not reached with Tab"), std::exchange(way, {}).join(u' '));
        }
        if (before)
            before->setFocus();
    }

    QWidgetList goRound(QWidget &window, Qt::Key key)
    {
        QWidgetList stops;
        while (true) {
            if (window.focusWidget() && capturesTab(*window.focusWidget()))
                QTest::keyClick(window.focusWidget(), Qt::Key_M, Qt::ControlModifier);
            QTest::keyClick(window.focusWidget() ? window.focusWidget() : &window, key);
            QWidget *const now = window.focusWidget();
            if (!now || stops.contains(now))
                return stops;
            stops += now;
            if (focused.contains(nameOf(*now)))
                continue;
            QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
            examineFocus(*now);
            for (qsizetype i = 0; !now->isVisible() && i < stops.size(); ++i)
                stops[i]->setFocus(Qt::TabFocusReason); // it is there only while its field has the focus
            now->setFocus(Qt::TabFocusReason);
        }
    }

    /// The arrows move within a group of buttons. Some buttons only repeat a key: Ctrl+O and Ctrl+W open and
    /// close tabs, and a field is cleared like any text.
    static bool hasOtherWay(const QWidget &widget, const QWidgetList &reached)
    {
        const auto *const button = qobject_cast<const QAbstractButton *>(&widget);
        if (!button)
            return false;
        if (button->group())
            return std::ranges::any_of(button->group()->buttons(),
                                       [&](QWidget *one) { return reached.contains(one); });
        if (button->objectName() == u"connections.button.open" ||
            button->objectName() == u"connections.rowMenu") // Enter and the Menu key on their row
            return true;
        return button->objectName() == u"searchClear" || button->parent()->inherits("QTabBar") ||
               button->parent()->inherits("etcdscope::TabEnd") || button->parent()->inherits("QLineEdit");
    }

    /// With the focus, at least as much as a text cursor must differ by 3:1 from the picture without.
    void examineFocus(QWidget &widget)
    {
        constexpr int leastPixels = 10;
        focused += nameOf(widget);
        if (!QAccessible::queryAccessibleInterface(&widget)->state().focused)
            find(widget, QStringLiteral("does not say that it has the focus"));
        const QRect place(widget.mapTo(widget.window(), QPoint()), widget.size());
        const QImage with = widget.window()->grab(place).toImage();
        widget.clearFocus();
        const QImage without = widget.window()->grab(place).toImage();
        int pixels = 0;
        for (int y = 0; y < with.height() && pixels < leastPixels; ++y) {
            for (int x = 0; x < with.width(); ++x)
                pixels += with.pixel(x, y) != without.pixel(x, y) &&
                          contrastRatio(with.pixelColor(x, y), without.pixelColor(x, y)) >= 3;
        }
        if (pixels < leastPixels)
            find(widget, QStringLiteral("does not show its focus"));
    }

    QString m_view;
    QMap<QString, QString> m_findings;
};

} // namespace etcdscope
