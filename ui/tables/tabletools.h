// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/framerow.h"

#include <QMenu>
#include <QWidget>

namespace etcdscope {

class CutLabel;
class FolderTable;
class MenuButton;
class Preferences;
class QueryField;

/// The row above a table: the search field, and the choices of key type, format and columns.
class TableTools final : public FrameRow
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TableTools)

public:
    /// Both are borrowed.
    TableTools(FolderTable &table, Preferences &preferences, QWidget *parent);

    [[nodiscard]] QueryField &filter() const { return *m_filter; }

private:
    void refresh();
    void fillKeyTypes(QMenu &menu);
    void fillFormats(QMenu &menu);
    void fillColumns(QMenu &menu);

    FolderTable &m_table;
    Preferences &m_preferences;
    QueryField *m_filter;
    MenuButton *m_keyType;
    MenuButton *m_format;
};

} // namespace etcdscope
