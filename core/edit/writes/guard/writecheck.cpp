// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/guard/writecheck.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/base/async/slicer.h"
#include "core/edit/writes/journal.h"
#include "core/store/readsteps.h"
#include "core/values/kubernetes/knownkeys.h"
#include "core/values/kubernetes/resourcepath.h"

#include <QPointer>

#include <algorithm>
#include <set>

namespace etcdscope {

namespace {

// More writes than this are checked in time slices, not at once, because each may be 1 MB of JSON.
constexpr quint32 maxCheckedAtOnce = 8;
constexpr size_t maxSampledFolders = 256;
constexpr size_t samplesInRead = 16;
// This many keys of a folder are read to see if it holds Kubernetes objects. One key could be an exception.
constexpr qint64 neighboursRead = 3;

WriteEffects::Expiry expiryOf(const Write &write)
{
    using enum WriteEffects::Expiry;
    const KeyLease before = write.expected ? write.expected->lease : KeyLease();
    if (write.timeToLive.kind == TimeToLive::Kind::Seconds)
        return Set;
    if (write.lease.kind == LeaseChoice::Kind::Attach)
        return before == write.lease.id ? Same : Set;
    const bool expires = before != 0 || (write.expected && write.expected->timeToLive);
    return expires && write.changesExpiry() ? Removed : Same;
}

/// Returns "/registry/" for "/registry/pods/".
QByteArray prefixOf(const QByteArray &resourceFolder)
{
    return resourceFolder.left(resourceFolder.indexOf('/', 1) + 1);
}

WriteExaminer examinerFor(WriteGuard &guard, const CheckedWrites &writes)
{
    WriteExaminer examiner(guard);
    if (writes.isPart || !writes.writes->hasValues())
        examiner.markEffectsIncomplete();
    if (writes.isRevocation)
        examiner.setRevocation();
    return examiner;
}

/// Chooses which keys to read to find out if writes affect Kubernetes objects: the first of each folder, as
/// an API server keeps objects in folders of their own. Of too many folders, it takes evenly spaced ones.
class FolderSamples final
{
public:
    void add(quint32 group, const QByteArray &key)
    {
        const QByteArrayView folder = QByteArrayView(key).first(key.lastIndexOf('/') + 1);
        if (m_folders > 0 && folder == m_folder)
            return;
        m_folder = folder.toByteArray();
        if (const QByteArray resources = usualResourceFolder(key);
            !resources.isEmpty() && m_ofResources.size() < maxSampledFolders)
            m_ofResources.try_emplace(resources, group);
        if (m_folders++ % m_stride != 0)
            return;
        m_spread.push_back(group);
        if (m_spread.size() < maxSampledFolders)
            return;
        for (size_t i = 0; i < maxSampledFolders / 2; ++i)
            m_spread[i] = m_spread[2 * i];
        m_spread.resize(maxSampledFolders / 2);
        m_stride *= 2;
    }

    [[nodiscard]] std::vector<quint32> sampledWriteGroups() const
    {
        std::vector<quint32> all = m_spread;
        for (const auto &[folder, group] : m_ofResources) {
            if (!std::ranges::binary_search(m_spread, group))
                all.push_back(group);
        }
        return all;
    }

private:
    QByteArray m_folder;
    quint32 m_folders = 0;
    quint32 m_stride = 1;
    std::vector<quint32> m_spread;
    std::map<QByteArray, quint32> m_ofResources;
};

/// Runs checkWrites() in time slices, if the writes are many or lack their previous values. Deletes itself.
class WriteCheck final : public QObject
{
public:
    WriteCheck(KeyStore &store, WriteGuard &guard, const CheckedWrites &checked, WriteGuard::Case known)
        : QObject(&guard)
        , m_store(store)
        , m_known(std::move(known))
        , m_writes(checked.writes)
        , m_examiner(examinerFor(guard, checked))
    {
    }

    [[nodiscard]] Call<void> start()
    {
        m_promise.onCancel([self = QPointer(this)] {
            if (self)
                self->stop();
        });
        connect(&m_slicer, &Slicer::finished, this, &WriteCheck::readSamples);
        m_slicer.start([this] { return checkNextWrite(); });
        return m_promise.call();
    }

private:
    bool checkNextWrite()
    {
        if (m_inGroup < m_group.size()) {
            m_examiner.add(m_group[m_inGroup++]);
            return true;
        }
        if (m_next == m_writes->size())
            return false;
        m_group = m_writes->at(m_next);
        m_inGroup = m_writes->hasValues() ? 0 : m_group.size();
        if (!m_writes->hasValues())
            m_samples.add(m_next, m_group.front().key);
        ++m_next;
        return true;
    }

    void readSamples()
    {
        const std::vector<quint32> groups = m_samples.sampledWriteGroups();
        m_step =
            forEachCall((groups.size() + samplesInRead - 1) / samplesInRead, 1, this, [=, this](size_t i) {
                std::map<QByteArray, quint32> byKey;
                std::vector<QByteArray> keys;
                for (size_t at = i * samplesInRead; at < std::min(groups.size(), (i + 1) * samplesInRead);
                     ++at)
                    byKey[keys.emplace_back(m_writes->at(groups[at]).front().key)] = groups[at];
                return withoutValue(
                    readKeys(m_store, keys), [this, byKey](const std::vector<Entry> &entries) {
                        for (const Entry &entry : entries) {
                            if (const auto group = byKey.find(entry.key); group != byKey.end())
                                addSampledGroup(m_writes->at(group->second), entry);
                        }
                    });
            });
        m_step.then(this, [this](const Result<void> &read) {
            if (!read)
                return end(notSent(read.error()));
            m_step = m_examiner.sampleFoldersAndConfirm(m_store, m_known);
            m_step.then(this, [this](const Result<void> &confirmed) { end(confirmed); });
        });
    }

