// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QTabBar>
#include <QTabWidget>
#include <QTimer>

class QToolButton;

namespace etcdscope {

class AlertButton;
class SessionView;
class TabEnd;
struct Environment;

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

/// The tabs of the window, with what each shows beside its name. After the last one is a button that adds
/// another.
class SessionTabs final : public QTabWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SessionTabs)

public:
    explicit SessionTabs(QWidget *parent = nullptr);

    [[nodiscard]] SessionTabBar &bar() const { return *m_bar; }
    [[nodiscard]] QToolButton &addButton() const { return *m_add; }

    /// Shows a TabMark before the name of `tab`.
    void addMark(QWidget *tab, const Environment &environment);
    /// Shows a TabEnd after the name of `tab`. Its button emits closeRequested().
    void addCloseButton(QWidget *tab);
    /// Call addCloseButton() first.
    [[nodiscard]] AlertButton &alertButton(const QWidget *tab) const;
    /// Shows the session's name, state and alert on its tab, which must have a mark and a close button.
    void updateSession(SessionView &view);

signals:
    void closeRequested(int index);

protected:
    bool event(QEvent *event) override;
    void initStyleOption(QStyleOptionTabWidgetFrame *option) const override;
    void paintEvent(QPaintEvent *event) override;

private:
    [[nodiscard]] QList<QSize> sizesOfParts() const;
    void placeButton();
    void nameCloseButton(int index);
    [[nodiscard]] TabEnd &endOf(int index) const;

    SessionTabBar *m_bar;
    QToolButton *m_add;
    QList<QSize> m_laidOutFor; ///< sizesOfParts() at the last layout request
};

} // namespace etcdscope
