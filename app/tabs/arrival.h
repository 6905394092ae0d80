// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

#include <QByteArray>
#include <QList>
#include <QObject>
#include <QSet>
#include <QTimer>

#include <optional>

namespace etcdscope {

struct CommandLine;
class Link;
struct Operation;
class SessionView;

/// Brings a session to the state that the command line asks for: live keys, opened directories, and a
/// selected key on screen. Owned by the view that it follows.
class Arrival final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Arrival)

public:
    /// `view` becomes the parent.
    Arrival(SessionView &view, const CommandLine &commandLine);

signals:
    /// Emitted once, when everything is on screen and no request is running.
    void arrived();

private:
    void followSession();
    void followKeys(Link *link);
    [[nodiscard]] bool isThere() const;
    void operationStarted(const Operation &operation);
    void operationFinished(const Operation &operation);
    void proceed();
    void restartQuiet();

    SessionView &m_view;
    const QList<QByteArray> m_expand;
    const QList<QByteArray> m_expandChildren;
    std::optional<QByteArray> m_key; // until it is opened
    bool m_done = false;
    bool m_arrived = false;
    QSet<quint64> m_underWay; // running requests, except watches, which never end
    QTimer m_quiet;
};

} // namespace etcdscope
