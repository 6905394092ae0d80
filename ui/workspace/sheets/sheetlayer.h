// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QPointer>
#include <QWidget>

namespace etcdscope {

class Sheet;

/// Shows a Sheet or a QuestionSheet over a dimmed page or window. What it covers keeps updating, but the
/// mouse and Tab do not reach it. A shortcut that focuses a covered widget closes a Sheet.
class SheetLayer final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SheetLayer)

public:
    /// Covers `covered`, or else the page around `owner`. The layer is hidden and destroyed with `owner`.
    explicit SheetLayer(QWidget &owner, QWidget *covered = nullptr);

    /// Takes ownership of the sheet, and shows it in place of any other. Null uncovers the page.
    void setSheet(QWidget *sheet);
    [[nodiscard]] Sheet *sheet() const;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    void updatePlacement();
    void focusNextUncovered(QWidget &covered, Qt::FocusReason reason);

    QWidget &m_owner;
    QWidget *m_covered;
    QPointer<QWidget> m_sheet;
};

} // namespace etcdscope
