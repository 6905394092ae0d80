// SPDX-License-Identifier: Apache-2.0
#include "core/playground/playground.h"

#include "core/playground/etcdprogram.h"
#include "core/playground/healthprobe.h"
#include "core/playground/loopbackports.h"
#include "core/playground/peerrelay.h"
#include "core/playground/playgroundfolder.h"
#include "core/playground/playgroundmember.h"

#include <QDir>
#include <QFile>
#include <QPointer>
#include <QRegularExpression>
#include <QStorageInfo>

#include <algorithm>

#ifdef Q_OS_WIN
#include <qt_windows.h>
#endif

namespace etcdscope {

namespace {

constexpr int startTime = 30'000; // milliseconds until it must be healthy; a slow disk takes its time
constexpr int stopTime = 3'000;   // for the end of the killed members
constexpr int launchAttempts = 3; // another program may take the free ports first

#ifdef Q_OS_WIN
constexpr char portIsTaken[] = ": bind: "; // the words that follow may be in any language
#else
constexpr char portIsTaken[] = "address already in use";
#endif

/// In bytes; -1 = unknown.
qint64 availableMemory()
{
#ifdef Q_OS_LINUX
    QFile file(QStringLiteral("/proc/meminfo"));
    if (!file.open(QIODevice::ReadOnly))
        return -1;
    const auto found = QRegularExpression(QStringLiteral(R"(MemAvailable:\s*(\d+) kB)"))
                           .match(QString::fromLatin1(file.readAll()));
    return found.hasMatch() ? found.captured(1).toLongLong() * 1024 : -1;
#elif defined(Q_OS_WIN)
    MEMORYSTATUSEX memory{};
    memory.dwLength = sizeof memory;
    return GlobalMemoryStatusEx(&memory) ? qint64(memory.ullAvailPhys) : -1;
#else
    return -1;
#endif
}

} // namespace

Playground::Playground(QObject *parent)
    : QObject(parent)
    , m_patience(this)
{
    m_patience.setSingleShot(true);
    connect(&m_patience, &QTimer::timeout, this, [this] {
        if (m_state == State::Starting)
            fail(QStringLiteral("etcd did not become healthy within %1 s").arg(startTime / 1000));
        else
            becomeStopped();
    });
}

Playground::~Playground()
{
    dispose();
}

int Playground::affordableMembers()
{
    // Each member reserves 122 MiB for its write-ahead log. A full quota takes up to 200 MiB more, on disk
    // and in memory.
    constexpr qint64 needed = qint64(1) << 30;
    const auto isShort = [](qint64 bytes) { return bytes >= 0 && bytes < needed; };
    return isShort(availableMemory()) || isShort(QStorageInfo(QDir::tempPath()).bytesAvailable()) ? 1 : 3;
}

QList<const PlaygroundMember *> Playground::members() const
{
    QList<const PlaygroundMember *> all;
    if (m_state != State::Stopping) {
        for (const auto &member : m_members)
            all += member.get();
    }
    return all;
}

QString Playground::folder() const
{
    return m_folder ? m_folder->path() : QString();
}

void Playground::start(int members)
{
    if (m_state != State::Stopped)
        return;
    m_wantedMembers = members;
    m_attempt = 0;
    m_patience.start(startTime);
    QMetaObject::invokeMethod(
        this,
        [this] {
            if (m_state == State::Starting && m_attempt == 0)
                launch();
        },
        Qt::QueuedConnection);
    setState(State::Starting);
}

void Playground::launch()
{
    ++m_attempt;
    m_members.clear();
    m_program = findEtcd();
    if (m_program.isEmpty())
        return fail(QStringLiteral("etcd was not found on PATH"));
    PlaygroundFolder::removeStale();
    m_folder = std::make_unique<PlaygroundFolder>();
    if (!m_folder->isValid())
        return fail(QStringLiteral("no temporary folder could be made"));
    const std::vector<quint16> ports = freeLoopbackPorts(3 * m_wantedMembers);
    if (ports.empty())
        return fail(QStringLiteral("no free port was found on 127.0.0.1"));

    m_relay = std::make_unique<PeerRelay>();
    for (size_t i = 0; i < size_t(m_wantedMembers); ++i) {
        m_members.push_back(std::make_unique<PlaygroundMember>(QStringLiteral("etcd-%1").arg(i + 1),
                                                               m_folder->path(), ports[3 * i],
                                                               ports[3 * i + 1], ports[3 * i + 2]));
        if (!m_relay->addMember(m_members.back()->peerUrl(), ports[3 * i + 1]))
            return m_attempt < launchAttempts ? launch()
                                              : fail(QStringLiteral("no free port was found on 127.0.0.1"));
        // Queued, so that this object's own signals never come from inside a member or the probe, and whoever
        // hears them may delete everything.
        connect(
            m_members.back().get(), &PlaygroundMember::processEnded, this,
            [this, member = QPointer<PlaygroundMember>(m_members.back().get())] {
                if (member)
                    noteEnd(*member);
            },
            Qt::QueuedConnection);
    }
    takeStep(0);
}

void Playground::startMember(PlaygroundMember &member)
{
    QStringList cluster;
    for (const auto &one : m_members) {
        if (!member.formsOwnCluster() || one.get() == &member)
            cluster += one->name() + u'=' + one->peerUrl().toString();
    }
    member.start(m_program, cluster.join(u','));
}

/// First each member is started, then each is asked for its health. A new member asks the others about the
/// cluster, and waits a second for each that listens but does not answer yet. So members that start one after
/// the other are ready two seconds earlier than members that start together.
void Playground::takeStep(size_t step)
{
    if (step == 2 * m_members.size()) {
        m_patience.stop();
        m_probe.reset();
        if (setState(State::Running))
            emit started();
        return;
    }
    PlaygroundMember &member = *m_members[step % m_members.size()];
    if (step < m_members.size()) {
        startMember(member);
        m_probe = std::make_unique<HealthProbe>(quint16(member.peerUrl().port()), HealthProbe::Port::Peer);
    } else {
        m_probe = std::make_unique<HealthProbe>(quint16(member.endpoint().port()), HealthProbe::Port::Client);
    }
    connect(
        m_probe.get(), &HealthProbe::healthy, this,
        [this, step, probe = QPointer<HealthProbe>(m_probe.get())] {
            if (probe)
                takeStep(step + 1);
        },
        Qt::QueuedConnection);
    m_probe->start();
}

void Playground::stopMember(const PlaygroundMember &member)
{
    for (const auto &one : m_members) {
        if (one.get() == &member)
            one->kill();
    }
}

void Playground::startMembers()
{
    for (const auto &member : m_members) {
        if (m_state == State::Running && !member->isRunning())
            startMember(*member);
    }
}

void Playground::setSplit(bool isSplit)
{
    if (m_state != State::Running)
        return;
    PlaygroundMember &last = *m_members.back();
    last.setFormsOwnCluster(isSplit);
    m_isRestartingLast = last.isRunning();
    last.isRunning() ? last.kill() : startMember(last);
}

bool Playground::isSplit() const
{
    return !m_members.empty() && m_members.back()->formsOwnCluster();
}

void Playground::cutLink(const PlaygroundMember &one, const PlaygroundMember &other)
{
    if (m_relay)
        m_relay->setCut(PeerRelay::Link(one.peerUrl(), other.peerUrl()));
}

void Playground::repairLink()
{
    if (m_relay)
        m_relay->setCut(std::nullopt);
}

bool Playground::isLinkCut() const
{
    return m_relay && m_relay->isCut();
}

bool Playground::isAnyRunning() const
{
    return std::ranges::any_of(m_members, [](const auto &member) { return member->isRunning(); });
}

void Playground::noteEnd(const PlaygroundMember &member)
{
    if (m_state == State::Stopping) {
        if (!isAnyRunning())
            becomeStopped();
        return;
    }
    if (m_state == State::Running && &member == m_members.back().get() &&
        std::exchange(m_isRestartingLast, false))
        return startMember(*m_members.back());
    const QString words = member.lastOutput();
    if (m_state == State::Starting) {
        if (m_attempt < launchAttempts && words.contains(QLatin1String(portIsTaken)))
            return launch();
        if (m_wantedMembers > 1) {
            m_wantedMembers = 1;
            return launch();
        }
    } else if (isAnyRunning() ||
               std::ranges::any_of(m_members, [](const auto &one) { return one->wasKilled(); })) {
        emit memberEnded(member);
        return;
    }
    fail(QStringLiteral("etcd ended by itself: %1").arg(words));
}

/// Nothing is worth a clean end, and a leader would first spend seconds on handing over.
void Playground::stop()
{
    if (m_state == State::Stopped || m_state == State::Stopping)
        return;
    m_probe.reset();
    m_patience.start(isAnyRunning() ? stopTime : 0);
    for (const auto &member : m_members)
        member->kill();
    setState(State::Stopping);
}

void Playground::becomeStopped()
{
    dispose();
    if (setState(State::Stopped))
        emit stopped();
}

void Playground::fail(const QString &detail)
{
    if (m_state != State::Starting && m_state != State::Running)
        return;
    dispose();
    if (setState(State::Stopped))
        emit failed(Error::local(detail));
}

/// False when somebody deleted this object upon it.
bool Playground::setState(State state)
{
    const QPointer<Playground> self(this);
    m_state = state;
    emit stateChanged(state);
    return self && m_state == state;
}

/// Ends everything now.
void Playground::dispose()
{
    m_patience.stop();
    m_probe.reset();
    for (const auto &member : m_members)
        member->kill(); // all at once, before the first is waited for
    m_members.clear();
    m_relay.reset();
    m_folder.reset();
}

} // namespace etcdscope
