// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/edit/review/differencemodel.h"

#include <QWidget>

#include <array>
#include <optional>

class QButtonGroup;
class QSplitter;

namespace etcdscope {

class DifferenceTable;
class EmptyView;
class FrameRow;
class ReviewPage;

/// The one list of keys that differ: filter buttons, the keys, and the diffs of the selected ones.
class DifferenceView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DifferenceView)

public:
    using Labels = std::array<QString, DifferenceModel::kindCount>;

    /// `model` is borrowed. The object names of the parts are `name` + "Rows", "All", "Empty", "Different",
    /// "OnlySource", "OnlyTarget" and "Same".
    DifferenceView(const QString &name, DifferenceModel &model, QWidget *parent);

    /// Labels the filters, in the order of DifferenceModel::Kind. One without a title is hidden.
    void setFilters(const Labels &titles, const Labels &counts);
    /// Shows a control that also chooses rows, after the filter buttons, or below them where the row is too
    /// short.
    void setExtraFilter(QWidget *control);
    void setReviewTitle(const QString &title);
    /// Sets what is shown if no key differs.
    void setEmptyText(const QString &title, const QString &explanation);
    [[nodiscard]] EmptyView &emptyView() const { return *m_empty; }

    [[nodiscard]] DifferenceTable &table() const { return *m_table; }
    [[nodiscard]] std::optional<size_t> currentItem() const;

signals:
    /// The shown rows, their checks or the current row have changed.
    void rowsOrSelectionChanged();
    /// See DifferenceModel::linkOf().
    void linkActivated(size_t item);

protected:
    bool event(QEvent *event) override;

private:
    void applyFilters();
    void updateEmptyText();
    void updateVisibleParts();
    void placeExtraFilter();
    void arrangeHalves();
    void reviewSelection();

    DifferenceModel &m_model;
    QButtonGroup *m_filters;
    FrameRow *m_filterRow;
    FrameRow *m_overflowRow;
    QWidget *m_extraFilter = nullptr;
    DifferenceTable *m_table;
    EmptyView *m_empty;
    ReviewPage *m_review;
    QSplitter *m_halves;
    QString m_title;
    QString m_explanation;
};

} // namespace etcdscope
