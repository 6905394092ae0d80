// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitions/apps.h"

#include "core/apps/definitions/appchanges.h"
#include "core/apps/definitions/definitionfiles.h"
#include "core/base/async/chained.h"
#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "core/store/readsteps.h"
#include "core/values/preferences/preferences.h"

namespace etcdscope {

namespace {

constexpr const char *ignoredChoice = "ignoresApp";
constexpr int maxRowsOfFolder = 500; // a search looks for subfolders only among this many rows
constexpr qint64 maxSampledBytes = qint64(1024) * 1024;
constexpr size_t samplesAtOnce = 16;
constexpr size_t maxLookedAtFolders = 64; // the most parent folders that candidatesAbove() tries
constexpr size_t maxCheckedApps = 64;     // the most apps whose keys one check() reads
constexpr int checkTimeout = 5'000;       // milliseconds that check() waits for an app's keys

using Analyses = std::vector<SharedAnalysis>;

/// The lookup key in m_sampled. One etcd key can be sampled for several shapes and roots, so it has both.
QByteArray sampleName(const AppCandidate &candidate, const QByteArray &key)
{
    return QByteArray::number(quintptr(candidate.shape)) + ' ' + candidate.installation.root + '\0' + key;
}

Call<Analyses> gathered(const std::shared_ptr<std::vector<Call<SharedAnalysis>>> &calls, QObject *context)
{
    if (calls->empty())
        return answered<Analyses>(Analyses());
    const Promise<Analyses> promise;
    promise.onCancel([calls] { calls->clear(); });
    const auto all = std::make_shared<Analyses>();
    for (Call<SharedAnalysis> &call : *calls) {
        call.then(context, [promise, all, count = calls->size()](const Result<SharedAnalysis> &analysis) {
            all->push_back(*analysis);
            if (all->size() == count)
                promise.finish(*all);
        });
    }
    return promise.call();
}

QList<AppInstallation> createdApps(std::vector<Entry> written, const AppDefinitions &definitions)
{
    std::ranges::stable_sort(written, std::less(), &Entry::key);
    const auto isSameKey = [](const Entry &one, const Entry &other) { return one.key == other.key; };
    written.erase(std::unique(written.begin(), written.end(), isSameKey), written.end());
    return recognizeApps(written, definitions, Apps::maxFolders);
}

} // namespace

Apps &Apps::of(KeySpace &keys)
{
    if (!keys.appChecker())
        keys.appServices().checker.reset(new Apps(keys));
    return *find(keys);
}

Apps *Apps::find(const KeySpace &keys)
{
    return qobject_cast<Apps *>(keys.appChecker());
}

Apps::Apps(KeySpace &keys)
    : m_keys(keys)
    , m_definitions(builtInDefinitions())
{
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &Apps::startSearch);
    connect(&m_slicer, &Slicer::finished, this, &Apps::verifyNextCandidates);
    connect(&keys.feed(), &LiveFeed::stateChanged, this, &Apps::scheduleSearch);
    connect(&keys.feed(), &LiveFeed::progressed, this, &Apps::scheduleSearch);
    connect(&keys.feed(), &LiveFeed::applied, this, &Apps::scheduleSearch);
    connect(&keys.feed(), &LiveFeed::historyReplaced, this, [this] { setDefinitions(m_definitions); });
    connect(&keys.preferences(), &Preferences::changed, this, [this] {
        publishInstallations();
        scheduleSearch();
    });
    connect(&m_idle, &QTimer::timeout, this, [this] {
        std::erase_if(m_readers, [](const auto &one) { return one.second->isIdle(); });
        if (m_readers.empty())
            m_idle.stop();
    });
    scheduleSearch();
}

Apps::~Apps() = default;

void Apps::setDefinitions(const AppDefinitions &definitions)
{
    m_slicer.cancel();
    m_proving.cancel();
    m_soon.stop();
    m_unproven.clear();
    m_definitions = definitions;
    m_recognized.clear();
    m_sampled.clear();
    m_sampledFolders.clear();
    m_valuesRead = 0;
    m_bytesRead = 0;
    m_searchedKeys.reset();
    publishInstallations();
    scheduleSearch();
}

