// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

class QMenu;

namespace etcdscope {

class FolderTable;
class Preferences;
class QueryField;

/// Connects the search field to a table, and has the choices of key type, format and columns. The widget
/// takes the field.
class TableTools final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TableTools)

public:
    /// `table` and `preferences` are borrowed.
    TableTools(FolderTable &table, Preferences &preferences, QueryField &filter, QWidget *parent);

    /// The fields, and the type of the keys.
    void fillColumns(QMenu &menu);
    void fillFormats(QMenu &menu);

private:
    void refresh();
    void fillKeyTypes(QMenu &menu);

    FolderTable &m_table;
    Preferences &m_preferences;
    QueryField *m_filter;
};

} // namespace etcdscope
