// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/profiles/environment.h"

#include <QPushButton>

class QFrame;

namespace etcdscope {

class EnvironmentBadge;

/// A button that names a choice, and opens its form over the page below. The form closes with Escape, and
/// when the user clicks or tabs elsewhere. It is no popup window, so that its fields can open popups and
/// dialogs of their own, and the click that closes it still counts.
class DropDown final : public QPushButton
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DropDown)

public:
    /// The `parts` of the form move into `page`, and the first gets the focus. `name` is the object name of
    /// the button, and with "Panel" that of the form.
    DropDown(const QString &name, const QWidgetList &parts, QWidget &page, QWidget *parent);

    /// `role` is for screen readers and the tooltip, and has %1 for the title and the detail. A button that
    /// is not flat has its title in bold.
    void setContent(const QString &role, const QString &title, const QString &detail = {},
                    const Environment &environment = {});
    void setOpen(bool opens);
    [[nodiscard]] bool isOpen() const;

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    [[nodiscard]] QFont titleFont() const;
    [[nodiscard]] int badgeWidth() const;
    [[nodiscard]] bool isElsewhere(const QWidget *widget) const;
    void placeBadge();
    void placePanel();

    QFrame *m_panel;
    QWidget *m_first;
    EnvironmentBadge *m_badge = nullptr;
    QString m_title;
    QString m_detail;
};

} // namespace etcdscope
