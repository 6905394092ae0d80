// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/accessibility/announce.h"

#include "ui/widgets/accessibility/accessibility.h"

#include <QAccessible>
#include <QElapsedTimer>
#include <QPointer>
#include <QTimer>
#include <QWidget>

#include <algorithm>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

/// Speaks for one window, one text at a time.
class Announcer final : public QWidget
{
public:
    explicit Announcer(QWidget *window)
        : QWidget(window)
    {
        setAccessibleRole(*this, QAccessible::Notification);
        setObjectName(QStringLiteral("announcer"));
        hide();
        m_clock.start();
        m_turns.setInterval(turnTime);
        connect(&m_turns, &QTimer::timeout, this, [this] { takeTurn(); });
    }

    void add(QWidget &widget, const QString &text)
    {
        const qint64 now = m_clock.elapsed();
        std::erase_if(m_sources, [now](const Source &source) {
            return !source.widget || (source.waiting.isEmpty() && now > source.restsUntil + calmTime);
        });
        auto source =
            std::ranges::find_if(m_sources, [&](const Source &one) { return one.widget == &widget; });
        if (source == m_sources.end())
            source = m_sources.insert(source, Source{.widget = &widget});
        source->waiting = text == source->spoken ? QString() : text;
        if (!m_turns.isActive())
            m_turns.start();
    }

private:
    // All times are in milliseconds.
    static constexpr int turnTime = 300; // a move of the focus is spoken first, and would cut the text short
    static constexpr qint64 shortestRest = 1'000;
    static constexpr qint64 longestRest = 30'000;
    static constexpr qint64 calmTime = 2'000; // a source that is silent this long after its rest starts anew

    struct Source
    {
        QPointer<QWidget> widget;
        QString waiting = {};
        QString spoken = {};
        qint64 rest = 0;
        qint64 restsUntil = 0;
    };

    void takeTurn()
    {
        bool waits = false;
        for (Source &source : m_sources) {
            if (!source.widget || !source.widget->isVisible())
                source.waiting.clear();
            if (source.waiting.isEmpty())
                continue;
            waits = true;
            if (m_clock.elapsed() < source.restsUntil)
                continue;
            source.rest = std::clamp(2 * source.rest, shortestRest, longestRest);
            source.restsUntil = m_clock.elapsed() + source.rest;
            source.spoken = std::exchange(source.waiting, {});
            return speak(source.spoken);
        }
        if (!waits)
            m_turns.stop();
    }

    void speak(const QString &text)
    {
        setAccessibleName(text);
#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
        QAccessibleAnnouncementEvent event(window(), text);
#elif defined(Q_OS_WIN)
        // Qt makes a notification of UI Automation only of this event. For an alert it plays a sound.
        QAccessibleValueChangeEvent event(this, text);
#elif defined(Q_OS_MACOS)
        QAccessibleEvent event(this, QAccessible::Alert);
#else
        // Orca ignores an alert that does not take the focus. It speaks a notification that appears.
        QAccessibleEvent event(this, QAccessible::ObjectShow);
#endif
        QAccessible::updateAccessibility(&event);
    }

    QElapsedTimer m_clock;
    QTimer m_turns;
    std::vector<Source> m_sources;
};

} // namespace

void announce(QWidget &source, const QString &text)
{
    if (!source.window()->isVisible())
        return;
    auto *const found = dynamic_cast<Announcer *>(
        source.window()->findChild<QWidget *>(QStringLiteral("announcer"), Qt::FindDirectChildrenOnly));
    (found ? found : new Announcer(source.window()))->add(source, text);
}

} // namespace etcdscope
