// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/profilefile.h"

#include <QFileSystemWatcher>
#include <QObject>
#include <QThreadPool>
#include <QTimer>

#include <functional>
#include <memory>
#include <optional>

namespace etcdscope {

/// All profiles and folders, in memory and in one file. A change applies at once. Soon after, a worker thread
/// writes it to the file. If that fails, saveFailed() is emitted, and the next change or saveNow() tries
/// again. If another program has changed the file, both changes are merged field by field. Values that the
/// file cannot contain (a timeout of 0, a password in an address) are not kept in memory either. The
/// destructor writes unsaved changes.
class ProfileStore final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ProfileStore)

public:
    /// What remove() has removed, for restore().
    struct Removed
    {
        ProfileDocument::Entry entry;
        QUuid before; ///< the next profile in the list; null = none
    };

    struct Imported
    {
        enum class Remark {
            AlreadyThere, ///< skipped, because an equal profile with the same id exists
            NewId,        ///< the id was missing, or another profile has it
            Unreadable,   ///< `field` could not be read and has its default; no `field`: profile skipped
            PinDropped,   ///< the accepted certificate was dropped
            NotEtcd,      ///< skipped: another program's connection to another kind of database
            FilesMissing, ///< the other program kept certificates or keys inside its file; they were left
                          ///< there
            RouteMissing, ///< skipped: the other program reached the cluster in a way that this one does not
                          ///< have
            JumpKeyDropped, ///< the key file of a jump host, which only ~/.ssh/config can name
        };
        struct Note
        {
            Remark remark;
            QString name;
            QString field = {};
        };

        QList<QUuid> added;
        QList<Note> notes;
    };

    explicit ProfileStore(const QString &path, QObject *parent = nullptr);
    ~ProfileStore() override;

    /// Reads the file. Call this once, before anything else. Blocks for some milliseconds. If only the backup
    /// could be read, the backup replaces the missing or damaged file.
    ProfileFile::Reading load();
    /// Starts to watch the file for changes by other programs, which are taken over a moment later. A file
    /// that is missing or cannot be read is left alone until there is something to write.
    void follow();

    [[nodiscard]] QString path() const { return m_file.path(); }
    [[nodiscard]] QList<Profile> profiles() const; ///< in the order in which they are shown
    [[nodiscard]] std::optional<Profile> profile(const QUuid &id) const;
    [[nodiscard]] QList<QStringList> folders() const { return m_now.folders; } ///< empty and outer ones too

    /// Adds a profile before the profile `before`, or at the end. The profile gets a new id if it has none or
    /// if another profile has the same. Returns the id.
    QUuid add(Profile profile, const QUuid &before = {});
    /// Returns false, and changes nothing, when there is no profile with this id.
    bool replace(const Profile &profile);
    /// Returns std::nullopt when there is no such profile. The caller must remove the profile's secrets.
    std::optional<Removed> remove(const QUuid &id);
    void restore(const Removed &removed);
    /// Adds a copy after the original. The copy does not open at start and has no accepted certificates.
    /// Returns a null id when there is no original.
    QUuid clone(const QUuid &id, const QString &name);
    /// Moves profiles, in the given order, into a folder, before the profile `before` or to the end.
    void move(const QList<QUuid> &ids, const QStringList &folder, const QUuid &before = {});

    void addFolder(const QStringList &folder);
    /// Renames or moves a folder with its contents. If `to` exists, the folders are merged. Returns false
    /// when `from` does not exist or would be moved into itself.
    bool renameFolder(const QStringList &from, const QStringList &to);
    /// Removes a folder. Its contents move to the folder that contains it.
    void removeFolder(const QStringList &folder);

    /// Returns a file with these profiles for other people; an empty list means all. The file has no secrets,
    /// no accepted certificates and no fields that this program does not know.
    [[nodiscard]] QByteArray exported(const QList<QUuid> &ids = {}) const;
    /// Adds the profiles from an exported file to `folder`. None of them opens at start. The file may be
    /// that of another program, see ForeignConnections.
    Result<Imported> import(const QByteArray &bytes, const QStringList &folder = {});

    [[nodiscard]] bool isSaved() const { return !m_job && m_now == m_base; }
    [[nodiscard]] const std::optional<Error> &lastError() const { return m_lastError; }
    /// Writes unsaved changes, and takes over changes by other programs. Blocks. For the end of the program.
    Result<void> saveNow();

signals:
    /// Profiles or folders were added, removed or moved.
    void listChanged();
    /// Fields of a profile have changed, but not its place.
    void profileChanged(const QUuid &id);
    void saved();
    void saveFailed(const etcdscope::Error &error);
    /// Changes by another program were taken over. For `contested` see ProfileDocument::merged().
    void othersChanged(const QList<QUuid> &contested);
    /// A file that could not be read was renamed to `path`.
    void setAside(const QString &path);

private:
    struct Job;

    void watch();
    void look();
    void touch();
    void insert(const ProfileDocument::Entry &entry, const QUuid &before);
    void setProfile(ProfileDocument::Entry &entry, const Profile &profile);
    void start();
    void finish(std::shared_ptr<Job> job);
    void announce(const ProfileDocument &before);

    ProfileFile m_file;
    ProfileDocument m_now;
    ProfileDocument m_base; ///< the contents of the file when it was last read or written
    std::optional<Error> m_lastError;
    std::shared_ptr<Job> m_job;
    QTimer m_soon;
    std::unique_ptr<QFileSystemWatcher> m_watcher; ///< null = the file is not watched
    QTimer m_settled;                              ///< waits until the other program has finished writing
    QByteArray m_seen;                             ///< hash of the file when look() last read it
    QThreadPool m_worker;
};

} // namespace etcdscope
