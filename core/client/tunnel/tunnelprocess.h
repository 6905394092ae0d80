// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/tunnel/sshlog.h"
#include "core/client/tunnel/tunnelfailure.h"

#include <QProcess>

#include <memory>
#include <optional>

namespace etcdscope {

/// One run of the installed ssh or kubectl. It gets no shell and no terminal, so it cannot wait for
/// an answer that nobody is asked for. It dies with this program, see dieWithThisProgram().
class TunnelProcess final : public QProcess
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TunnelProcess)

public:
    /// Kills the program without waiting for it. No signal comes afterwards. May be used in a slot.
    struct End
    {
        void operator()(TunnelProcess *process) const;
    };
    using Pointer = std::unique_ptr<TunnelProcess, End>;

    enum class Mode {
        Plain,
        Logged,  ///< an ssh whose arguments have LogLevel=DEBUG2: see log()
        Carrier, ///< such an ssh with -W, whose input and output are one connection
    };

    /// With `askpass`, the socket of an SshConversation, ssh asks its questions there. Only a Carrier and a
    /// process that `hasInput` can be written to.
    [[nodiscard]] static Pointer run(TunnelSettings::Kind kind, const QStringList &arguments,
                                     const QString &askpass = {}, Mode mode = Mode::Plain,
                                     bool hasInput = false);
    ~TunnelProcess() override;

    /// What the standard error has told so far.
    [[nodiscard]] TunnelFailure failure() const;
    void forgetComplaints() { m_complaints.clear(); }
    /// Returns the standard error so far, and forgets it.
    [[nodiscard]] QString takeComplaints();
    /// Nothing in the mode Plain.
    [[nodiscard]] const std::optional<SshLog> &log() const { return m_log; }

signals:
    void complained();
    /// Emitted once: the ssh of the mode Logged has logged in, or a Carrier has reached its address.
    void ready();
    /// Emitted once, from the event loop, also when the program could not be started.
    void ended(bool succeeded);

private:
    TunnelProcess(TunnelSettings::Kind kind, const QString &askpass, Mode mode);

    void prepareQuestions(const QString &askpass);
    void readComplaints();
    [[nodiscard]] bool isReady() const;

    const TunnelSettings::Kind m_kind;
    const Mode m_mode;
    std::optional<SshLog> m_log;
    QByteArray m_complaints;
    bool m_isMissing = false;
};

} // namespace etcdscope
