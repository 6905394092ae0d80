// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

class QAction;
class QTabWidget;
class QWidget;

namespace etcdscope {

/// Makes Ctrl+PageDown and Ctrl+PageUp turn to another connection, unless the focus is on a page that has
/// several tabs of its own. A second shortcut for these keys would be ambiguous there. The window owns this
/// object.
class TabPageKeys final : public QObject
{
    Q_DISABLE_COPY_MOVE(TabPageKeys)

public:
    /// The keys trigger `next` and `previous` while `tabs` has more than one tab. Everything is borrowed.
    TabPageKeys(QWidget &window, const QTabWidget &tabs, QAction &next, QAction &previous);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    const QWidget &m_window;
    const QTabWidget &m_tabs;
    QAction &m_next;
    QAction &m_previous;
};

} // namespace etcdscope
