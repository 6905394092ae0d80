// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QPointer>
#include <QWidget>

class QSplitter;

namespace etcdscope {

/// A list on the left and the page of what is chosen there on the right, with a movable line between them.
/// Where there is no room for both, one of them is shown: at first the list.
class ListAndPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ListAndPage)

public:
    /// Takes both parts. `name` is the object name of the splitter, under which its state is remembered.
    ListAndPage(const QString &name, QWidget *list, QWidget *page, QWidget *parent = nullptr);

    /// Returns the innermost one that contains `part`, or null.
    [[nodiscard]] static ListAndPage *around(const QWidget &part);

    /// Makes the list so many pixels wide. It keeps that width when the window is resized.
    void setListWidth(int width);
    /// The width that the page can leave to the list.
    [[nodiscard]] int maxListWidth() const;
    /// Gives the page the whole width, until turnToList().
    void hideList();
    /// Sets the widths that both parts need to stand side by side, in pixels.
    void setLeastWidths(int list, int page);
    [[nodiscard]] QSplitter &splitter() const { return *m_splitter; }
    /// Whether there is only room for one part.
    [[nodiscard]] bool isNarrow() const { return m_isNarrow; }
    /// Shows this part where there is only room for one. Call this before the keyboard goes there.
    void turnToList() { turnTo(false); }
    void turnToPage() { turnTo(true); }

    /// While this is on, the list has the whole width, and the page takes its place after turnToPage().
    void setListAlone(bool isAlone);
    /// Whether the page stands in the place of a list that is alone or has no room beside it.
    [[nodiscard]] bool coversList() const { return (m_isAlone || m_isNarrow) && m_showsPage; }
    [[nodiscard]] bool showsOnlyList() const
    {
        return (m_isAlone || m_isNarrow) && !m_showsPage && !m_isFullWidth;
    }

    /// While `part` is shown, the page that contains it has the whole width. `part` must be inside the page
    /// of a ListAndPage already; otherwise nothing happens.
    static void setFullWidth(QWidget &part);

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

signals:
    /// Also emitted when showsOnlyList() changes with the width or with setListAlone().
    void coversListChanged();

protected:
    bool event(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void turnTo(bool page);
    void arrange();
    void updateFullWidth();

    QSplitter *m_splitter; // not in a layout, because it would keep the window wide enough for both parts
    QWidget *m_list;
    QWidget *m_page;
    int m_leastList = 220;
    int m_leastPage = 520;
    QList<QPointer<QWidget>> m_wideParts;
    bool m_isFullWidth = false;
    bool m_isNarrow = false;
    bool m_isAlone = false;
    bool m_showsPage = false;
};

} // namespace etcdscope