    void addSampledGroup(std::vector<Write> group, const Entry &first)
    {
        group.front().expected = first;
        for (Write &write : group) {
            if (write.wanted == Write::Wanted::Copy)
                write.value = first.value;
            m_examiner.add(write);
        }
    }

    void stop()
    {
        m_slicer.cancel();
        m_step.cancel();
        deleteLater();
    }

    void end(const Result<void> &result)
    {
        deleteLater();
        m_promise.finish(result);
    }

    KeyStore &m_store;
    const WriteGuard::Case m_known;
    const std::shared_ptr<const Writes> m_writes;
    quint32 m_next = 0;
    std::vector<Write> m_group; // the writes of group m_next - 1
    size_t m_inGroup = 0;
    WriteExaminer m_examiner;
    FolderSamples m_samples;
    Slicer m_slicer;
    Call<void> m_step;
    Promise<void> m_promise;
};

} // namespace

WriteExaminer::WriteExaminer(WriteGuard &guard)
    : m_guard(guard)
    , m_reader(guard.reader())
{
    m_effects.foundPrefixes = guard.foundPrefixes();
}

void WriteExaminer::add(const Write &write)
{
    if (write.quiet || write.isDirectory()) // a quiet write only renews a TTL that was reviewed earlier
        return;
    const QByteArray before = write.expected ? write.expected->value : QByteArray();
    if (write.isUndo)
        return m_effects.addUndo(write.key, before, write.valueAfter(), !write.partner.isEmpty());
    if (write.wanted == Write::Wanted::Gone)
        return m_effects.addDeletion(write.key, before, m_reader);
    if (write.wanted == Write::Wanted::Unchanged)
        return m_effects.addExpiry(write.key, before, expiryOf(write));
    if (m_effects.addPut(write.key, before, write.value, expiryOf(write), m_reader))
        return;
    if (const QByteArray folder = usualResourceFolder(write.key); !folder.isEmpty()) {
        WriteEffects::Finding &strangers = m_strangers[folder];
        if (strangers.count++ == 0)
            strangers.key = write.key;
    } else if (const auto path = ResourcePath::belowAny(m_effects.foundPrefixes, write.key);
               path && (path->builtIn || !path->group().isEmpty())) {
        m_effects.addNonObjectValues(write.key, 1);
    }
}

Call<void> WriteExaminer::sampleFoldersAndConfirm(KeyStore &store, const WriteGuard::Case &known) const
{
    std::vector<ReadStep> steps;
    std::set<QByteArray> prefixes;
    for (const auto &[folder, strangers] : m_strangers) {
        if (store.features().transactions && steps.size() < maxSampledFolders)
            steps.push_back({.range = KeyRange::prefix(folder), .limit = neighboursRead});
        if (store.features().transactions && isBuiltInResourceFolder(folder))
            prefixes.insert(prefixOf(folder));
    }
    for (const QByteArray &prefix : prefixes) {
        steps.push_back({.range = KeyRange::prefix(prefix), .limit = neighboursRead});
        steps.push_back({.range = KeyRange::prefix(prefix + namespaceObjectFolder),
                         .limit = 1}); // every Kubernetes cluster has a Namespace object
    }
    return chained<void>(readSteps(store, std::move(steps)), &m_guard,
                         [known, examined = *this](const Result<std::vector<Entry>> &neighbours) {
                             if (!neighbours)
                                 return answered<void>(notSent(neighbours.error()));
                             WriteExaminer all = examined;
                             std::set<QByteArray> owned; // folders and prefixes that hold Kubernetes objects
                             for (const Entry &entry : *neighbours) {
                                 if (storedObject(entry.value))
                                     owned.insert({usualResourceFolder(entry.key), prefixOf(entry.key)});
                             }
                             for (const auto &[folder, strangers] : all.m_strangers) {
                                 if (owned.contains(folder) ||
                                     (owned.contains(prefixOf(folder)) && isBuiltInResourceFolder(folder)))
                                     all.m_effects.addNonObjectValues(strangers.key, strangers.count);
                             }
                             Call<void> asking = all.m_guard.confirm(all.m_effects, known);
                             return asking.isActive() ? std::move(asking) : answered<void>({});
                         });
}

bool isUndoOf(const Journal &journal, quint64 undone)
{
    bool isUndo = false;
    while (undone != 0) {
        isUndo = !isUndo;
        const JournalRun *const run = journal.find(undone);
        undone = run && run->tag.undoes < undone ? run->tag.undoes : 0;
    }
    return isUndo;
}

Call<void> checkWrites(KeyStore &store, WriteGuard &guard, const CheckedWrites &checked,
                       const WriteGuard::Case &known)
{
    if (!guard.hasQuestion())
        return {};
    const Writes &writes = *checked.writes;
    std::vector<Write> few;
    for (quint32 group = 0; group < writes.size() && few.size() <= maxCheckedAtOnce; ++group)
        std::ranges::move(writes.at(group), std::back_inserter(few));
    if (few.size() > maxCheckedAtOnce || !writes.hasValues())
        return (new WriteCheck(store, guard, checked, known))->start();
    WriteExaminer examiner = examinerFor(guard, checked);
    for (const Write &write : few)
        examiner.add(write);
    return examiner.hasFindings() ? examiner.sampleFoldersAndConfirm(store, known) : guard.confirm({}, known);
}

} // namespace etcdscope
