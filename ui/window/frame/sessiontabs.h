// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QTabBar>
#include <QTabWidget>
#include <QTimer>

class QToolButton;

namespace etcdscope {

/// The tab bar of the window. Crowded tabs keep some letters of their names, and scroll. A middle click on a
/// tab emits tabCloseRequested().
class SessionTabBar final : public QTabBar
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SessionTabBar)

public:
    explicit SessionTabBar(QWidget *parent = nullptr);

signals:
    void tabsPlaced();
    /// Keys were dragged over a tab, which is now the current one.
    void keysDraggedOver();
    void menuRequested(int index, const QPoint &globalPosition);

protected:
    [[nodiscard]] QSize minimumTabSizeHint(int index) const override;
    void tabLayoutChange() override;
    void contextMenuEvent(QContextMenuEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dragMoveEvent(QDragMoveEvent *event) override;
    void dragLeaveEvent(QDragLeaveEvent *event) override;

private:
    QTimer m_dragPause;
    int m_dragTab = -1;
    int m_middlePressedTab = -1;
};

/// The tabs of the window. After the last one is a button that adds another.
class SessionTabs final : public QTabWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SessionTabs)

public:
    explicit SessionTabs(QWidget *parent = nullptr);

    [[nodiscard]] SessionTabBar &bar() const { return *m_bar; }
    [[nodiscard]] QToolButton &addButton() const { return *m_add; }

protected:
    bool event(QEvent *event) override;
    void initStyleOption(QStyleOptionTabWidgetFrame *option) const override;
    void paintEvent(QPaintEvent *event) override;

private:
    [[nodiscard]] QList<QSize> sizesOfParts() const;
    void placeButton();

    SessionTabBar *m_bar;
    QToolButton *m_add;
    QList<QSize> m_laidOutFor; ///< sizesOfParts() at the last layout request
};

} // namespace etcdscope
