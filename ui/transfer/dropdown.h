// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/environment.h"

#include <QPushButton>

class QFrame;

namespace etcdscope {

class EnvironmentBadge;

/// A button that shows a current choice, and opens a form for it as an overlay on the page. The form closes
/// with Escape, and when the user clicks or tabs elsewhere. It is not a popup window, so its fields can open
/// their own popups and dialogs, and the click that closes it still reaches its target.
class DropDown final : public QPushButton
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DropDown)

public:
    /// The form holds `parts` and is a child of `page`. The first part gets the focus when the form opens.
    /// The button's object name is `name`, and the form's is `name` + "Panel".
    DropDown(const QString &name, const QWidgetList &parts, QWidget &page, QWidget *parent);

    /// `role` is the text for screen readers and the tooltip. Its %1 is replaced with the title and the
    /// detail. The title is bold unless the button is flat.
    void setContent(const QString &role, const QString &title, const QString &detail = {},
                    const Environment &environment = {});
    void setOpen(bool opens);
    [[nodiscard]] bool isOpen() const;

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

signals:
    /// The form has opened.
    void opened();
    /// The form has closed.
    void closed();

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    [[nodiscard]] QFont titleFont() const;
    [[nodiscard]] int badgeWidth() const;
    [[nodiscard]] bool isOutsideForm(const QWidget *widget) const;
    void placeBadge();
    void placePanel();

    QFrame *m_panel;
    QWidget *m_first;
    EnvironmentBadge *m_badge = nullptr;
    QString m_title;
    QString m_detail;
};

} // namespace etcdscope
