// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/files/filepaths.h"
#include "core/connections/profiles/profile.h"

#include <QList>
#include <QProcessEnvironment>

#include <optional>

namespace etcdscope {

/// A profile made from a text or from variables: addresses, an etcdctl command line (for either API),
/// ETCDCTL_* variables, or a server's settings. Fields that are not mentioned have their defaults. The
/// profile has no id. A command that runs through ssh gets that tunnel, and its files are on that host.
struct ProfileImport
{
    static constexpr qsizetype maxTextSize = 64 * 1024; ///< bytes

    struct Note
    {
        enum class Kind {
            MissingValue,       ///< the flag needs a value and has none
            BadValue,           ///< the value of the flag or variable is invalid
            UnresolvedValue,    ///< the value has a shell variable or command that is unknown here
            CutValue,           ///< the value ends at a blank or a sign of the shell, but seems to go on
            UnresolvedWord,     ///< `about` is such a variable, which may stand for flags
            BadEndpoint,        ///< `about` is the address, or empty if that may contain a password
            ListenAddress,      ///< `about` is an address such as 0.0.0.0, and no other was given
            UnpublishedPort,    ///< `about` is an address inside a container; it was left out
            MixedSchemes,       ///< the endpoints mix http and https, but a cluster can have only one
            PlainEndpoint,      ///< `about` is the option that requires TLS; an http address was left out
            RelativeFile,       ///< `about` is the file; its path is relative to an unknown folder
            OpenQuote,          ///< a quote is not closed; it was taken to end with the text
            UnknownRoute,       ///< a loopback address is that of a host to which no tunnel can be made
            TooLarge,           ///< `about` is the size in bytes; nothing was read
            NothingFound,       ///< nothing in the text says how to connect
            VerificationWanted, ///< the text turns verification off; here the certificate must be accepted
            SeveralClusters,    ///< the commands have different endpoints; the last were taken
            ServerSettings,     ///< the profile is made from the settings of a server
            CertificateWanted,  ///< that server asks for a client certificate, and the text has none
            Elsewhere,          ///< paths or loopback addresses are those of a container or another host
            SudoWanted,         ///< the text uses sudo on the SSH host, whose files the profile names
            TlsRequired,        ///< `about` is the option that requires TLS; the text has no endpoint
            FilesWithoutTls,    ///< the text names certificate files, but its addresses are http
        };

        Kind kind;
        QString about = {};    ///< a name or address; never a value that may be secret
        QString variable = {}; ///< of UnresolvedValue: the one that the text does not set, if it may be shown

        /// Whether the text says something about the connection that the profile lacks.
        [[nodiscard]] bool isGap() const { return kind < Kind::NothingFound; }
        bool operator==(const Note &) const = default;
    };

    Profile profile;
    /// Never part of the profile; "" = an empty password was given. With `profile.usesToken` it is the token.
    std::optional<QString> password;
    QList<Note> notes; ///< what could not be read, or differs from etcdctl
    /// The words that say nothing about the connection, a phrase for each command: "put /app/port …". The
    /// ellipsis stands for values, which may be secret.
    QStringList unused;
    QList<int> unusedLines;         ///< from 1: output, and single words that may be passwords
    QString secret;                 ///< one of the passwords and tokens that stand in the text, used or not
    bool meansThisComputer = false; ///< the text is for etcdctl here, which has a default endpoint

    /// Parses a text: a list of addresses, or commands of sh, PowerShell or cmd, or the settings of a server.
    /// Variables that the text sets are used in what follows. Flags override variables, later values override
    /// earlier ones, and a client's settings override a server's. `rules` are those of this computer's paths.
    [[nodiscard]] static ProfileImport fromText(const QString &text, PathRules rules = systemPathRules);

    /// Reads the ETCDCTL_* variables.
    [[nodiscard]] static ProfileImport
    fromEnvironment(const QProcessEnvironment &environment = QProcessEnvironment::systemEnvironment());

    [[nodiscard]] bool has(Note::Kind kind) const;
};

} // namespace etcdscope
