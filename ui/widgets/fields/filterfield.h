// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QLineEdit>

namespace etcdscope {

/// The field for every search and filter. It has a lens and a clear button. Escape clears it; if it is empty,
/// Escape leaves it. Down goes to the list.
class FilterField : public QLineEdit
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FilterField)

public:
    explicit FilterField(QWidget *parent = nullptr);

    /// Set this property on a widget that handles Ctrl+F in itself without having an action for it.
    static constexpr const char *takesFindProperty = "takesFind";

    /// Shows at its end that Ctrl+F leads here, while the field is empty and has room, and while that is true
    /// at the keyboard focus.
    void showFindShortcut();
    /// Keeps room at its end for `controls`, such as the options of a search, and takes them.
    void setControls(QWidget *controls);

signals:
    /// The user pressed Down or Page Down: give the focus to the top of the list.
    void listRequested();
    /// The user pressed Escape in the empty field: give the focus back to where it was before.
    void left();

protected:
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    void arrange();

    QWidget *m_hint = nullptr;
    QWidget *m_controls = nullptr;
};

} // namespace etcdscope