QList<AppInstallation> Apps::installations() const
{
    return m_published;
}

std::optional<AppInstallation> Apps::at(const QByteArray &key) const
{
    const AppInstallation *innermost = nullptr;
    for (const AppInstallation &one : m_published) {
        if (key.startsWith(one.root) && (!innermost || one.root.size() > innermost->root.size()))
            innermost = &one;
    }
    return innermost ? std::optional(*innermost) : std::nullopt;
}

bool Apps::isIgnored(const QByteArray &root) const
{
    return m_keys.preferences().tableChoice(root, ignoredChoice).toBool();
}

void Apps::setIgnored(const QByteArray &root, bool isIgnored)
{
    m_keys.preferences().setTableChoice(root, ignoredChoice, isIgnored ? QVariant(true) : QVariant());
    publishInstallations();
    scheduleSearch();
}

void Apps::publishInstallations()
{
    QList<AppInstallation> used = isIgnored({}) ? QList<AppInstallation>() : m_recognized;
    used.removeIf([this](const AppInstallation &one) { return isIgnored(one.root); });
    if (std::exchange(m_publishedRecognized, m_recognized.size()) == m_recognized.size() &&
        used == m_published)
        return;
    m_published = used;
    std::erase_if(m_readers,
                  [this](const auto &one) { return !m_published.contains(one.second->installation()); });
    emit installationsChanged();
}

bool Apps::isSearching() const
{
    return m_soon.isActive() || m_slicer.isActive() || m_proving.isActive();
}

void Apps::searchThoroughly()
{
    if (std::exchange(m_isThorough, true))
        return;
    m_searchedKeys.reset();
    m_sampledFolders.clear();
    scheduleSearch();
}

void Apps::scheduleSearch()
{
    // The delay between searches grows with the number of folders, to limit the work on a busy cluster.
    if (!isSearching() && m_searchedKeys != m_keys.index().keySet() &&
        m_keys.feed().state() != LiveFeed::State::Loading && !isIgnored({}))
        m_soon.start(m_searchedKeys ? 500 + 2 * m_foldersSeen : 0);
}

void Apps::startSearch()
{
    const KeyIndex &index = m_keys.index();
    if (m_keys.feed().state() == LiveFeed::State::Loading)
        return;
    m_searchedKeys = index.keySet();
    m_recognized.removeIf([&](const AppInstallation &one) {
        const bool isGone = m_keys.feed().state() == LiveFeed::State::Live && !index.findDirectory(one.root);
        if (isGone)
            m_sampledFolders.remove(one.root); // if the folder reappears, its values must be sampled again
        return isGone;
    });
    publishInstallations();
    m_folders = {QByteArray()};
    m_foldersSeen = 0;
    m_slicer.start([this] { return searchNextFolder(); });
}

/// Searches the next folder in m_folders. That queue holds names, because a DirectoryId can be reused.
bool Apps::searchNextFolder()
{
    const KeyIndex &index = m_keys.index();
    const std::optional<DirectoryId> folder = index.findDirectory(m_folders.front());
    m_folders.pop_front();
    ++m_foldersSeen;
    if (!folder)
        return !m_folders.empty();
    // The first definition that fits wins. So once a candidate has to wait for a sample value, queue the
    // later candidates too, even those that need no sample.
    bool isWaiting = false;
    for (AppCandidate &candidate : candidatesAt(index, *folder, m_definitions)) {
        if (candidate.samples.empty() && !isWaiting) {
            addInstallation(m_recognized, candidate.installation);
        } else if (candidate.isLikely || m_isThorough) {
            isWaiting = true;
            m_unproven.push_back(std::move(candidate));
        }
    }
    const int rows = std::min(index.rowCount(*folder), maxRowsOfFolder);
    for (int i = 0; i < rows && m_foldersSeen + std::ssize(m_folders) < maxFolders; ++i) {
        if (index.row(*folder, i).isDirectory())
            m_folders.push_back(index.key({*folder, i}));
    }
    return !m_folders.empty();
}

