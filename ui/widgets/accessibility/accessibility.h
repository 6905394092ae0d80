// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QAccessible>

class QLabel;
class QWidget;

namespace etcdscope {

/// Changes three things in the whole program. Stacks of pages are not spoken, because they are only layout. A
/// list that gets the focus has its current row spoken. The focus shows as an edge on the current row of a
/// list, and for users of the keyboard as a line around a text. It also calls
/// installReadOnlyHint(). Further calls do nothing.
void installAccessibility();

/// Says what a self-made widget is to a screen reader. Call it before the widget gets an accessible name.
/// While the widget has no such name, the text of `title` is its name. `title` is a part of the widget.
void setAccessibleRole(QWidget &widget, QAccessible::Role role, QLabel *title = nullptr);

} // namespace etcdscope
