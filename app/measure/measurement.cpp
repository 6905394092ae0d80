// SPDX-License-Identifier: Apache-2.0
#include "app/measure/measurement.h"

#include "app/cli/commandline.h"
#include "app/cli/streams.h"
#include "app/measure/keyspart.h"
#include "app/measure/measuredfolder.h"
#include "app/measure/measuredsearch.h"
#include "app/measure/processclock.h"
#include "app/tabs/arrival.h"
#include "app/window/application.h"
#include "core/connections/session/session.h"
#include "core/coordination/leaseboard.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/sessionview.h"

#include <QAction>
#include <QApplication>
#include <QDateTime>
#include <QEvent>
#include <QJsonDocument>
#include <QThreadPool>
#include <QWidget>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <functional>
#include <utility>

namespace etcdscope {

namespace {

constexpr std::chrono::minutes longestLoad(5);

/// Calls `painted` once the start page has painted the incomplete list of a snapshot's keys.
class FirstKeysWatcher final : public QObject
{
public:
    FirstKeysWatcher(std::function<void()> painted, QObject *parent)
        : QObject(parent)
        , m_painted(std::move(painted))
    {
        qApp->installEventFilter(this); // that list is created later
    }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() == QEvent::Paint && watched->parent() &&
            watched->parent()->objectName() == u"start.firstKeys") {
            qApp->removeEventFilter(this);
            QMetaObject::invokeMethod(this, m_painted, Qt::QueuedConnection);
        }
        return false;
    }

private:
    const std::function<void()> m_painted;
};

} // namespace

Measurement::Measurement(Application &program, const CommandLine &commandLine)
    : QObject(&program)
    , m_program(program)
    , m_file(commandLine.measure)
    , m_searchText(commandLine.measureSearch)
    , m_folder(commandLine.measureFolder)
    , m_measuresClosing(!commandLine.measureState.isEmpty())
{
    m_after.setSingleShot(true);
    m_after.setInterval(std::chrono::seconds(commandLine.measureSeconds));
    connect(&m_after, &QTimer::timeout, this, &Measurement::end);
    m_patience.setSingleShot(true);
    m_patience.setInterval(longestLoad);
    connect(&m_patience, &QTimer::timeout, this, [this] { giveUp(QStringLiteral("not live in time")); });
    connect(&program, &Application::arriving, this, &Measurement::follow);
    if (!commandLine.snapshot.isEmpty())
        new FirstKeysWatcher([this] { m_result.insert(QStringLiteral("first_keys_ms"), elapsed()); }, this);
    begin();
}

void Measurement::begin()
{
    if (!m_file.open(QIODevice::WriteOnly | QIODevice::Truncate)) {
        printText(stderr, QStringLiteral("etcdscope: %1 cannot be written: %2\n")
                              .arg(m_file.fileName(), m_file.errorString()));
        m_program.end(1);
        return;
    }
    m_sinceBegin.start();
    m_beginAt = microsecondsSinceProcessStart().value_or(0);
    m_heartbeat.start();
    m_patience.start();
    m_window = &m_program.window();
    m_window->installEventFilter(this);
}

void Measurement::follow(SessionView &view, Arrival &arrival)
{
    m_view = &view;
    connect(&view.session(), &Session::opened, this, &Measurement::followKeys);
    if (view.session().snapshot()) { // it is open already
        m_result.insert(QStringLiteral("asked_ms"), double(m_beginAt) / 1'000);
        mark(QStringLiteral("indexed"));
        followKeys();
    }
    connect(&arrival, &Arrival::arrived, this, [this] {
        mark(QStringLiteral("arrived"));
        m_patience.stop();
        actNext();
    });
}

void Measurement::followKeys()
{
    for (Link *link : m_view->session().links()) {
        followFeed(link->keys().feed());
        if (!link->leaseBoard())
            continue;
        connect(&link->leaseBoard()->finder(), &LeaseFinder::leaseSearchFinished, this, [this, link] {
            if (!link->keys().store().features().leasesWithoutValues)
                m_result.insert(QStringLiteral("leases_known_ms"), elapsed());
        });
    }
    connect(&m_view->session(), &Session::linkAdded, this,
            [this](Link *link) { followFeed(link->keys().feed()); });
    if (const KeyTreeView *tree = keysPart<KeyTreeView>(*m_view)) {
        m_rows = tree->viewport();
        m_rows->installEventFilter(this);
    }
}

void Measurement::followFeed(LiveFeed &feed)
{
    connect(&feed, &LiveFeed::firstRows, this, [this] { m_haveRows = true; });
    connect(&feed, &LiveFeed::stateChanged, this, &Measurement::sessionLive);
    connect(&feed, &LiveFeed::applied, this, [this] { m_lastChange = QDateTime::currentMSecsSinceEpoch(); });
}

void Measurement::sessionLive()
{
    const auto links = m_view->session().links();
    if (m_live || !std::ranges::all_of(
                      links, [](Link *link) { return link->keys().feed().state() == LiveFeed::State::Live; }))
        return;
    m_live = true;
    mark(QStringLiteral("live"));
}

bool Measurement::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::Paint)
        return false;
    const bool isWindow = watched == m_window;
    if (isWindow || (watched == m_rows && m_haveRows)) {
        watched->removeEventFilter(this);
        if (isWindow)
            m_sincePaint.start();
        // Painting comes after this filter; its turn of the event loop has to end first.
        QMetaObject::invokeMethod(
            this,
            [this, isWindow] { mark(isWindow ? QStringLiteral("window") : QStringLiteral("first_rows")); },
            Qt::QueuedConnection);
    }
    return false;
}

