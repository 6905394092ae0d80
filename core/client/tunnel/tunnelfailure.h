// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"
#include "core/client/tunnel/tunnelsettings.h"

namespace etcdscope {

/// Why a tunnel does not carry connections. For each cause, ui has a sentence and a remedy.
struct TunnelFailure
{
    enum class Cause {
        Ended, ///< the program ended for a reason that only `words` tell
        BadSettings,
        ProgramMissing,
        HostNotFound,
        Unreachable, ///< the SSH server or the Kubernetes API
        NoAnswer,    ///< the program did not get ready in time
        UnknownHostKey,
        ChangedHostKey,
        LoginRefused,
        Cancelled,       ///< the user has cancelled a question of ssh
        NeedsAnswer,     ///< ssh has a question for the user, who is not asked at an automatic restart
        ForwardRefused,  ///< the user is known, but may not forward
        FarHostNotFound, ///< the SSH server does not know the host of an endpoint
        NoContext,
        NoTarget,      ///< no such namespace, pod or service, or the pod is not running
        NoPort,        ///< the pod or service does not have the port
        NotForwarded,  ///< kubectl leads to the first endpoint alone, and another one was asked for
        ForwardBroken, ///< kubectl has reached the node, which could not carry a connection; `words` say why
        AsksEachTime, ///< each connection needs a login, and the login needs the user, as for a one-time code

        // Reading files on the SSH host. `words` name the file.
        FileMissing,
        FileDenied, ///< the user may not read it, and has not agreed to sudo
        FileTooLarge,
        FileUnreadable, ///< `words` say why
        SudoRefused,    ///< sudo is missing, wants a password, or does not allow it
        NoShell,        ///< the host does not run `sh` for this user
    };

    TunnelSettings::Kind kind = TunnelSettings::Kind::None;
    Cause cause = Cause::Ended;
    QString words = {}; ///< the program's line that tells the cause, or else its last lines

    bool operator==(const TunnelFailure &) const = default;

    /// Finds the cause in what ssh or kubectl wrote to its standard error.
    [[nodiscard]] static TunnelFailure of(TunnelSettings::Kind kind, const QByteArray &output);

    /// Another start may succeed although the user changes nothing. A refused login is not such a failure,
    /// because servers lock out an address that keeps trying.
    [[nodiscard]] bool mayPass() const;
    [[nodiscard]] Error toError() const { return {.kind = ErrorKind::Network, .detail = words}; }
};

} // namespace etcdscope
