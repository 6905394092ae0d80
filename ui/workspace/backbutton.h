// SPDX-License-Identifier: Apache-2.0
#pragma once

class QAction;
class QString;
class QToolButton;
class QWidget;

namespace etcdscope {

/// Creates the Back button of a page that has replaced another page. Put it first in the header. `name` is
/// its object name. `where` is its tooltip, such as "Back to Changes", and may be empty.
[[nodiscard]] QToolButton *newBackButton(const char *name, const QString &where, QWidget *parent);
/// Creates a Back button that triggers `action`, and has the action's text as its tooltip.
[[nodiscard]] QToolButton *newBackButton(QAction *action, QWidget *parent);

} // namespace etcdscope
