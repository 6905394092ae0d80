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

/// The logs of a timeline, for its head row: a chip for each, the ways to add one, and the progress of
/// reading. Its actions are "timeline.addLog" and "timeline.pasteLog".
class LogBar final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LogBar)

public:
    /// Both are borrowed.
    LogBar(LogSet &logs, ActionRegistry &registry, QWidget *parent = nullptr);

    /// Tells of faults, and asks for what a log does not say. Put it into a layout below the head row. It
    /// shows and hides itself.
    [[nodiscard]] MessageBar *messageBar() const { return m_message; }
    [[nodiscard]] QAction *addFileAction() const { return m_addFile; }
    [[nodiscard]] QAction *pasteAction() const { return m_paste; } ///< it has no button
    /// Warns of these; see TimelineExcerpt::foreignLogs.
    void setForeignLogs(const QStringList &paths);

    /// Adds the text in the clipboard to `logs`, or the files that were copied. Returns why not, as a
    /// sentence; empty if it did.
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
    QSet<QString> m_oldProblems; // from before the last reading; they do not hide its news
};

} // namespace etcdscope
