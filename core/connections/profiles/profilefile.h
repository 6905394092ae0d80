// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/profiledocument.h"

#include <QString>

#include <optional>

namespace etcdscope {

/// The profile file on disk. Beside it are its last good version ("<path>.bak") and files that could not be
/// read, renamed to "<path>.<damaged|newer>-<time>". Only the owner may read any of them. A ProfileFile has
/// no state. Its functions block, so call those that write on a worker thread.
class ProfileFile final
{
public:
    enum class Source { Nothing, File, Backup };

    struct Reading
    {
        ProfileDocument document;
        Source source = Source::Nothing;
        QList<UnreadField> unread;
        std::optional<Error> error; ///< why the file itself could not be read
        bool newer = false;         ///< a newer version of this program wrote the file; it is left alone
        QString setAside;           ///< new name of a damaged file; empty = it was not renamed
    };

    struct Exchange
    {
        ProfileDocument document; ///< what the file contains now, or would contain without the error
        std::optional<Error> error;
        bool foreignChanges = false; ///< another program has written to the file
        QList<QUuid> contested;      ///< see ProfileDocument::merged()
        QString setAside;            ///< new name of a file that could not be read
    };

    explicit ProfileFile(const QString &path)
        : m_path(path)
    {
    }

    [[nodiscard]] QString path() const { return m_path; }
    [[nodiscard]] QString backupPath() const { return m_path + QStringLiteral(".bak"); }

    /// Reads the file, or the backup if the file is missing or cannot be read. A damaged file is renamed at
    /// once. A file of a newer version is renamed only when exchange() replaces it.
    [[nodiscard]] Reading read() const;

    /// Merges `mine`, which was made from `base`, with the current contents of the file, and writes the
    /// result if it differs from the file. A file that cannot be read is renamed, never overwritten. A lock
    /// makes sure that only one program does this at a time.
    [[nodiscard]] Exchange exchange(const ProfileDocument &base, const ProfileDocument &mine) const;

private:
    [[nodiscard]] QString lockPath() const { return m_path + QStringLiteral(".lock"); }
    [[nodiscard]] Result<QString> setAside(const char *why) const;
    [[nodiscard]] Result<void> ensureFolder() const;

    QString m_path;
};

} // namespace etcdscope
