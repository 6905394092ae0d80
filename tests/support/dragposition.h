// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDragEnterEvent>

#include <type_traits>

namespace etcdscope {

/// The position of a drag event. Older versions of Qt only take a QPoint, and newer ones deprecate that.
using DragPosition =
    std::conditional_t<std::is_constructible_v<QDragEnterEvent, QPointF, Qt::DropActions, const QMimeData *,
                                               Qt::MouseButtons, Qt::KeyboardModifiers>,
                       QPointF, QPoint>;

} // namespace etcdscope
