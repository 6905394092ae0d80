// SPDX-License-Identifier: Apache-2.0
#include "app/cacheshelf.h"

#include "app/workshelf.h"
#include "core/keys/indexcache.h"
#include "core/profiles/profilestore.h"
#include "core/session/session.h"
#include "ui/window/sessionview.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSet>
#include <QThreadPool>

namespace etcdscope {

namespace {

constexpr QLatin1String cacheEnding("names");

QString flawText(IndexCache::Flaw flaw)
{
    switch (flaw) {
    case IndexCache::Flaw::Damaged:
        return CacheShelf::tr("The file with the key names from last time was damaged, so it was not used.");
    case IndexCache::Flaw::OtherHistory:
        return CacheShelf::tr(
            "The key names from last time were not used. Another cluster answers here now, or "
            "this one was restored from a backup.");
    case IndexCache::Flaw::OtherKeys:
        return CacheShelf::tr("The key names from last time were not used. The user, the permissions, the "
                              "prefixes or the separator have changed.");
    }
    return {};
}

} // namespace

CacheShelf::CacheShelf(const QString &folder, const ProfileStore &profiles, QObject *parent)
    : QObject(parent)
    , m_folder(folder)
    , m_profiles(profiles)
{
    connect(&profiles, &ProfileStore::listChanged, this, [this] { tidy(); });
    connect(&profiles, &ProfileStore::profileChanged, this, [this] { tidy(); });
    tidy();
}

IndexCache *CacheShelf::provide(Session &session)
{
    const SessionSettings &settings = session.settings();
    if (!settings.keepWork) {
        tidy(shelfName(settings));
        return nullptr;
    }
    IndexCache &cache =
        session.cacheKeysIn(QDir(m_folder).filePath(shelfName(settings) + u'.' + cacheEnding));
    if (!settings.profile.isNull())
        m_caches.insert(settings.profile, &cache);
    return &cache;
}

void CacheShelf::tellOf(const IndexCache &cache, SessionView &view)
{
    connect(&cache, &IndexCache::ignored, &view, [&view](IndexCache::Flaw flaw, const QString &detail) {
        view.showInformation(flawText(flaw), detail);
    });
}

void CacheShelf::tidy(const QString &unwanted)
{
    QSet<QUuid> consenting;
    for (const Profile &profile : m_profiles.profiles()) {
        if (profile.keepWork)
            consenting.insert(profile.id);
    }
    for (auto one = m_caches.cbegin(); one != m_caches.cend(); ++one) {
        if (*one && !consenting.contains(one.key()))
            (*one)->withdrawConsent();
    }
    QThreadPool::globalInstance()->start([folder = m_folder, consenting, unwanted] {
        for (const QFileInfo &file : QDir(folder).entryInfoList(QDir::Files)) {
            const QUuid profile = QUuid::fromString(file.baseName());
            const qint64 age = file.lastModified().secsTo(QDateTime::currentDateTime());
            // A program that is killed while it writes may leave a file with a longer ending.
            const qint64 longestAge = file.completeSuffix() == cacheEnding ? 30 * 86'400 : 60;
            if (file.baseName() == unwanted || age > longestAge ||
                (!profile.isNull() && !consenting.contains(profile)))
                QFile::remove(file.filePath());
        }
    });
}

} // namespace etcdscope
