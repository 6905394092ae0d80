// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/usage/usagereport.h"

#include <QWidget>

#include <memory>

class QButtonGroup;
class QLabel;
class QLineEdit;
class QStringListModel;

namespace etcdscope {

class CatalogSample;

/// "Group by": the usual choices as buttons, the levels of the name in a menu, and a row in which any field
/// or fact is typed.
class UsageGroupBar final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UsageGroupBar)

public:
    /// `sample` is borrowed. It is read when the user begins to choose a field.
    UsageGroupBar(CatalogSample &sample, QWidget *parent);

    /// The caller gives it a place. It shows itself when it is needed.
    [[nodiscard]] QWidget *fieldRow() const { return m_fieldRow; }
    [[nodiscard]] const UsageGrouping &grouping() const { return m_grouping; }
    /// Does not emit chosen().
    void setGrouping(const UsageGrouping &grouping);
    /// The report of all keys, which says what there is to group by.
    void setReport(std::shared_ptr<const UsageReport> report);

signals:
    void chosen();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void makeFieldRow();
    void refresh();
    void choose(const UsageGrouping &grouping);
    void offerOthers();
    void listFields();
    void takeField();

    CatalogSample &m_sample;
    UsageGrouping m_grouping;
    std::shared_ptr<const UsageReport> m_report;
    QButtonGroup *m_buttons;
    QWidget *m_fieldRow = nullptr;
    QLineEdit *m_field = nullptr;
    QLabel *m_fieldNote = nullptr;
    QStringListModel *m_fields = nullptr;
};

} // namespace etcdscope
