// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayList>
#include <QTabBar>

namespace etcdscope {

class KeySpace;

/// A tab for each open key. At most one is the preview tab, in italics, which is reused for the next key. A
/// dot marks an unsaved edit. The bar only shows the tabs; KeyTabs opens their keys.
class KeyTabBar final : public QTabBar
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyTabBar)

public:
    KeyTabBar(KeySpace &keys, QWidget *parent);

    [[nodiscard]] QByteArray keyAt(int index) const { return tabData(index).toByteArray(); }
    [[nodiscard]] QByteArrayList keys() const;
    [[nodiscard]] QByteArrayList pinnedKeys() const;
    [[nodiscard]] const QByteArray &previewKey() const { return m_preview; }

    /// Makes the key's tab current. A key without one gets the preview tab, or a pinned tab if edited.
    void select(const QByteArray &key);
    /// Gives the key a permanent tab, which is not reused for the next key as the preview tab is.
    void pin(const QByteArray &key);
    void remove(const QByteArray &key);
    /// Replaces the tab of `from` with a pinned tab for `to`, at the same position.
    void rename(const QByteArray &from, const QByteArray &to);
    /// Pass false while no key is shown. Then no tab is painted as selected.
    void setActive(bool isActive);
    [[nodiscard]] bool isActive() const { return m_isActive; }

    [[nodiscard]] QSize minimumSizeHint() const override;

signals:
    /// The user has selected a tab. `focusesValue` = the value's editor should get the focus.
    void keyTabSelected(const QByteArray &key, bool focusesValue);
    void closeRequested(const QByteArray &key);
    /// The key has no tab any more.
    void keyTabRemoved(const QByteArray &key);
    void countChanged();

protected:
    [[nodiscard]] QSize tabSizeHint(int index) const override;
    void paintEvent(QPaintEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void leaveEvent(QEvent *event) override;

private:
    [[nodiscard]] int indexOf(const QByteArray &key) const { return int(keys().indexOf(key)); }
    [[nodiscard]] QRect closeRect(int index) const;
    [[nodiscard]] QString titleOf(const QByteArray &key, const QByteArrayList &all) const;
    void append(const QByteArray &key);
    void updateTitles();
    void updateTabDescription(int index);
    void paintTab(QPainter &painter, int index) const;

    KeySpace &m_keys;
    QByteArray m_preview;
    bool m_isActive = false;
    bool m_isChanging = false; // this class, not the user, is changing the current tab
    bool m_isDragging = false;
    int m_hoveredClose = -1;
};

} // namespace etcdscope
