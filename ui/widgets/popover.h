// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QPointer>
#include <QWidget>

namespace etcdscope {

/// A small form that floats above a page and moves nothing on it. It closes with Escape, and when the user
/// clicks or moves the focus elsewhere. Unlike a Qt::Popup it stays while a dialog asks something.
class Popover final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Popover)

public:
    /// The popover opens below `anchor`, at the trailing edge of `page`. A click on `opener` does not close
    /// it, because that button handles the click. Both widgets must be inside `page` when it opens.
    Popover(QWidget &anchor, QWidget &opener, QWidget *page);

    void open();
    void dismiss();

private:
    bool event(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void updatePosition();

    QWidget &m_anchor;
    QWidget &m_opener;
    QPointer<QWidget> m_formerFocus;
};

} // namespace etcdscope
