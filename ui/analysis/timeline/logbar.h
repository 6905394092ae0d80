// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QSet>
#include <QString>
#include <QStringList>
#include <QTimer>
#include <QWidget>

class QAction;
class QHBoxLayout;
class QProgressBar;
class QToolButton;

namespace etcdscope {

class ActionRegistry;
class LogSet;
class MessageBar;

/// The log controls in the timeline's header: a removable chip per etcd log, an Add button, and a progress
/// bar. It registers the actions "timeline.addLog" and "timeline.pasteLog".
class LogBar final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LogBar)

public:
    LogBar(LogSet &logs, ActionRegistry &registry, QWidget *parent = nullptr);

    /// The bar that reports problems with the logs and asks for missing details, such as a time zone. The
    /// caller puts it into a layout below the header. It shows and hides itself.
    [[nodiscard]] MessageBar *messageBar() const { return m_message; }
    [[nodiscard]] QAction *addFileAction() const { return m_addFile; }
    [[nodiscard]] QAction *pasteAction() const { return m_paste; }
    /// Shows a warning that these logs seem to come from another cluster.
    void setLogsOfOtherClusters(const QStringList &paths);

    /// Adds the clipboard's text or copied files to `logs`. Returns an error message, or nothing on success.
    [[nodiscard]] static QString pasteInto(LogSet &logs);

private:
    void chooseFiles();
    void refresh();
    void showChips();
    void addChip(size_t index);
    void showNextMessage();
    void showDetails(const QString &path);

    LogSet &m_logs;
    QAction *m_addFile;
    QAction *m_paste;
    QHBoxLayout *m_chips;
    QProgressBar *m_progress;
    QToolButton *m_stop;
    QToolButton *m_add;
    MessageBar *m_message;
    QTimer m_clock;
    QStringList m_foreignLogs;
    QSet<QString> m_closedMessages;
    QSet<QString> m_oldProblems; // read errors that predate the last reload; other messages go first
};

} // namespace etcdscope
