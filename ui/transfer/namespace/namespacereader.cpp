// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/namespace/namespacereader.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/preferences/preferences.h"
#include "ui/transfer/openplaces.h"

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

Call<void> skippedStep()
{
    return answered<void>(Result<void>());
}

/// Makes a step always succeed, so that the following steps run. Its error is stored in `failure`, if given.
Call<void> optionalStep(Call<void> step, std::optional<Error> *failure = nullptr)
{
    return std::move(step).transform([failure](const Result<void> &outcome) {
        if (!outcome && failure)
            *failure = outcome.error();
        return Result<void>();
    });
}

} // namespace

NamespaceReader::NamespaceReader(KeySpace &keys, OpenPlaces &places, QObject *parent)
    : QObject(parent)
    , m_keys(keys)
    , m_places(places)
{
}

NamespaceReader::~NamespaceReader() = default;

void NamespaceReader::start(const QByteArrayList &prefixes, qint64 revision, const QByteArray &name,
                            bool isBeforeDeletion)
{
    m_prefixes = prefixes;
    m_name = name;
    m_names.clear();
    m_deleted.reset();
    chooseRevision(revision, isBeforeDeletion);
}

void NamespaceReader::refresh()
{
    m_deleted.reset();
    m_isListed = false;
    read();
}

void NamespaceReader::chooseName(const QByteArray &name)
{
    m_name = name;
    if (std::exchange(m_isRevisionFound, false)) {
        m_revision = 0;
        m_isListed = false;
    }
    const bool isAtRevision = m_revision > 0 && m_isListed && m_names.contains(name);
    m_seenAt = m_deleted && !isAtRevision ? m_deleted->value(name) : Position();
    read();
}

void NamespaceReader::chooseRevision(qint64 revision, bool isBeforeDeletion)
{
    m_revision = revision;
    m_seenAt = isBeforeDeletion ? Position{revision} : Position();
    m_isRevisionFound = m_isListed = false;
    read();
}

void NamespaceReader::readBeforeDeletion()
{
    if (!plan())
        return;
    m_seenAt = m_plan->at;
    read();
}

void NamespaceReader::stop()
{
    m_reading.cancel();
    m_state = State::Stopped;
    emit changed();
}

void NamespaceReader::read()
{
    m_reading.cancel();
    m_state = State::Reading;
    m_objectsRead = std::make_shared<std::atomic<qint64>>(0);
    emit changed();
    m_plan.reset();
    std::vector<std::function<Call<void>()>> steps;
    for (const auto step :
         {&NamespaceReader::lookUpDeletedNamespaces, &NamespaceReader::lookUpRevisionBeforeDeletion,
          &NamespaceReader::listNames, &NamespaceReader::findMatchingLiveCluster,
          &NamespaceReader::compareNamespacesWithCluster, &NamespaceReader::readPlan,
          &NamespaceReader::compareObjects})
        steps.emplace_back(std::bind_front(step, this));
    m_reading = inSequence(this, steps).then(this, [this](const Result<void> &outcome) { finish(outcome); });
}

void NamespaceReader::finish(const Result<void> &outcome)
{
    const auto end = [this](State state) {
        m_state = state;
        emit changed();
    };
    if (outcome)
        return end(State::Finished);
    m_error = outcome.error();
    m_history = {};
    if (m_revision == 0 || m_error.mayPass())
        return end(State::Failed);
    // Read the available revisions first, so that the page can say if the revision is too old or too new.
    m_reading = readHistory().then(this, [end](const Result<void> &) { end(State::Failed); });
}

bool NamespaceReader::isLive() const
{
    return m_keys.store().features().changes;
}

ObjectSource NamespaceReader::sourceAt(qint64 revision) const
{
    return {m_prefixes, {revision}, m_keys.preferences().rules().encryptionKeys()};
}

QList<KeySpace *> NamespaceReader::liveClusters() const
{
    QList<KeySpace *> clusters;
    for (const Place &place : m_places.all()) {
        const KeyStore &store = place.keys->store();
        if (store.features().changes && store.api() == m_keys.store().api())
            clusters += place.keys;
    }
    return clusters;
}

bool NamespaceReader::hasNewClusters() const
{
    const auto isNew = [this](KeySpace *keys) { return !m_asked.contains(keys); };
    return !isLive() && m_state == State::Finished && !m_cluster &&
           std::ranges::any_of(liveClusters(), isNew);
}

/// Called when the tab of a live cluster closes. Finished results stay on the page. A running read restarts,
/// because it may be using that cluster's store.
void NamespaceReader::leaveClosingCluster()
{
    m_asked.removeAll(sender());
    m_isListed = m_isListed && sender() != m_cluster;
    if (m_state != State::Reading)
        return;
    m_reading.cancel();
    QMetaObject::invokeMethod(this, &NamespaceReader::read, Qt::QueuedConnection);
}

Call<void> NamespaceReader::readHistory()
{
    return withoutValue(readHistorySpan(m_keys.store(), KeyRange::prefix(m_prefixes.value(0))),
                        [this](const HistorySpan &span) { m_history = span; });
}

Call<void> NamespaceReader::lookUpDeletedNamespaces()
{
    if (m_deleted || !isLive())
        return skippedStep();
    const auto find = [this] {
        return withoutValue(
            findDeletedNamespaces(m_keys.store(), m_prefixes, {m_history.oldest, m_history.newest}),
            [this](const QMap<QByteArray, Position> &deleted) { m_deleted = deleted; });
    };
    return optionalStep(inSequence(this, {[this] { return readHistory(); }, find}));
}

