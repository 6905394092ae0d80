// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/tunnel/tunnelfailure.h"

#include <QProcess>

#include <memory>

namespace etcdscope {

/// One run of the installed ssh or kubectl. It gets no shell, no input and no terminal, so it cannot wait for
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

    /// With `askpass`, the socket of an SshConversation, ssh asks its questions there.
    [[nodiscard]] static Pointer run(TunnelSettings::Kind kind, const QStringList &arguments,
                                     const QString &askpass = {});
    ~TunnelProcess() override;

    /// What the standard error has told so far.
    [[nodiscard]] TunnelFailure failure() const;
    void forgetComplaints() { m_complaints.clear(); }
    /// Returns the standard error so far, and forgets it.
    [[nodiscard]] QString takeComplaints();

signals:
    void complained();
    /// Emitted once, from the event loop, also when the program could not be started.
    void ended(bool succeeded);

private:
    TunnelProcess(TunnelSettings::Kind kind, const QString &askpass);

    const TunnelSettings::Kind m_kind;
    QByteArray m_complaints;
    bool m_isMissing = false;
};

} // namespace etcdscope
