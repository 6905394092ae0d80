// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>

class QWidget;

namespace etcdscope {

class FrameRow;
class MessageBar;

/// What a page, or one of its panes, can have. There is no place for a further strip. All but the content
/// are optional.
struct PageParts
{
    FrameRow *header = nullptr;       ///< search or title first, then New, then the menu
    QWidget *facts = nullptr;         ///< one line
    QList<MessageBar *> notices = {}; ///< they take turns, see MessageBar::showOneAtATime()
    QWidget *content = nullptr;       ///< a ListAndPage if the list has details
    QWidget *empty = nullptr;         ///< takes the place of the content; the page shows one of the two
    QList<QWidget *> notes = {};      ///< below the content, so that they never move it
    QWidget *footer = nullptr;        ///< one row, with the main button last
};

/// Lays out `page`, which must have no layout yet, and makes it the parent of the parts. A NoteLine among the
/// notes gets the usual margins. The layout has the object name "pageFrame".
void framePage(QWidget &page, const PageParts &parts);

/// Makes a pane of its own from the parts.
[[nodiscard]] QWidget *newPane(const PageParts &parts, QWidget *parent);

} // namespace etcdscope