void Apps::verifyNextCandidates()
{
    std::vector<AppCandidate> batch;
    QSet<QByteArray> samples;
    QSet<QByteArray> folders;
    for (; !m_unproven.empty(); m_unproven.pop_front()) {
        const AppCandidate &next = m_unproven.front();
        const QByteArray &root = next.installation.root;
        if (std::cmp_greater_equal(samples.size(), samplesAtOnce) && !folders.contains(root))
            break;
        const auto more = std::ranges::count_if(
            next.samples, [&](const QByteArray &key) { return !samples.contains(key); });
        const bool isAffordable =
            m_valuesRead + samples.size() + more <= (m_isThorough ? maxFolders : maxValues) &&
            m_bytesRead < (m_isThorough ? AppReader::limit.bytes : maxSampledBytes);
        if ((next.samples.empty() || (isAffordable && !m_sampledFolders.contains(root))) &&
            std::ranges::count(std::as_const(m_recognized), root, &AppInstallation::root) == 0) {
            samples += QSet<QByteArray>(next.samples.begin(), next.samples.end());
            folders += root;
            batch.push_back(next);
        }
    }
    m_sampledFolders += folders;
    m_valuesRead += int(samples.size());
    if (batch.empty()) {
        scheduleSearch();
    } else {
        m_proving = verifyCandidates(batch);
        m_proving.then(this, [this](const Result<void> &) { verifyNextCandidates(); });
    }
    publishInstallations();
}

Call<void> Apps::verifyCandidates(const std::vector<AppCandidate> &candidates)
{
    std::set<QByteArray> keys;
    for (const AppCandidate &candidate : candidates)
        keys.insert(candidate.samples.begin(), candidate.samples.end());
    auto reading = keys.empty() ? answered<std::vector<Entry>>(std::vector<Entry>())
                                : readKeys(m_keys.store(), {keys.begin(), keys.end()});
    return chained<void>(
        std::move(reading), this, [this, candidates](const Result<std::vector<Entry>> &read) {
            const std::vector<Entry> entries = read ? *read : std::vector<Entry>();
            for (const Entry &entry : entries)
                m_bytesRead += entry.value.size();
            for (const AppCandidate &candidate : candidates) {
                if (!read)
                    m_sampledFolders.remove(candidate.installation.root);
                const auto proves = [&](const Entry &entry) {
                    if (std::ranges::find(candidate.samples, entry.key) == candidate.samples.end())
                        return false;
                    m_sampled.insert(sampleName(candidate, entry.key), entry.modRevision);
                    return candidate.isProvenBy(entry);
                };
                if (m_definitions.contains(candidate.installation.definition) &&
                    (candidate.samples.empty() || std::ranges::any_of(entries, proves)))
                    addInstallation(m_recognized, candidate.installation);
            }
            publishInstallations();
            return answered<void>({});
        });
}

/// Returns the candidates among the parent folders of `keys`, except those whose samples were already read
/// and have not changed.
std::vector<AppCandidate> Apps::candidatesAbove(const std::vector<QByteArray> &keys) const
{
    constexpr int maxDepth = 16;
    const KeyIndex &index = m_keys.index();
    std::set<QByteArray> roots;
    for (size_t i = 0; i < keys.size() && roots.size() < maxLookedAtFolders && !isIgnored({}); ++i) {
        qsizetype slash = 0;
        for (int depth = 0; depth < maxDepth && (slash = keys[i].indexOf('/', slash + 1)) > 0; ++depth)
            roots.insert(keys[i].left(slash + 1));
    }
    std::vector<AppCandidate> candidates;
    for (const QByteArray &root : roots) {
        const std::optional<DirectoryId> folder = index.findDirectory(root);
        if (!folder || std::ranges::find(m_recognized, root, &AppInstallation::root) != m_recognized.end())
            continue;
        for (AppCandidate &candidate : candidatesAt(index, *folder, m_definitions)) {
            const auto isNew = [&](const QByteArray &key) {
                return m_sampled.value(sampleName(candidate, key)) != index.row(*index.find(key)).modRevision;
            };
            // Read a sample for a candidate that is not isLikely only if it describes one of `keys`.
            const auto isDescribed = [&candidate](const QByteArray &key) {
                return key.endsWith('/') ? !candidate.installation.tablesAt(key).empty()
                                         : candidate.installation.locateObjectOfKey(key).has_value();
            };
            if (candidate.samples.empty() || (std::ranges::any_of(candidate.samples, isNew) &&
                                              (candidate.isLikely || std::ranges::any_of(keys, isDescribed))))
                candidates.push_back(std::move(candidate));
        }
    }
    return candidates;
}