void Measurement::mark(const QString &stretch)
{
    const qint64 gap = m_heartbeat.longestGap();
    const int gaps = m_heartbeat.gapsAboveAim();
    m_heartbeat.reset();
    if (stretch == u"first_rows")
        m_result.insert(QStringLiteral("gap_until_rows_us"), m_sincePaint.longestGap());
    m_result.insert(stretch + QStringLiteral("_ms"), elapsed());
    m_result.insert(stretch + QStringLiteral("_longest_gap_us"), gap);
    write({{QStringLiteral("stretch"), stretch},
           {QStringLiteral("until_ms"), elapsed()},
           {QStringLiteral("longest_gap_us"), gap},
           {QStringLiteral("gaps_above_16ms"), gaps}});
}

void Measurement::actNext()
{
    if (m_searchText.isEmpty() && !m_folder) {
        m_after.start();
        return;
    }
    auto *const acts = new MeasuredActs(this);
    if (!m_searchText.isEmpty())
        act(QStringLiteral("search"), *acts, searchActs(*m_view, std::exchange(m_searchText, {})));
    else
        act(QStringLiteral("folder"), *acts,
            (new MeasuredFolder(*m_view, *std::exchange(m_folder, {}), *acts))->acts());
}

void Measurement::act(const QString &stretch, MeasuredActs &acts, std::vector<MeasuredAct> list)
{
    if (list.empty()) {
        giveUp(QStringLiteral("%1: there are no keys to do it with").arg(stretch));
        return;
    }
    connect(&acts, &MeasuredActs::measured, this,
            [this, stretch](const QString &name, double milliseconds, qint64 longestGap) {
                const QString slowest = stretch + QStringLiteral("_slowest_ms");
                m_result.insert(slowest, std::max(milliseconds, m_result.value(slowest).toDouble()));
                write({{QStringLiteral("act"), stretch},
                       {QStringLiteral("name"), name},
                       {QStringLiteral("ms"), milliseconds},
                       {QStringLiteral("longest_gap_us"), longestGap}});
            });
    connect(&acts, &MeasuredActs::finished, this, [this, stretch, done = &acts](const QString &failure) {
        done->deleteLater();
        if (!failure.isEmpty()) {
            giveUp(QStringLiteral("%1: %2").arg(stretch, failure));
            return;
        }
        mark(stretch);
        actNext();
    });
    acts.start(std::move(list));
}

void Measurement::end()
{
    mark(QStringLiteral("after"));
    m_result.insert(QStringLiteral("longest_gap_us"), m_sincePaint.longestGap());
    m_result.insert(QStringLiteral("gaps_above_16ms"), m_sincePaint.gapsAboveAim());
    m_result.insert(QStringLiteral("vm_hwm_kib"), peakResidentKiB().value_or(-1));
    const auto links = m_view ? m_view->session().links() : std::vector<Link *>();
    qint64 keys = links.empty() ? -1 : 0;
    qint64 changes = keys;
    for (Link *link : links) {
        keys += link->keys().index().keyCount();
        changes += link->keys().feed().changesSeen();
    }
    m_result.insert(QStringLiteral("keys"), keys);
    m_result.insert(QStringLiteral("changes"), changes);
    m_result.insert(QStringLiteral("last_change_unix_ms"), m_lastChange);
    if (m_measuresClosing)
        measureClosing();
    write(m_result);
    m_program.end(0);
}

void Measurement::measureClosing()
{
    const QList<QAction *> actions = m_program.window().actions().actions();
    QAction *const closeTab = *std::ranges::find(actions, QByteArray("file.closeTab"), &ActionRegistry::idOf);
    const double before = elapsed();
    closeTab->trigger();
    delete m_view;
    m_result.insert(QStringLiteral("closing_gap_ms"), elapsed() - before);
    QThreadPool::globalInstance()->waitForDone();
    m_result.insert(QStringLiteral("closed_ms"), elapsed() - before);
}

void Measurement::giveUp(const QString &why)
{
    write({{QStringLiteral("error"), why}});
    m_program.end(1);
}

void Measurement::write(const QJsonObject &object)
{
    m_file.write(QJsonDocument(object).toJson(QJsonDocument::Compact) + '\n');
    m_file.flush();
}

double Measurement::elapsed() const
{
    return double(m_beginAt + m_sinceBegin.nsecsElapsed() / 1000) / 1000.0;
}

} // namespace etcdscope
