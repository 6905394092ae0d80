// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/actionregistry.h"

#include <QAction>
#include <QKeySequence>
#include <QList>
#include <QWidget>

#include <algorithm>
#include <utility>

namespace etcdscope::shortcutcheck {

inline bool shareShortcut(const QAction &a, const QAction &b)
{
    const auto mine = a.shortcuts();
    const auto theirs = b.shortcuts();
    return std::ranges::any_of(mine, [&theirs](const QKeySequence &one) {
        return std::ranges::any_of(theirs, [&one](const QKeySequence &other) {
            // A chord that begins with a whole shortcut of another action can never be typed to its end.
            return !one.isEmpty() && !other.isEmpty() &&
                   (one.matches(other) != QKeySequence::NoMatch ||
                    other.matches(one) != QKeySequence::NoMatch);
        });
    });
}

/// Whether Qt offers a key press to `action`, owned by `owner`, while `other` has the focus.
inline bool reachesInto(const QAction &action, const QWidget &owner, const QWidget &other)
{
    switch (action.shortcutContext()) {
    case Qt::ApplicationShortcut:
        return true;
    case Qt::WindowShortcut:
        return owner.window() == other.window();
    case Qt::WidgetWithChildrenShortcut:
        return &owner == &other || owner.isAncestorOf(&other);
    case Qt::WidgetShortcut:
        return &owner == &other;
    }
    return false;
}

/// The main window never has the focus itself. Such a shortcut names a key that the focused widget handles.
inline bool isOnlyShown(const QAction &action)
{
    return action.shortcutContext() == Qt::WidgetShortcut && action.parent()->inherits("QMainWindow");
}

inline bool overlap(const QAction &a, const QAction &b)
{
    const auto *ownerOfA = qobject_cast<const QWidget *>(a.parent());
    const auto *ownerOfB = qobject_cast<const QWidget *>(b.parent());
    if (!ownerOfA || !ownerOfB || isOnlyShown(a) != isOnlyShown(b))
        return false;
    // WidgetShortcut needs the focus on its very widget; the other one then has to reach it there.
    if (a.shortcutContext() == Qt::WidgetShortcut)
        return reachesInto(b, *ownerOfB, *ownerOfA);
    if (b.shortcutContext() == Qt::WidgetShortcut)
        return reachesInto(a, *ownerOfA, *ownerOfB);
    return reachesInto(a, *ownerOfA, *ownerOfB) || reachesInto(b, *ownerOfB, *ownerOfA);
}

/// Returns pairs of enabled actions that have the same shortcut in overlapping scopes. There should be none.
inline QList<std::pair<QAction *, QAction *>> conflictsIn(const ActionRegistry &registry)
{
    const QList<QAction *> actions = registry.actions();
    QList<std::pair<QAction *, QAction *>> found;
    for (qsizetype i = 0; i < actions.size(); ++i) {
        for (qsizetype k = i + 1; k < actions.size(); ++k) {
            QAction *a = actions[i];
            QAction *b = actions[k];
            if (a->isEnabled() && b->isEnabled() && shareShortcut(*a, *b) && overlap(*a, *b))
                found.emplaceBack(a, b);
        }
    }
    return found;
}

} // namespace etcdscope::shortcutcheck
