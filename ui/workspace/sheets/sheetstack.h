// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

class QStackedWidget;

namespace etcdscope {

class MessageBar;
class Sheet;
class SheetLayer;

/// A page with a message bar above it. A Sheet can cover it for a while, see SheetLayer.
class SheetStack final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SheetStack)

public:
    /// The object names of its parts begin with `name`.
    SheetStack(const QString &name, QWidget *parent);

    [[nodiscard]] MessageBar &message() const { return *m_message; }
    /// Takes the page if it is new. Shows it in place of the former one.
    void setPage(QWidget *page);
    /// Takes the sheet, shows it and gives it the focus. Destroys the former sheet.
    void present(Sheet *sheet);
    /// The sheet in front, or null.
    [[nodiscard]] Sheet *sheet() const;
    /// Shows a sheet that was set aside. False if there is none.
    bool resume();
    /// Destroys the sheet and shows the page.
    void closeSheet();

signals:
    void sheetShown();
    /// The page is back. The focus needs a new place.
    void sheetLeft();

private:
    void showSheet();
    void hideSheet();

    MessageBar *m_message;
    QStackedWidget *m_stack;
    SheetLayer *m_layer;
    Sheet *m_sheet = nullptr; // also while it is set aside
};

} // namespace etcdscope
