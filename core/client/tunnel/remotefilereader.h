// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/tunnel/tunnelfailure.h"

#include <QByteArray>
#include <QHash>
#include <QString>
#include <QStringList>

#include <optional>

namespace etcdscope {

/// Reads files on an SSH host into memory. Send script() to the standard input of a remote `sh`, and pass its
/// output to addOutput(). The paths thus avoid the login shell, whose quoting rules are unknown. Use once.
class RemoteFileReader final
{
public:
    static constexpr qsizetype maxFileSize = qsizetype(1024) * 1024; ///< bytes

    /// A relative path, and one that begins with "~/", start in the user's home folder. With `usesSudo`,
    /// `sudo -n cat` reads each file that the user may not read.
    RemoteFileReader(QStringList paths, bool usesSudo);

    /// Changes nothing on the host, and leaves `sh` waiting for more input.
    [[nodiscard]] QByteArray script() const;
    /// Parses the next bytes of the output. Ignores them once isComplete() or failure() is set.
    void addOutput(const QByteArray &bytes);

    [[nodiscard]] bool isComplete() const { return m_next == m_paths.size(); }
    /// The failure's message names the file, but never contains any of its contents.
    [[nodiscard]] const std::optional<TunnelFailure> &failure() const { return m_failure; }
    /// The contents of each file, keyed by its path as it was given.
    [[nodiscard]] const QHash<QString, QByteArray> &contents() const { return m_contents; }

private:
    enum class Part { Greeting, Contents, Status };

    void parsePart(const QByteArray &bytes);
    void parseStatus(const QByteArray &status);
    void fail(TunnelFailure::Cause cause, const QString &message = {});

    const QStringList m_paths;
    const bool m_usesSudo;
    const QByteArray m_mark; // ends each part of the output; random, so that no file has it
    QByteArray m_pending;
    Part m_part = Part::Greeting;
    qsizetype m_next = 0; // the index in m_paths of the file being read
    QHash<QString, QByteArray> m_contents;
    std::optional<TunnelFailure> m_failure;
};

} // namespace etcdscope
