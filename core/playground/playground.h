// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"

#include <QList>
#include <QObject>
#include <QTimer>
#include <QUrl>

#include <memory>
#include <vector>

namespace etcdscope {

class HealthProbe;
class PeerRelay;
class PlaygroundFolder;
class PlaygroundMember;

/// A private etcd cluster for trying things out, on free loopback ports, with its data in a temporary folder.
/// Destroying the Playground ends the members and removes the folder. The members also end if this program
/// crashes (see dieWithThisProgram()), and the next start() removes the folder.
///
/// Starting takes about half a second. All signals but stateChanged() are emitted from the event loop, and
/// their slots may delete this object. The Playground starts empty. Others write the sample data
/// (sampledata.h) through the store, like any other keys.
class Playground final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Playground)

public:
    enum class State {
        Stopped,
        Starting,
        Running,
        Stopping,
    };
    Q_ENUM(State)

    explicit Playground(QObject *parent = nullptr);
    /// Kills the members and removes the folder. Blocks for some milliseconds, at worst for seconds.
    ~Playground() override;

    /// Returns 3, or 1 if this computer has little free memory or little room in its temporary folder.
    [[nodiscard]] static int affordableMembers();

    /// Starts this many members, or one if several cannot be started. Ends with started() or failed(). Does
    /// nothing unless the state is Stopped.
    void start(int members = 1);
    /// Kills the members. Ends with stopped(). Does nothing if the state is Stopped.
    void stop();

    /// Kills one of members(), and keeps its data. memberEnded() follows.
    void stopMember(const PlaygroundMember &member);
    /// While Running, starts the members again that have ended.
    void startMembers();
    /// While Running, restarts the last member as a cluster of its own, or with its former data.
    void setSplit(bool isSplit);
    [[nodiscard]] bool isSplit() const;
    /// Cuts the link between two of members(), and repairs the one that was cut before.
    void cutLink(const PlaygroundMember &one, const PlaygroundMember &other);
    void repairLink();
    [[nodiscard]] bool isLinkCut() const;

    [[nodiscard]] State state() const { return m_state; }
    /// All members, also those that have ended; none unless Starting or Running.
    [[nodiscard]] QList<const PlaygroundMember *> members() const;
    [[nodiscard]] QString folder() const; ///< empty while Stopped

signals:
    void stateChanged(etcdscope::Playground::State state);
    void started();
    /// A member has ended while the state is Running, by stopMember() or by itself.
    void memberEnded(const etcdscope::PlaygroundMember &member);
    /// etcd could not be started, or all members have ended by themselves. The error is of kind Local, and
    /// its detail has etcd's last output. The state is Stopped, and the folder is removed.
    void failed(const etcdscope::Error &error);
    void stopped();

private:
    bool setState(State state);
    void launch();
    void startMember(PlaygroundMember &member);
    void takeStep(size_t step);
    void becomeStopped();
    void noteEnd(const PlaygroundMember &member);
    [[nodiscard]] bool isAnyRunning() const;
    void fail(const QString &detail);
    void dispose();

    State m_state = State::Stopped;
    QString m_program;
    std::unique_ptr<PlaygroundFolder> m_folder;
    std::vector<std::unique_ptr<PlaygroundMember>> m_members;
    std::unique_ptr<PeerRelay> m_relay;
    std::unique_ptr<HealthProbe> m_probe;
    QTimer m_patience;
    int m_wantedMembers = 1;
    int m_attempt = 0;
    bool m_isRestartingLast = false;
};

} // namespace etcdscope
