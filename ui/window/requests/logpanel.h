// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/window/requests/operationtext.h"

#include <QWidget>

#include <functional>
#include <optional>

class QAction;
class QCheckBox;
class QPlainTextEdit;
class QSplitter;
class QTableView;

namespace etcdscope {

class ActionRegistry;
class FilterField;
class LogFilterModel;
class OperationLogModel;
class ReadingLine;

/// The panel Requests: the log of a session with a filter, and beside it the details of the selected request.
class LogPanel final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LogPanel)

public:
    /// `log` is borrowed and must outlive the panel. `commands` is called for each command that the user
    /// copies.
    LogPanel(OperationLogModel &log, CommandSource commands, ActionRegistry &actions,
             QWidget *parent = nullptr);

    void focusFirst();

signals:
    /// The user has opened the revision of a request.
    void revisionActivated(const QByteArray &key, qint64 revision);
    void closeRequested();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void buildActions(ActionRegistry &actions);
    void buildTable();
    void connectFilter();
    void followNewRows();
    void updateDetails();
    void updateActions();
    void copyRows();
    void copyCommand();

    [[nodiscard]] std::optional<QString> commandOf(const QModelIndex &row) const;

    OperationLogModel &m_log;
    const CommandSource m_commands;
    LogFilterModel *m_filtered;
    FilterField *m_filter;
    ReadingLine *m_reading = nullptr;
    QCheckBox *m_heartbeats;
    QTableView *m_table;
    QPlainTextEdit *m_details;
    QSplitter *m_splitter;
    QAction *m_copy = nullptr;
    QAction *m_copyCommand = nullptr;
    QAction *m_clear = nullptr;
    bool m_atEnd = true;
};

} // namespace etcdscope