Call<void> NamespaceReader::lookUpRevisionBeforeDeletion()
{
    if (!m_seenAt.isValid())
        return skippedStep();
    const auto find = [this] {
        // If the requested revision is compacted, let the next step report that. Searching the remaining
        // history could find a newer namespace of the same name.
        if (m_seenAt.value == m_revision && m_revision < m_history.oldest)
            return skippedStep();
        return withoutValue(findRevisionBeforeDeletion(m_keys.store(), sourceAt(m_seenAt.value), m_name,
                                                       {m_history.oldest, m_history.newest}),
                            [this](const Position &found) {
                                m_revision = found.value;
                                m_seenAt = {};
                                m_isRevisionFound = true;
                                m_isListed = false;
                            });
    };
    return inSequence(this, {[this] { return readHistory(); }, find});
}

Call<void> NamespaceReader::listNames()
{
    if (m_isListed)
        return skippedStep();
    m_cluster = isLive() && m_revision > 0 ? &m_keys : nullptr;
    m_phases.reset();
    m_comparisonError.reset();
    return withoutValue(listNamespaces(m_keys.store(), sourceAt(m_revision)),
                        [this](const QByteArrayList &names) { m_names = names; });
}

/// Finds the open tab that has the same Kubernetes cluster as this snapshot. A tab whose server does not
/// respond counts as a different cluster.
Call<void> NamespaceReader::findMatchingLiveCluster()
{
    if (m_isListed || isLive())
        return skippedStep();
    m_asked = liveClusters();
    for (const KeySpace *const keys : std::as_const(m_asked))
        connect(keys, &KeySpace::closing, this, &NamespaceReader::leaveClosingCluster, Qt::UniqueConnection);
    const auto ask = [this, clusters = m_asked](const Result<QByteArray> &own) {
        const size_t count = own && !own->isEmpty() ? size_t(clusters.size()) : 0;
        return forEachCall(count, std::max<size_t>(count, 1), this, [this, clusters, own](size_t index) {
            KeySpace *const keys = clusters[qsizetype(index)];
            return optionalStep(withoutValue(readClusterUid(keys->store(), sourceAt(0)),
                                             [this, keys, own](const QByteArray &uid) {
                                                 if (uid == *own && !m_cluster)
                                                     m_cluster = keys;
                                             }));
        });
    };
    return chained<void>(readClusterUid(m_keys.store(), sourceAt(m_revision)), this, ask);
}

Call<void> NamespaceReader::compareNamespacesWithCluster()
{
    if (m_isListed)
        return skippedStep();
    const std::optional<Place> place = m_places.find(isLive() ? &m_keys : m_cluster.data());
    m_clusterName = place ? m_places.nameOf(*place) : QString();
    if (!m_cluster)
        return skippedStep();
    return optionalStep(withoutValue(readNamespacePhases(m_cluster->store(), sourceAt(0)),
                                     [this](const NamespacePhases &phases) { m_phases = phases; }),
                        &m_comparisonError);
}

Call<void> NamespaceReader::readPlan()
{
    m_isListed = true;
    const QByteArrayList lost = m_name.isEmpty() && m_phases ? lostNamespaces() : QByteArrayList();
    if (const auto first = std::ranges::find_first_of(lost, m_names); first != lost.end())
        m_name = *first;
    emit changed();
    if (m_name.isEmpty())
        return skippedStep();
    return withoutValue(planNamespace(m_keys.store(), sourceAt(m_revision), m_name, m_objectsRead),
                        [this](const SharedPlan &plan) {
                            m_plan = plan;
                            m_existing = QBitArray(qsizetype(plan->objects.size()));
                        });
}

Call<void> NamespaceReader::compareObjects()
{
    if (!m_plan || !m_cluster || !m_phases)
        return skippedStep();
    m_comparisonError.reset();
    const auto take = [this](const QBitArray &existing) { m_existing = existing; };
    const bool isTerminating = statusInCluster(m_name) == Fate::Terminating;
    return optionalStep(withoutValue(findExisting(m_cluster->store(), m_plan, isTerminating), take),
                        &m_comparisonError);
}

NamespaceReader::Fate NamespaceReader::statusInCluster(const QByteArray &name) const
{
    if (!m_phases)
        return m_deleted && m_deleted->contains(name) ? Fate::Lost : Fate::Unknown;
    return m_phases->active.contains(name)        ? Fate::Present
           : m_phases->terminating.contains(name) ? Fate::Terminating
                                                  : Fate::Lost;
}

QByteArrayList NamespaceReader::lostNamespaces() const
{
    QByteArrayList names = m_names + (m_deleted ? m_deleted->keys() : QByteArrayList());
    names.removeIf([this](const QByteArray &name) { return statusInCluster(name) < Fate::Terminating; });
    std::ranges::sort(names);
    names.erase(std::unique(names.begin(), names.end()), names.end());
    return names;
}

QByteArrayList NamespaceReader::namespacesNotLost() const
{
    QByteArrayList names = m_names;
    names.removeIf([this](const QByteArray &name) { return statusInCluster(name) >= Fate::Terminating; });
    return names;
}

} // namespace etcdscope
