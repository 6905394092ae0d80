// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QMenu>
#include <QWidget>

class QResizeEvent;

namespace etcdscope {

class CutLabel;
class FolderTable;
class FrameRow;
class MenuButton;
class Preferences;
class QueryField;

/// The row above a table: the search field, and the choices of key type, format and columns. In a
/// narrow table, the choices go to a second row while there is a filter.
class TableTools final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TableTools)

public:
    /// Both are borrowed.
    TableTools(FolderTable &table, Preferences &preferences, QWidget *parent);

    [[nodiscard]] QueryField &filter() const { return *m_filter; }

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void refresh();
    void placeChoices();
    void fillKeyTypes(QMenu &menu);
    void fillFormats(QMenu &menu);
    void fillColumns(QMenu &menu);

    FolderTable &m_table;
    Preferences &m_preferences;
    FrameRow *m_first;
    FrameRow *m_second;
    QueryField *m_filter;
    MenuButton *m_keyType;
    MenuButton *m_format;
    MenuButton *m_columns;
};

} // namespace etcdscope
