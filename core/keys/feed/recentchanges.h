// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

#include <QObject>
#include <QTimer>

#include <functional>

namespace etcdscope {

/// Says which changes are recent, so that views can highlight them and let them fade. A change is recent for
/// up to one and a half seconds. A LiveFeed owns this object, and calls startFading() after each batch of
/// changes. No timer runs once all changes have faded.
class RecentChanges final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RecentChanges)

public:
    /// `newest` returns the position of the newest change. It is called at each step of fading.
    explicit RecentChanges(std::function<Position()> newest);

    /// Changes above this position are recent. Invalid until reset() or fading gives it a value.
    [[nodiscard]] Position since() const { return m_since; }
    /// Nothing up to `position` is recent from now on. Emits no signal.
    void reset(Position position) { m_since = m_next = position; }
    /// Call it after each batch of changes.
    void startFading();

signals:
    /// A step of fading is done, and since() may have moved on.
    void faded();

private:
    void fade();

    const std::function<Position()> m_newest;
    QTimer m_timer;
    Position m_since;
    Position m_next; // becomes m_since at the next step
};

} // namespace etcdscope
