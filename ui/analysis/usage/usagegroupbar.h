// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/usage/usagereport.h"

#include <QWidget>

#include <memory>

class QLabel;
class QLineEdit;
class QMenu;
class QStringListModel;

namespace etcdscope {

class CatalogSample;

/// Fills the Group By menu, and holds the text field for grouping by a value's field or by key metadata. The
/// widget is visible only while that text field is needed.
class UsageGroupBar final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UsageGroupBar)

public:
    /// `sample` is borrowed. It is read when the user begins to choose a field.
    UsageGroupBar(CatalogSample &sample, QWidget *parent);

    void fillMenu(QMenu &menu);
    [[nodiscard]] const UsageGrouping &grouping() const { return m_grouping; }
    /// Does not emit groupingChosen().
    void setGrouping(const UsageGrouping &grouping);
    /// Sets the unfiltered report, which determines the groupings that the menu offers.
    void setReport(std::shared_ptr<const UsageReport> report);

signals:
    void groupingChosen();
    /// The user has pressed Escape in the field.
    void escapePressed();
    /// This widget may have been shown or hidden, because its text field is now needed or no longer needed.
    void fieldVisibilityChanged();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void makeField();
    void choose(const UsageGrouping &grouping);
    void listFields();
    void groupByTypedField();

    CatalogSample &m_sample;
    UsageGrouping m_grouping;
    std::shared_ptr<const UsageReport> m_report;
    QLineEdit *m_field = nullptr;
    QLabel *m_fieldNote = nullptr;
    QStringListModel *m_fields = nullptr;
};

} // namespace etcdscope
