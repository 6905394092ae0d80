// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/edit/values/diff/changesummary.h"

#include <QLabel>

namespace etcdscope {

/// Shows a ChangeSummary without its title: one row for each field, then the remarks. text() has the same
/// rows, for screen readers. It lists fewer fields if it lacks height, and is hidden while it is empty.
class ChangeSummaryLabel final : public QLabel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ChangeSummaryLabel)

public:
    explicit ChangeSummaryLabel(QWidget *parent);

    void setSummary(const ChangeSummary &summary);
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return {0, 0}; }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    /// The rows below the fields if only `fields` of them are shown: "3 more", and the remarks.
    [[nodiscard]] QStringList rowsAfter(qsizetype fields) const;
    void paintFields(QPainter &painter, const QList<FieldChange> &fields, QRect row) const;

    ChangeSummary m_summary;
};

} // namespace etcdscope
