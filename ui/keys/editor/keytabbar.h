// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayList>
#include <QTabBar>
#include <utility>

namespace etcdscope {

class KeySpace;

/// What a tab shows. A key and a folder may have the same name.
struct KeyTab
{
    KeyTab() = default;
    KeyTab(QByteArray key) // NOLINT(google-explicit-constructor): most tabs are those of keys
        : name(std::move(key))
    {
    }
    [[nodiscard]] static KeyTab ofFolder(const QByteArray &prefix)
    {
        KeyTab tab(prefix);
        tab.isFolder = true;
        return tab;
    }
    bool operator==(const KeyTab &) const = default;

    QByteArray name;
    bool isFolder = false;
};

/// A tab for each open key or folder. At most one is the preview tab, in italics, which is reused for the
/// next one. A dot marks an unsaved edit. The bar only shows the tabs; KeyTabs opens their keys.
class KeyTabBar final : public QTabBar
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyTabBar)

public:
    KeyTabBar(KeySpace &keys, QWidget *parent);

    [[nodiscard]] KeyTab contentAt(int index) const { return tabData(index).value<KeyTab>(); }
    [[nodiscard]] KeyTab current() const { return contentAt(currentIndex()); }
    [[nodiscard]] QList<KeyTab> tabs() const;
    [[nodiscard]] QByteArrayList keys() const; ///< without the folders
    [[nodiscard]] QList<KeyTab> pinnedTabs() const;
    [[nodiscard]] QByteArray previewKey() const { return m_preview.isFolder ? QByteArray() : m_preview.name; }

    /// Makes the tab current. What has none yet gets the preview tab, or a pinned tab if it is edited.
    void select(const KeyTab &tab);
    /// Makes the tab permanent, so that it is not reused as the preview tab is.
    void pin(const KeyTab &tab);
    void remove(const KeyTab &tab);
    /// Replaces the tab of `from` with one for `to`, at the same position.
    void rename(const QByteArray &from, const QByteArray &to);
    /// Pass false while no key or folder is shown. Then no tab is painted as selected.
    void setActive(bool isActive);
    [[nodiscard]] bool isActive() const { return m_isActive; }

    [[nodiscard]] QSize minimumSizeHint() const override;

signals:
    /// The user has selected a tab. `focusesValue` = the value's editor should get the focus.
    void keyTabSelected(const etcdscope::KeyTab &tab, bool focusesValue);
    void closeRequested(const etcdscope::KeyTab &tab);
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
    [[nodiscard]] int indexOf(const KeyTab &tab) const { return int(tabs().indexOf(tab)); }
    [[nodiscard]] QRect closeRect(int index) const;
    [[nodiscard]] QString titleOf(const QByteArray &key, const QList<KeyTab> &all) const;
    void append(const KeyTab &tab);
    [[nodiscard]] bool isEdited(const KeyTab &tab) const;
    void announceRemoval(const KeyTab &tab);
    void updateTitles();
    void updateTabDescription(int index);
    void paintTab(QPainter &painter, int index) const;

    KeySpace &m_keys;
    KeyTab m_preview;
    bool m_isActive = false;
    bool m_isChanging = false; // this class, not the user, is changing the current tab
    bool m_isDragging = false;
    int m_hoveredClose = -1;
};

} // namespace etcdscope
