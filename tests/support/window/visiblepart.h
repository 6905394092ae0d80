// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

namespace etcdscope {

namespace detail {

// Waits call this a hundred times a second. findChildren() would test the type and the name of every object.
inline QWidget *firstVisible(const QWidget &parent, QLatin1String name, const QMetaObject &type)
{
    const QObjectList &children = parent.children();
    for (QObject *const *child = children.data(), *const *end = child + children.size(); child != end;
         ++child) {
        if (!(*child)->isWidgetType())
            continue;
        auto *const widget = static_cast<QWidget *>(*child);
        if (widget->isVisible() && widget->objectName() == name && type.cast(widget))
            return widget;
        // A hidden widget can have a visible dialog.
        if (QWidget *const found = firstVisible(*widget, name, type))
            return found;
    }
    return nullptr;
}

} // namespace detail

/// The first visible widget below `root` with this object name and type. Null if there is none.
template<class T = QWidget> [[nodiscard]] T *visiblePart(const QWidget &root, const char *name)
{
    return static_cast<T *>(detail::firstVisible(root, QLatin1String(name), T::staticMetaObject));
}

} // namespace etcdscope
