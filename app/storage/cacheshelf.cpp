// SPDX-License-Identifier: Apache-2.0
#include "app/storage/cacheshelf.h"

#include "app/cli/connectionnames.h"
#include "app/storage/workshelf.h"
#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/timeline/timelinestore.h"
#include "core/analysis/timeline/visitlog.h"
#include "core/connections/profiles/profilestore.h"
#include "core/connections/session/session.h"
#include "core/keys/feed/indexcache.h"
#include "core/values/preferences/preferences.h"
#include "ui/window/frame/messagestack.h"
#include "ui/window/frame/sessionview.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QThreadPool>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr QLatin1String cacheEnding("names");
constexpr QLatin1String timelineEnding("timeline");
constexpr QLatin1String visitsEnding("visits");

QUuid profileOf(const QFileInfo &file)
{
    return QUuid::fromString(file.baseName().left(36));
}

/// A session with prefixes has a file of its own.
QString fileName(const SessionSettings &settings, QLatin1String ending)
{
    const QByteArray hash =
        QCryptographicHash::hash(settings.prefixes.join('\0'), QCryptographicHash::Sha256);
    const QString scope =
        settings.prefixes.isEmpty() ? QString() : u'-' + QString::fromLatin1(hash.toHex().first(8));
    return shelfName(settings) + scope + u'.' + ending;
}

QString flawText(IndexCache::Flaw flaw)
{
    switch (flaw) {
    case IndexCache::Flaw::Damaged:
        return CacheShelf::tr("The key cache was corrupt and was ignored.");
    case IndexCache::Flaw::OtherHistory:
        return CacheShelf::tr(
            "The key cache was ignored: this is a different cluster, or it was restored from a backup.");
    case IndexCache::Flaw::OtherKeys:
        return CacheShelf::tr("The key cache was ignored: the user, permissions or separator changed.");
    }
    return {};
}

QString timelineProblemText(TimelineStore::Problem problem)
{
    switch (problem) {
    case TimelineStore::Problem::Damaged:
        return CacheShelf::tr(
            "The saved timeline could not be read, so its file was renamed and a new timeline begins.");
    case TimelineStore::Problem::Newer:
        return CacheShelf::tr("The saved timeline is from a newer version of Etcdscope, so its file was "
                              "renamed and a new timeline begins.");
    case TimelineStore::Problem::NotWritten:
        return CacheShelf::tr("The timeline cannot be saved to disk. It lasts until this tab is closed.");
    }
    return {};
}

QString visitsProblemText(VisitLog::Problem problem)
{
    switch (problem) {
    case VisitLog::Problem::Damaged:
        return CacheShelf::tr("The saved visits could not be read, so their file was renamed.");
    case VisitLog::Problem::Newer:
        return CacheShelf::tr(
            "The saved visits are from a newer version of Etcdscope, so their file was renamed.");
    case VisitLog::Problem::NotWritten:
        return CacheShelf::tr("This visit cannot be saved to disk.");
    }
    return {};
}

/// A program that is killed while it writes may leave a file with a longer ending.
bool isLeftOver(const QFileInfo &file)
{
    const QString ending = file.completeSuffix();
    if (ending.endsWith(u".lock")) // its owner removes it, or else the next one
        return false;
    if (ending == visitsEnding)
        return false;
    const bool isWhole = ending == cacheEnding || ending == timelineEnding ||
                         file.suffix().startsWith(u"damaged") || file.suffix().startsWith(u"newer");
    return file.lastModified().secsTo(QDateTime::currentDateTime()) > (isWhole ? 30 * 86'400 : 60);
}

} // namespace

CacheShelf::CacheShelf(const QString &stateFolder, const ProfileStore &profiles, QObject *parent)
    : QObject(parent)
    , m_folder(QDir(stateFolder).filePath(QStringLiteral("names")))
    , m_timelines(QDir(stateFolder).filePath(QStringLiteral("timelines")))
    , m_visits(QDir(stateFolder).filePath(QStringLiteral("visits")))
    , m_preferences(QDir(stateFolder).filePath(QStringLiteral("preferences")))
    , m_profiles(profiles)
{
    connect(&profiles, &ProfileStore::listChanged, this, [this] { tidy(); });
    connect(&profiles, &ProfileStore::profileChanged, this, [this] { tidy(); });
    tidy();
}

/// Not earlier, because removing a connection can be undone.
CacheShelf::~CacheShelf()
{
    for (const QFileInfo &file : QDir(m_preferences).entryInfoList({QStringLiteral("*.ini")}, QDir::Files)) {
        if (m_removed.contains(profileOf(file)))
            QFile::remove(file.filePath());
        else if (m_known.contains(profileOf(file)) && !m_consenting.contains(profileOf(file)))
            Preferences::forgetRecentIn(file.filePath());
    }
}

