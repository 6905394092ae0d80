// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QMenu>
#include <QWidget>

class QMenu;

namespace etcdscope {

class FolderTable;
class MenuButton;
class Preferences;
class QueryField;

/// The search field of a table, and its choices of key type, format and columns. The widget has the field.
/// The page places it and choices().
class TableTools final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TableTools)

public:
    /// Both are borrowed.
    TableTools(FolderTable &table, Preferences &preferences, QWidget *parent);

    [[nodiscard]] QueryField &filter() const { return *m_filter; }
    /// The button that names the format. Its menu also has the key types and the columns.
    [[nodiscard]] QWidget &choices() const;
    [[nodiscard]] QAction *columnsAction() const;

private:
    void refresh();
    void fillKeyTypes(QMenu &menu);
    void fillFormats(QMenu &menu);
    void fillColumns(QMenu &menu);

    FolderTable &m_table;
    Preferences &m_preferences;
    QueryField *m_filter;
    MenuButton *m_format;
    QMenu *m_columns;
};

} // namespace etcdscope
