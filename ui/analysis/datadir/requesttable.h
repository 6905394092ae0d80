// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/lists/rowtable.h"

namespace etcdscope {

class RequestModel;

/// Shows a RequestModel. Headings and faults span all columns. A table scrolled to its end stays at the end.
class RequestTable final : public RowTable
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RequestTable)

public:
    RequestTable(RequestModel &model, QWidget *parent);

    /// Shows or hides the User column, which is hidden at first.
    void setShowsUsers(bool showsUsers);
    void showPosition(int position);

    /// Disabled: Qt would ask every row for its text, which would read the whole WAL.
    void keyboardSearch(const QString &) override {}

signals:
    void revisionRequested(qint64 revision);
    /// The user has pressed Enter or double-clicked.
    void requestActivated();

protected:
    void mousePressEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void spanHeadingAndFaultRows();

    RequestModel &m_model;
    bool m_isAtEnd = true;
};

} // namespace etcdscope
