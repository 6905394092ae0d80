// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/transfer/differencemodel.h"

#include <QWidget>

#include <array>

class QButtonGroup;
class QSplitter;

namespace etcdscope {

class DifferenceTable;
class EmptyView;
class FrameRow;
class ReviewPage;

/// The result of a comparison: the filters and the keys, and what the selected keys change in the target.
class DifferenceView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DifferenceView)

public:
    using Counts = std::array<qint64, ComparedKey::kindCount>;

    explicit DifferenceView(QWidget *parent);

    /// Shows these sentences in place of a comparison.
    void showNothing(const QString &title, const QString &explanation);
    /// `counts` also have the keys that are not listed. `title` and `explanation` are shown if no key
    /// differs.
    void showComparison(CheckedComparison comparison, const Counts &counts, const QString &title,
                        const QString &explanation);
    void setPending(PendingInTarget pending);
    void setLook(const ComparisonLook &look);

    [[nodiscard]] const DifferenceModel &model() const { return *m_model; }
    /// Null if there is no current row.
    [[nodiscard]] const ComparedKey *currentKey() const;

signals:
    /// Other keys are shown, checked or current.
    void changed();
    void editRequested(const etcdscope::ComparedKey &key);

protected:
    bool event(QEvent *event) override;

private:
    void labelFilters();
    void applyFilters();
    void arrangeParts();
    void chooseOrientation();
    void reviewSelection();

    DifferenceModel *m_model;
    QButtonGroup *m_filters;
    FrameRow *m_filterRow;
    DifferenceTable *m_table;
    EmptyView *m_empty;
    ReviewPage *m_review;
    QSplitter *m_halves;
    Counts m_counts = {};
    QString m_title;
    QString m_explanation;
};

} // namespace etcdscope
