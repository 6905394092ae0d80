// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>

class QWidget;

namespace etcdscope {

class FrameRow;
class MessageBar;

/// The parts of a page or pane, top to bottom. No other rows are allowed. Only `content` is required.
struct PageParts
{
    FrameRow *header = nullptr;       ///< holds the search field or title, a New button, then the menu
    QWidget *facts = nullptr;         ///< one line of metadata
    QList<MessageBar *> notices = {}; ///< only one is visible, see MessageBar::showOneAtATime()
    QWidget *content = nullptr;       ///< the main area; use a ListAndPage for a list with a details pane
    QWidget *empty = nullptr;         ///< the empty state; the page shows either this or `content`
    QList<QWidget *> notes = {};      ///< below the content, so that showing one does not shift it
    QWidget *footer = nullptr;        ///< one row, with the main button last
};

/// Lays out `page`, which must have no layout yet, and makes it the parent of the parts. A NoteLine among the
/// notes becomes a row of the page. The layout has the object name "pageFrame".
void framePage(QWidget &page, const PageParts &parts);

[[nodiscard]] QWidget *newPane(const PageParts &parts, QWidget *parent);

} // namespace etcdscope