IndexCache *CacheShelf::provide(Session &session)
{
    const SessionSettings &settings = session.settings();
    if (!settings.keepWork) {
        tidy({shelfName(settings),
              shelfName(SessionSettings{{.tunnel = settings.tunnel}, settings.endpoints})});
        return nullptr;
    }
    IndexCache &cache = session.cacheKeysIn(QDir(m_folder).filePath(fileName(settings, cacheEnding)));
    if (!settings.profile.isNull())
        m_caches.insert(settings.profile, &cache);
    return &cache;
}

void CacheShelf::copyTimeline(const SessionSettings &from, const SessionSettings &to) const
{
    const QDir folder(m_timelines);
    if (to.keepWork)
        QFile::copy(folder.filePath(fileName(from, timelineEnding)),
                    folder.filePath(fileName(to, timelineEnding)));
}

void CacheShelf::equip(SessionView &view, const IndexCache &cache)
{
    const SessionSettings &settings = view.session().settings();
    auto owned =
        std::make_unique<TimelineStore>(QDir(m_timelines).filePath(fileName(settings, timelineEnding)));
    TimelineStore *const store = owned.get();
    view.observers().setTimelineStore(std::move(owned));
    connect(&view.session(), &Session::keepingWorkStopped, store, [this, store, name = shelfName(settings)] {
        store->withdrawConsent();
        tidy({name});
    });
    if (!settings.profile.isNull())
        m_stores.insert(settings.profile, store);
    connect(&cache, &IndexCache::ignored, &view, [&view](IndexCache::Flaw flaw, const QString &detail) {
        view.messages().show("cache", {.text = flawText(flaw), .details = detail});
        if (flaw == IndexCache::Flaw::OtherHistory && view.observers().visits())
            view.observers().visits()->markLastVisitRestored();
    });
    connect(store, &TimelineStore::problemFound, &view,
            [&view](TimelineStore::Problem problem, const QString &detail) {
                view.messages().show(
                    "timeline file",
                    {.severity = Severity::Warning, .text = timelineProblemText(problem), .details = detail});
            });
}

void CacheShelf::keepVisits(SessionView &view)
{
    const SessionSettings &settings = view.session().settings();
    view.observers().setVisitsPath(QDir(m_visits).filePath(shelfName(settings) + u'.' + visitsEnding));
    connect(&view.session(), &Session::opened, &view, [this, &view, id = settings.profile] {
        VisitLog *const log = view.observers().visits();
        if (!log)
            return;
        m_logs.insert(id, log);
        if (const auto profile = m_profiles.profile(id); !profile || !profile->keepVisits)
            log->withdrawConsent(); // while the tab was connecting
        connect(log, &VisitLog::problemFound, &view,
                [&view](VisitLog::Problem problem, const QString &detail) {
                    view.messages().show("visits file", {.severity = Severity::Warning,
                                                         .text = visitsProblemText(problem),
                                                         .details = detail});
                });
    });
}

void CacheShelf::tidy(const QStringList &unwanted)
{
    m_removed += std::exchange(m_known, {});
    m_consenting.clear();
    QSet<QUuid> visited;
    for (const Profile &profile : m_profiles.profiles()) {
        m_known.insert(profile.id);
        m_removed.remove(profile.id);
        if (profile.keepWork)
            m_consenting.insert(profile.id);
        if (profile.keepVisits)
            visited.insert(profile.id);
    }
    for (auto one = m_logs.cbegin(); one != m_logs.cend(); ++one) {
        if (*one && !visited.contains(one.key()))
            (*one)->withdrawConsent();
    }
    QThreadPool::globalInstance()->start([folder = m_visits, visited] {
        for (const QFileInfo &file : QDir(folder).entryInfoList(QDir::Files)) {
            if (isLeftOver(file) || !visited.contains(profileOf(file)))
                QFile::remove(file.filePath());
        }
    });
    for (auto one = m_caches.cbegin(); one != m_caches.cend(); ++one) {
        if (*one && !m_consenting.contains(one.key()))
            (*one)->withdrawConsent();
    }
    for (auto one = m_stores.cbegin(); one != m_stores.cend(); ++one) {
        if (*one && !m_consenting.contains(one.key()))
            (*one)->withdrawConsent();
    }
    QThreadPool::globalInstance()->start(
        [names = m_folder, timelines = m_timelines, consenting = m_consenting, unwanted] {
            for (const QFileInfo &file :
                 QDir(names).entryInfoList(QDir::Files) + QDir(timelines).entryInfoList(QDir::Files)) {
                const QUuid profile = profileOf(file);
                const auto isNamed = [&](const QString &name) {
                    return file.baseName().startsWith(name) && file.suffix() != u"lock";
                };
                if (std::ranges::any_of(unwanted, isNamed) || isLeftOver(file) ||
                    (!profile.isNull() && !consenting.contains(profile)))
                    QFile::remove(file.filePath());
            }
        });
}

} // namespace etcdscope
