// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/sessionobservers.h"
#include "core/base/async/heartbeat.h"
#include "core/connections/session/session.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/opentabs.h"
#include "ui/workspace/tablocation.h"
#include "ui/workspace/workspacespec.h"

#include <QApplication>
#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QEvent>
#include <QEventLoop>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QStringList>

#include <functional>

namespace etcdscope {

/// A live session for a benchmark of one workspace.
class WorkspaceBench final
{
public:
    explicit WorkspaceBench(const QStringList &endpoints, const TunnelSettings &tunnel = {},
                            const TlsSettings &tls = {})
        : session(settingsOf(endpoints, tunnel, tls))
    {
        open();
    }
    /// On a store that is no server.
    explicit WorkspaceBench(Services services)
        : session(SessionSettings(), std::move(services))
    {
        open();
    }

    [[nodiscard]] Link &link() const { return *session.firstLink(); }

    /// Starts the clock and the heartbeat anew.
    void begin()
    {
        m_clock.start();
        m_heartbeat.emplace().start();
    }
    void endHeartbeat() { m_heartbeat.reset(); }
    /// Returns the milliseconds since begin(). Ends the program after five minutes.
    double waitFor(const std::function<bool()> &condition)
    {
        const QDeadlineTimer patience(300'000);
        while (!condition()) {
            if (patience.hasExpired())
                qFatal("the benchmark has waited in vain");
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        }
        QCoreApplication::processEvents(); // painting
        return m_clock.isValid() ? double(m_clock.nsecsElapsed()) / 1e6 : 0;
    }
    void live(int milliseconds)
    {
        waitFor([end = QDeadlineTimer(milliseconds)] { return end.hasExpired(); });
    }
    [[nodiscard]] double longestGap() const
    {
        return double(m_heartbeat->longestGap()) / 1'000;
    } ///< milliseconds

    [[nodiscard]] static double peakMebibytes()
    {
        QFile status(QStringLiteral("/proc/self/status"));
        const QByteArrayList words =
            status.open(QIODevice::ReadOnly) ? status.readAll().simplified().split(' ') : QByteArrayList();
        return words.value(words.indexOf("VmHWM:") + 1).toDouble() / 1'024;
    }

    static void report(const QJsonObject &figures)
    {
        std::puts(QJsonDocument(figures).toJson(QJsonDocument::Compact).constData());
    }

    Session session;
    SessionObservers observers{session};
    ActionRegistry actions;
    OpenTabs openTabs;
    QWidget tabWidget;
    TabLocation location{tabWidget, actions};
    const TabContext tab{session, observers, actions, openTabs, location};
    qint64 firstRowsTime = 0; ///< milliseconds from opening the session until it had keys

private:
    void open()
    {
        QApplication::setStyle(new FlatStyle);
        QElapsedTimer clock;
        clock.start();
        session.open();
        waitFor([this, &clock] {
            if (firstRowsTime == 0 && session.firstLink() && link().keys().index().keyCount() > 0)
                firstRowsTime = clock.elapsed();
            return session.firstLink() && link().keys().feed().state() == LiveFeed::State::Live;
        });
        // In the program, the Keys workspace has loaded the fonts by now.
        QLabel(QStringLiteral("a <b>b <tt>c</tt></b> <tt>d</tt>")).grab();
    }

    static SessionSettings settingsOf(const QStringList &endpoints, const TunnelSettings &tunnel,
                                      const TlsSettings &tls)
    {
        SessionSettings settings;
        settings.endpoints = *EndpointSet::parse(endpoints);
        settings.tunnel = tunnel;
        settings.tls = tls;
        return settings;
    }

    QElapsedTimer m_clock;
    std::optional<Heartbeat> m_heartbeat;
};

} // namespace etcdscope
