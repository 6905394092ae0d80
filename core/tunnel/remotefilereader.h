// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/tunnel/tunnelfailure.h"

#include <QByteArray>
#include <QHash>
#include <QString>
#include <QStringList>

#include <optional>

namespace etcdscope {

/// Reads files on an SSH host into memory: script() goes to the standard input of `sh` there, and its
/// standard output comes back to take(). The paths never pass the login shell, whose quoting rules are
/// unknown. One object serves one run of `sh`.
class RemoteFileReader final
{
public:
    static constexpr qsizetype maxFileSize = qsizetype(1024) * 1024; ///< bytes

    /// A relative path, and one that begins with "~/", start in the user's home folder. With `usesSudo`,
    /// `sudo -n cat` reads each file that the user may not read.
    RemoteFileReader(QStringList paths, bool usesSudo);

    /// Changes nothing on the host, and leaves `sh` waiting for more input.
    [[nodiscard]] QByteArray script() const;
    /// Takes the next bytes of the output. They are dropped once isComplete(), and after a failure().
    void take(const QByteArray &bytes);

    [[nodiscard]] bool isComplete() const { return m_next == m_paths.size(); }
    /// Its words name the file. They never contain a part of a file.
    [[nodiscard]] const std::optional<TunnelFailure> &failure() const { return m_failure; }
    /// By path, as it was given.
    [[nodiscard]] const QHash<QString, QByteArray> &contents() const { return m_contents; }

private:
    enum class Part { Greeting, Contents, Status };

    void takePart(const QByteArray &bytes);
    void takeStatus(const QByteArray &status);
    void fail(TunnelFailure::Cause cause, const QString &message = {});

    const QStringList m_paths;
    const bool m_usesSudo;
    const QByteArray m_mark; // ends each part of the output; random, so that no file has it
    QByteArray m_pending;
    Part m_part = Part::Greeting;
    qsizetype m_next = 0; // in m_paths
    QHash<QString, QByteArray> m_contents;
    std::optional<TunnelFailure> m_failure;
};

} // namespace etcdscope
