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

/// Shows the result of a comparison: filter buttons, the list of keys, and the selected keys' diffs.
class DifferenceView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DifferenceView)

public:
    using Counts = std::array<qint64, ComparedKey::kindCount>;

    explicit DifferenceView(QWidget *parent);

    void showNothing(const QString &title, const QString &explanation);
    /// `counts` include the keys that are not listed. `title` and `explanation` are shown if no key differs.
    void showComparison(CheckedComparison comparison, const Counts &counts, const QString &title,
                        const QString &explanation);
    void setPending(PendingInTarget pending);
    void setDisplaySettings(const ComparisonLook &look);

    [[nodiscard]] const DifferenceModel &model() const { return *m_model; }
    [[nodiscard]] const ComparedKey *currentKey() const;

signals:
    /// The shown rows, their checks or the current row have changed.
    void rowsOrSelectionChanged();
    void editRequested(const etcdscope::ComparedKey &key);

protected:
    bool event(QEvent *event) override;

private:
    void labelFilters();
    void applyFilters();
    void updateVisibleParts();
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