Call<void> Apps::recognizeAppsOnPath(const QByteArray &key)
{
    return verifyCandidates(candidatesAbove({key}));
}

AppReader &Apps::reader(const AppInstallation &installation)
{
    std::unique_ptr<AppReader> &reader = m_readers[installation.root];
    if (!reader || reader->installation() != installation)
        reader = std::make_unique<AppReader>(m_keys, installation);
    if (!m_idle.isActive())
        m_idle.start(30'000);
    return *reader;
}

bool Apps::knownAppMayOwnKeys(const KeyRanges &keys) const
{
    const auto overlaps = [&keys](const AppInstallation &one) {
        return !keys.within(KeyRange::prefix(one.root)).isEmpty();
    };
    return std::ranges::any_of(m_published, overlaps) ||
           (!keys.isEmpty() &&
            std::ranges::any_of(candidatesAbove({keys.front().begin, keys[keys.size() - 1].begin}),
                                &AppCandidate::isLikely));
}

Call<AppProblems> Apps::checkAgainstAppRules(AppChanges changes)
{
    if (isIgnored({}))
        return answered<AppProblems>(AppProblems());
    constexpr size_t maxLookedAtKeys = 200;
    std::vector<QByteArray> keys;
    for (size_t i = 0; i < std::min(changes.written.size(), maxLookedAtKeys); ++i)
        keys.push_back(changes.written[i].key);
    for (size_t i = 0; i < std::min(changes.removed.size(), maxLookedAtKeys); ++i)
        keys.push_back(changes.removed[i].begin);
    // The write waits for this check, so read sample values only for candidates that are isLikely.
    std::vector<AppCandidate> candidates = candidatesAbove(keys);
    std::erase_if(candidates, [](const AppCandidate &candidate) { return !candidate.isLikely; });

    const auto shared = std::make_shared<const AppChanges>(std::move(changes));
    const auto analyze = [this, shared](const Result<void> &) {
        return onWorker<QList<AppInstallation>>(
            this, [shared, known = m_recognized, definitions = m_definitions]() mutable {
                for (const AppInstallation &created : createdApps(shared->written, definitions))
                    addInstallation(known, created);
                known.removeIf([&shared](const AppInstallation &one) { return !touches(*shared, one.root); });
                return known;
            });
    };
    const auto read = [this](const Result<QList<AppInstallation>> &touched) {
        const auto calls = std::make_shared<std::vector<Call<SharedAnalysis>>>();
        for (const AppInstallation &one : *touched) {
            if (isIgnored(one.root))
                continue;
            const bool isEmpty = m_keys.feed().isComplete() && !m_keys.index().findDirectory(one.root) &&
                                 m_keys.feed().ranges().covers(KeyRange::prefix(one.root));
            const AppKeys none{.unread = isEmpty ? KeyRanges() : KeyRange::prefix(one.root)};
            calls->push_back(isEmpty || calls->size() >= maxCheckedApps
                                 ? answered<SharedAnalysis>(AppAnalysis::of(one, none, {}))
                                 : reader(one).requestCurrentAnalysis(checkTimeout));
        }
        return gathered(calls, this);
    };
    const auto judge = [this, shared](const Result<Analyses> &analyses) {
        const auto work = [shared, all = *analyses,
                           rules = m_keys.preferences().rules()](const StopToken &stop) {
            AppProblems problems;
            for (const SharedAnalysis &analysis : all) {
                for (const auto &[key, found] : problemsOfChanges(*analysis, *shared, rules, stop))
                    problems[key] += found;
            }
            return problems;
        };
        return onWorker<AppProblems>(this, work);
    };
    return chained<AppProblems>(
        chained<Analyses>(chained<QList<AppInstallation>>(verifyCandidates(candidates), this, analyze), this,
                          read),
        this, judge);
}

} // namespace etcdscope
