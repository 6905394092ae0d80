// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/keychangesource.h"

#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "ui/keys/history/loghistory.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/revisiontext.h"
#include "ui/workspace/workspace.h"

#include <QWidget>

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

namespace etcdscope {

KeyChangeSource::KeyChangeSource(OpenKey &key, std::shared_ptr<const MemberFiles> files,
                                 OutcomeMatching *matching, QWidget &view)
    : ChangeSource(key.keys(), {.name = key.key(), .isKey = true})
    , m_key(key)
    , m_view(view)
{
    m_again.setSingleShot(true);
    connect(&m_again, &QTimer::timeout, this, &KeyChangeSource::read);
    connect(&key, &OpenKey::factsChanged, this, &KeyChangeSource::refresh);
    connect(&key, &OpenKey::opened, this, &KeyChangeSource::refresh);
    connect(&m_keys.feed(), &LiveFeed::historyReplaced, this, &KeyChangeSource::start);
    if (matching) {
        m_log = std::make_unique<LogHistory>(std::move(files), *matching, key.key());
        connect(m_log.get(), &LogHistory::finished, this, [this] {
            if (m_isRead && !m_history->isActive())
                setStoredVersions(m_history->versions(), span().oldest);
        });
    }
    start();
}

KeyChangeSource::~KeyChangeSource() = default;

void KeyChangeSource::start()
{
    m_history = std::make_unique<KeyHistory>(m_keys.store(), scope().name);
    connect(m_history.get(), &KeyHistory::finished, this, [this](const std::optional<Error> &error) {
        m_error = error;
        error ? emit stateChanged() : setStoredVersions(m_history->versions(), span().oldest);
    });
    m_versions.clear();
    m_isRead = false;
    m_error.reset();
    m_again.start(0);
    emit changesReplaced();
}

void KeyChangeSource::refresh()
{
    if (!m_again.isActive())
        m_again.start(m_versions.empty() ? 0 : 300);
}

void KeyChangeSource::read()
{
    if (!m_view.isVisible() || scope().name != m_key.key())
        return;
    if (m_history->isActive() || (!m_key.features().history && m_key.state() == OpenKey::State::Reading))
        m_again.start(200);
    else if (m_key.features().history)
        m_history->start(knownChanges(m_key.key(), m_keys.journal(), m_keys.feed().seen()));
    else
        setStoredVersions(m_key.current() ? std::vector{*m_key.current()} : std::vector<Entry>(),
                          m_key.readAt().value);
}

void KeyChangeSource::setStoredVersions(const std::vector<Entry> &stored, qint64 oldest)
{
    const bool hasHistory = m_key.features().history;
    std::vector<KeyVersion> versions =
        timelineOf(scope().name, stored, oldest, m_keys.journal(), m_keys.feed().seen(), hasHistory);
    if (m_log)
        versions = m_log->joinedWith(std::move(versions));
    for (KeyVersion &one : versions) {
        one.key = scope().name;
        if (!hasHistory && !stored.empty() && one.revision == stored.back().modRevision)
            one.value = stored.back().value;
    }
    const auto identity = [](const KeyVersion &one) {
        return std::tie(one.source, one.revision, one.version, one.logStep);
    };
    const bool hasOnlyGrown =
        std::ranges::mismatch(m_versions, versions, {}, identity, identity).in1 == m_versions.end();
    const size_t known = std::exchange(m_versions, std::move(versions)).size();
    m_isRead = true;
    hasOnlyGrown && !m_log ? emit changesAppended(m_versions.size() - known) : emit changesReplaced();
}

/// The newest change. For a key that was deleted in a WAL, a proven deletion is preferred to a possible one.
size_t KeyChangeSource::initialPlace() const
{
    std::optional<size_t> possible;
    std::optional<size_t> newest;
    for (size_t place = m_versions.size(); place-- > 0;) {
        const KeyVersion &one = m_versions[place];
        if (one.isVoid)
            continue;
        newest = newest.value_or(place);
        if (one.isDeletion && one.logStep >= 0) {
            if (!one.isInDoubt)
                return place;
            possible = possible.value_or(place);
        } else if (!one.isDeletion && one.source == KeyVersion::Source::Store) {
            return *newest;
        } else if (!one.isInDoubt) {
            break;
        }
    }
    return possible.value_or(newest.value_or(m_versions.size() - 1));
}

QList<Fact> KeyChangeSource::facts() const
{
    if (!m_isRead)
        return {};
    std::array<qint64, 4> counts{}; // by source
    for (const KeyVersion &one : m_versions)
        counts[size_t(one.source)] +=
            one.source == KeyVersion::Source::Gone ? one.version : !one.isDeletion && !one.isVoid;
    QList<Fact> facts{{m_key.features().changes ? tr("Versions: %1 in the cluster")
                       : m_log                  ? tr("Versions: %1 in the database")
                                                : tr("Versions: %1 in the snapshot"),
                       formatNumber(counts[0])}};
    if (counts[1] > 0)
        facts += Fact{tr("%1 stored locally"), formatNumber(counts[1])};
    if (counts[3] > 0)
        facts += Fact{tr("%1 in the WAL"), formatNumber(counts[3])};
    if (counts[2] > 0)
        facts += Fact{tr("%1 unavailable"), formatNumber(counts[2])};
    return facts;
}

ChangeSource::Status KeyChangeSource::status(const Wanted &wanted) const
{
    if (m_error)
        return {{tr("The history could not be read. %1").arg(errorText(*m_error))}, tr("Retry")};
    if (!m_isRead)
        return {};
    QStringList notes;
    if (!m_key.features().history)
        notes += tr("The v2 API has no history. These versions come from local data.");
    else if (m_history->isCut())
        notes += tr("Only the newest versions were read. For older ones, use Browse Past Keys.");
    else if (span().oldest > std::max<qint64>(wanted.after, 1))
        notes += tr("The history before %1 was compacted.").arg(revisionText(span().oldest));
    const bool hasNone = m_versions.empty() && (!m_log || m_log->isFinished());
    if (hasNone)
        notes.prepend(tr("No versions were found."));
    if (m_history->mayMissLives())
        notes += tr("If the key was created and deleted earlier, those versions may be missing.");
    if (m_log)
        notes += m_log->notes();
    return {notes, hasNone ? tr("Show Keys with This Prefix") : QString()};
}

/// The name of a lock or an election is no key, but the beginning of its keys.
void KeyChangeSource::followLink(const Wanted & /*wanted*/)
{
    if (m_error)
        return start();
    const QByteArray key = scope().name;
    Workspace::lead(&m_view,
                    ToFolderHistory{.folder = key.first(key.lastIndexOf(m_keys.index().separator()) + 1),
                                    .api = m_keys.store().api(),
                                    .key = key});
}

} // namespace etcdscope
