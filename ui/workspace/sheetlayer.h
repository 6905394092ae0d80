// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QPointer>
#include <QWidget>

namespace etcdscope {

class Sheet;

/// Shows a Sheet or a QuestionSheet over the dimmed page. The page stays alive, but neither the mouse nor Tab
/// reaches it. A shortcut that leads into the page puts the sheet aside. Other pages and tabs stay usable.
class SheetLayer final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SheetLayer)

public:
    /// The layer covers `covered`, or else the page that `owner` is a part of. It is hidden and destroyed
    /// with `owner`.
    explicit SheetLayer(QWidget &owner, QWidget *covered = nullptr);

    /// Takes the sheet if it is new, and shows it in place of any other. Null uncovers the page.
    void setSheet(QWidget *sheet);
    /// The Sheet on screen, or null.
    [[nodiscard]] Sheet *sheet() const;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    void follow();
    /// Moves the focus on to the next part that is not covered.
    void focusPast(QWidget &covered, Qt::FocusReason reason);

    QWidget &m_owner;
    QWidget *m_covered;
    QPointer<QWidget> m_sheet;
};

} // namespace etcdscope
