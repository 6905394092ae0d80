// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QHash>
#include <QObject>
#include <QPointer>
#include <QString>
#include <QUuid>

namespace etcdscope {

class IndexCache;
class ProfileStore;
class Session;
class SessionView;

/// The folder with the key names of all connections, a file for each; see IndexCache. A file is deleted as
/// soon as its connection keeps nothing on disk or is removed, and after 30 days without a change.
class CacheShelf final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CacheShelf)

public:
    /// `profiles` is borrowed.
    CacheShelf(const QString &folder, const ProfileStore &profiles, QObject *parent = nullptr);

    /// Gives a session that is not open yet its cache. Without consent, deletes its file and returns null.
    [[nodiscard]] IndexCache *provide(Session &session);
    /// Lets the view say why its cache was not used.
    static void tellOf(const IndexCache &cache, SessionView &view);

private:
    /// Also deletes the files whose names begin with `unwanted`.
    void tidy(const QString &unwanted = {});

    const QString m_folder;
    const ProfileStore &m_profiles;
    QMultiHash<QUuid, QPointer<IndexCache>> m_caches; // by profile
};

} // namespace etcdscope
