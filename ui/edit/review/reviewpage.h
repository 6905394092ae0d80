// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/slicer.h"
#include "ui/edit/review/reviewitem.h"

#include <QList>
#include <QWidget>

#include <functional>

class QButtonGroup;
class QLabel;
class QPushButton;
class QScrollArea;
class QToolButton;

namespace etcdscope {

class CutLabel;
class DiffCopier;
class EmptyView;
class FrameRow;
class ReviewSection;

/// The differences of any number of keys, one below the other. It shows a page of them at a time, and
/// its Copy Diff button copies all of them.
class ReviewPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ReviewPage)

public:
    static constexpr qsizetype pageSize = 25;
    /// Called later, from the event loop: it must own what it reads.
    using Items = std::function<ReviewItem(qsizetype)>;

    explicit ReviewPage(QWidget *parent);

    void setTitle(const QString &title);
    /// Page and scroll position stay.
    void setItems(qsizetype count, Items items);
    void scrollTo(qsizetype item);
    /// Shown while there are no items.
    [[nodiscard]] EmptyView &nothing() const { return *m_nothing; }
    void addFooter(QWidget *footer);
    /// Whether all items of the page are on it.
    [[nodiscard]] bool isFilled() const { return !m_slicer.isActive(); }

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void fill();
    void follow();
    void copyDiff();

    CutLabel *m_title;
    QButtonGroup *m_manner;
    QScrollArea *m_scroll;
    EmptyView *m_nothing;
    FrameRow *m_pager;
    QLabel *m_place;
    QPushButton *m_previous;
    QPushButton *m_next;
    QToolButton *m_copy;
    DiffCopier *m_copier;
    QList<ReviewSection *> m_sections;
    Slicer m_collector; // of the items for Copy Diff
    Slicer m_slicer;
    Items m_items;
    qsizetype m_count = 0;
    qsizetype m_first = 0;
    qsizetype m_wanted = -1; // stays at the top while differences arrive, until the person scrolls
};

} // namespace etcdscope
