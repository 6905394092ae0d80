// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/diagnosis/connectiontest.h"
#include "ui/connections/formgroup.h"

#include <QObject>
#include <QSet>
#include <QTimer>

#include <functional>
#include <memory>

namespace etcdscope {

/// Follows a session until it has shown keys. When the session fails, a ConnectionTest finds out why. Other
/// settings are tried with a test too, so the session is replaced only by one that works. Nothing is tested
/// for a session that connects.
class ConnectAttempt final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ConnectAttempt)

public:
    using MakeAnswerer = std::function<std::shared_ptr<SshAnswerer>(const SessionSettings &)>;

    /// `session` is borrowed and must outlive this object.
    ConnectAttempt(Session &session, QObject *parent);
    ~ConnectAttempt() override;

    /// Without it, the ssh of a test cannot ask.
    void setAnswerer(MakeAnswerer make) { m_makeAnswerer = std::move(make); }
    /// Tests start by themselves only while this is true. Turn it off while the user is not looking, and
    /// once the user has begun to type.
    void setAutomatic(bool isAutomatic);

    /// Tries these settings. A password or token of earlier ones does not follow to another address. An error
    /// if the settings are invalid.
    [[nodiscard]] Result<void> start(const Profile &profile, const ProfileSecrets &typed);
    /// Stops the test, and a session that is not open.
    void stop();
    /// Ends a lockout, because the login has changed or the user wants to go on without one.
    void letIn(bool isForGood);
    /// Call this for Session::loginRefused(). False if the session has keys to show all the same.
    bool takeRefusal(const Error &error);

    /// The session is open, but has shown no keys because its login was refused.
    [[nodiscard]] bool isLockedOut() const { return m_admission == Admission::LockedOut; }
    [[nodiscard]] bool isTesting() const { return m_test && m_test->isRunning(); }
    /// The settings of the last attempt.
    [[nodiscard]] const SessionSettings &tried() const { return m_tried; }
    /// The stages as far as they are known.
    [[nodiscard]] const ConnectionTest::EndpointResult &result() const { return m_result; }
    /// Null before the first test.
    [[nodiscard]] const ConnectionTest *test() const { return m_test.get(); }
    /// The raw errors.
    [[nodiscard]] QString details() const;

signals:
    void changed();
    /// result() has a failed stage. `isAsked`: it answers start().
    void failed(bool isAsked);
    /// The settings of start() work; they are in tried().
    void worked();
    void lockoutChanged();

private:
    enum class Phase {
        Watching,     ///< the session connects by itself, and no start() awaits its result
        Retrying,     ///< start() got the session's own settings, so the session tries again
        TestingInput, ///< start() tests its settings apart from the session
        InputTested,  ///< that test has a result, or was stopped; the session's errors stay ignored
    };
    /// A refused login locks the user out only until the session has shown keys, or the user goes on without
    /// signing in. This is independent of the Phase.
    enum class Admission { Pending, LockedOut, Granted };
    enum class Event { RetryStarted, InputTestStarted, Ended, LoginRefused, LoginChanged, Admitted };

    /// Makes every change of m_phase and m_admission.
    void changeState(Event event);
    [[nodiscard]] bool awaitsResult() const
    {
        return m_phase == Phase::Retrying || m_phase == Phase::TestingInput;
    }
    [[nodiscard]] bool usesInput() const
    {
        return m_phase == Phase::TestingInput || m_phase == Phase::InputTested;
    }
    void followSession();
    void followFeed();
    void explain(const Error &error);
    void startTest();
    void followTest();
    void fail(const ConnectionTest::EndpointResult &result);

    Session &m_session;
    MakeAnswerer m_makeAnswerer;
    SessionSettings m_tried;
    ConnectionTest::EndpointResult m_result;
    std::unique_ptr<ConnectionTest> m_test;
    QSet<QString> m_explained; // errors of the session, which repeats them
    QTimer m_patience;         // until the session's error is shown without the test's verdict
    bool m_isAutomatic = false;
    Phase m_phase = Phase::Watching;
    Admission m_admission;
};

} // namespace etcdscope
