// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/diagnosis/connectiontest.h"
#include "ui/connections/form/formgroup.h"

#include <QObject>
#include <QSet>
#include <QTimer>

#include <functional>
#include <memory>

namespace etcdscope {

/// Tracks a session until it has shown keys. If the session fails, a ConnectionTest finds the cause. Changed
/// settings are tested too, so that only working settings replace the session. A session that connects
/// successfully is never tested.
class ConnectAttempt final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ConnectAttempt)

public:
    using MakeAnswerer = std::function<std::shared_ptr<SshAnswerer>(const SessionSettings &)>;

    ConnectAttempt(Session &session, QObject *parent);
    ~ConnectAttempt() override;

    /// `make` creates the object that answers ssh's prompts in a test. Without it, ssh cannot prompt.
    void setSshAnswererFactory(MakeAnswerer make) { m_makeAnswerer = std::move(make); }
    /// Tests start by themselves only while this is true. Turn it off while the user is not looking, and
    /// once the user has begun to type.
    void setTestsAutomatically(bool isAutomatic);

    /// Tries the settings that the user has entered, and later emits settingsWorked() or failed(). The
    /// session's password or token is not reused for another address. Returns an error if the settings are
    /// invalid.
    [[nodiscard]] Result<void> start(const Profile &profile, const ProfileSecrets &typed);
    /// Stops the test. Also closes the session, unless it is already open.
    void stop();
    /// Clears isLockedOut() after the login has changed. With `isForGood`, it is never set again.
    void endLockout(bool isForGood);
    /// Sets isLockedOut() after a refused login, unless the session has keys to show. Returns its value.
    bool lockOutIfNoKeys(const Error &error);

    /// The session is open, but has shown no keys because its login was refused.
    [[nodiscard]] bool isLockedOut() const { return m_admission == Admission::LockedOut; }
    [[nodiscard]] bool isTesting() const { return m_test && m_test->isRunning(); }
    [[nodiscard]] const SessionSettings &triedSettings() const { return m_tried; }
    [[nodiscard]] const ConnectionTest::EndpointResult &result() const { return m_result; }
    /// Null before the first test, and after a test has succeeded or was stopped.
    [[nodiscard]] const ConnectionTest *test() const { return m_test.get(); }
    [[nodiscard]] QString details() const;

signals:
    void changed();
    /// result() now has a failed stage. `isAsked` is true if this is the outcome of a call of start().
    void failed(bool isAsked);
    /// The settings of start() work; they are in triedSettings().
    void settingsWorked();
    void lockoutChanged();

private:
    enum class Phase {
        Watching,     ///< the session connects by itself, and no start() awaits its result
        Retrying,     ///< start() got the session's own settings, so the session tries again
        TestingInput, ///< start() tests its settings apart from the session
        InputTested,  ///< that test has a result, or was stopped; the session's errors stay ignored
    };
    /// Whether the user has got in. LockedOut = the login was refused before any key was shown. Granted =
    /// keys were shown, or the user went on without signing in. This is independent of the Phase.
    enum class Admission { Pending, LockedOut, Granted };

    /// No start() awaits its result any more.
    void endPhase();
    void setAdmission(Admission admission);
    [[nodiscard]] bool awaitsResult() const
    {
        return m_phase == Phase::Retrying || m_phase == Phase::TestingInput;
    }
    [[nodiscard]] bool isForEnteredSettings() const
    {
        return m_phase == Phase::TestingInput || m_phase == Phase::InputTested;
    }
    void updateFromSession();
    void updateAdmission();
    void diagnoseError(const Error &error);
    void startTest();
    void updateFromTest();
    void reportFailure(const ConnectionTest::EndpointResult &result);

    Session &m_session;
    MakeAnswerer m_makeAnswerer;
    SessionSettings m_tried;
    ConnectionTest::EndpointResult m_result;
    std::unique_ptr<ConnectionTest> m_test;
    QSet<QString> m_explained; // the kinds of session errors already diagnosed
    QTimer m_patience;         // on timeout, the session's error is shown without waiting for the test
    bool m_isAutomatic = false;
    Phase m_phase = Phase::Watching;
    Admission m_admission;
};

} // namespace etcdscope
