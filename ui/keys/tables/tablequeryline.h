// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

class QPushButton;

namespace etcdscope {

class FolderTable;
class QueryField;
class QueryLine;

/// The line below a table's filter. It can stop a slow filter, and offers to search rows that were left out.
class TableQueryLine final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TableQueryLine)

public:
    TableQueryLine(FolderTable &table, QueryField &field, QWidget *parent);

signals:
    void allKeysRequested();

private:
    void refresh();
    void showOutcome();

    FolderTable &m_table;
    QueryLine *m_line;
    QPushButton *m_stop;
    QPushButton *m_readAll;
    QPushButton *m_allKeys;
};

} // namespace etcdscope
