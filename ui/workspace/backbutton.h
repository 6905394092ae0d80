// SPDX-License-Identifier: Apache-2.0
#pragma once

class QAction;
class QString;
class QToolButton;
class QWidget;

namespace etcdscope {

/// The button that leaves a page which has taken the place of another. It comes first in the header.
/// `name` is its object name. `where` is its tooltip, such as "Back to Changes", and may be empty.
[[nodiscard]] QToolButton *newBackButton(const char *name, const QString &where, QWidget *parent);
/// The same for an action, whose text says where it leads.
[[nodiscard]] QToolButton *newBackButton(QAction *action, QWidget *parent);

} // namespace etcdscope
