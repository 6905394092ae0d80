// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/measure/measuredacts.h"
#include "core/base/async/heartbeat.h"

#include <QElapsedTimer>
#include <QFile>
#include <QJsonObject>
#include <QObject>
#include <QPointer>
#include <QTimer>

#include <optional>
#include <vector>

class QWidget;

namespace etcdscope {

class Application;
class Arrival;
class LiveFeed;
class SessionView;
struct CommandLine;

/// Writes what a person would feel, from inside the real window, as JSON lines: when the window, the first
/// rows and all keys were there, and how long the event loop was away in each stretch between.
///
/// Stretches: "window" until the window was painted, "first_rows" until rows were painted, "live" until the
/// feeds were live, "arrived" until directories and key of the command line were open, "search" and "folder"
/// for what the command line asks to be done then, act by act, "after" for the seconds that follow. Times are
/// milliseconds since the process started; gaps are microseconds. At the end also the longest gap since the
/// first paint began, how many changes the feed has applied and when it applied the last one, by the clock of
/// the wall; and when the start page listed a snapshot's newest keys. With --measure-state, also how long it
/// takes to close the tab and to keep its key names.
class Measurement final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Measurement)

public:
    /// Begins at once, ends the program when it is done. `program` becomes the parent.
    Measurement(Application &program, const CommandLine &commandLine);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void begin();
    void follow(SessionView &view, Arrival &arrival);
    void followKeys();
    void followFeed(LiveFeed &feed);
    void sessionLive();
    void mark(const QString &stretch);
    void actNext();
    void act(const QString &stretch, MeasuredActs &acts, std::vector<MeasuredAct> list);
    void end();
    void measureClosing();
    void giveUp(const QString &why);
    void write(const QJsonObject &object);
    [[nodiscard]] double elapsed() const;

    Application &m_program;
    QFile m_file;
    QString m_searchText;
    std::optional<QByteArray> m_folder;
    Heartbeat m_heartbeat;  // of the present stretch
    Heartbeat m_sincePaint; // never reset, because a stretch can end in the middle of a UI stall
    QElapsedTimer m_sinceBegin;
    qint64 m_beginAt = 0; // microseconds after the process started
    QTimer m_after;
    QTimer m_patience;
    QPointer<QWidget> m_window;
    QPointer<SessionView> m_view;
    QPointer<QWidget> m_rows;
    QJsonObject m_result;
    qint64 m_lastChange = 0; // milliseconds since 1970
    bool m_haveRows = false;
    bool m_live = false;
    bool m_measuresClosing;
};

} // namespace etcdscope
