// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/storage/savedwork.h"

#include "core/base/files/envelope.h"
#include "core/base/files/fileaccess.h"
#include "core/values/kubernetes/secretmarks.h"
#include "core/values/kubernetes/storedobject.h"

#include <QDataStream>
#include <QFile>
#include <QSet>

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <utility>

namespace etcdscope {

namespace {

constexpr auto workFormat = "work";
constexpr QByteArrayView encryptedMagic("etcdscope encrypted work 1\n");
constexpr quint32 formatVersion = 9;
/// Versions 7 and 8 list each withheld key among WorkOrigin::otherClusters, as this prefix and the key in
/// hexadecimal.
constexpr QLatin1String withheldKeyPrefix("withheld/");

/// Reads or writes the fields of the file. One description serves both directions, so that they cannot
/// differ.
class WorkFields
{
public:
    WorkFields(QDataStream &stream, quint32 version)
        : m_stream(stream)
        , m_version(version)
        , m_reads(stream.device()->isReadable())
    {
    }

    template<class... T> void all(T &...fields) { (one(fields), ...); }
    /// Reads the journal of version 1: single entries, with a number for those of one bulk operation.
    std::vector<JournalRun> runsOfFirstVersion()
    {
        std::vector<JournalRun> runs;
        std::map<quint64, size_t> groups; // their places in `runs`
        each(0, [&](quint32) {
            quint64 group = 0;
            qint64 time = 0;
            quint8 outcome = 0;
            JournalEntry entry{.lease = KeyLease::unknown().stored()};
            all(group, time, entry.key, entry.before, entry.after, entry.position.value, outcome);
            entry.outcome = outcome == 0 ? JournalEntry::Outcome::Done : JournalEntry::Outcome::Unknown;
            entry.isDirectory = entry.before && entry.before->kind == Entry::Kind::Directory;
            const size_t place =
                group == 0 ? runs.size() : groups.try_emplace(group, runs.size()).first->second;
            if (place == runs.size()) {
                const quint64 id = std::max(runs.empty() ? 1 : runs.back().tag.id + 1, quint64(time) * 1'000);
                runs.emplace_back().tag.id = id;
            }
            runs[place].time = time;
            runs[place].append(std::move(entry));
        });
        std::vector<quint64> cutGroups;
        one(cutGroups);
        for (const quint64 group : cutGroups) {
            if (const auto found = groups.find(group); found != groups.end())
                runs[found->second].isIncomplete = true;
        }
        return runs;
    }

private:
    template<class T> void one(T &field) { m_reads ? m_stream >> field : m_stream << field; }
    template<class T> void one(std::optional<T> &field)
    {
        bool isPresent = field.has_value();
        one(isPresent);
        if (isPresent)
            one(m_reads ? field.emplace() : *field);
    }
    template<class T> void one(QList<T> &items) { list(items); }
    template<class T> void one(std::vector<T> &items) { list(items); }
    template<class List> void list(List &items)
    {
        each(quint32(items.size()), [&](quint32 i) { one(m_reads ? items.emplace_back() : items[i]); });
    }
    /// A count that is read is only a claim: memory grows with what is really there.
    void each(quint32 count, const std::function<void(quint32)> &item)
    {
        one(count);
        for (quint32 i = 0; i < count && m_stream.status() == QDataStream::Ok; ++i)
            item(i);
    }

    void one(Entry &entry)
    {
        bool isDirectory = entry.kind == Entry::Kind::Directory;
        all(entry.key, entry.value, isDirectory, entry.createRevision, entry.modRevision, entry.version,
            entry.lease);
        entry.kind = isDirectory ? Entry::Kind::Directory : Entry::Kind::Value;
        if (m_version > 1)
            one(entry.timeToLive);
    }
    void one(KeyLease &lease)
    {
        qint64 stored = lease.stored();
        one(stored);
        lease = stored;
    }
    void one(TimeToLive &time) { all(time.kind, time.seconds); }
    void one(Draft &draft)
    {
        all(draft.key, draft.base, draft.isNew, draft.value);
        if (m_version > 5)
            all(draft.lease.kind, draft.lease.id, draft.timeToLive, draft.unencodedText);
    }
    void one(NewKeyDraft &draft) { all(draft.name, draft.value, draft.timeToLive, draft.lease, draft.kind); }
    void one(KeptMask &mask) { all(mask.bytes, mask.count, mask.masked); }
    void one(KeptMasks::Masks &masks)
    {
        const QByteArrayList keys = masks.keys();
        each(quint32(keys.size()), [&](quint32 i) {
            QByteArray key = keys.value(i);
            one(key);
            one(masks[key]);
        });
    }
    void one(WorkOrigin &origin) { all(origin.connection, origin.users, origin.otherClusters); }
    void one(JournalRun &run)
    {
        all(run.tag.id, run.tag.kind, run.tag.undoes, run.time, run.missing, run.takenBack,
            run.takenBackAt.value);
        if (m_version > 3)
            all(run.displaced, run.isIncomplete);
        if (m_version > 4)
            one(run.withheld);
        each(quint32(run.size()), [&](quint32 i) {
            JournalEntry entry = m_reads ? JournalEntry() : run.at(i);
            all(entry.key, entry.before, entry.after, entry.lease, entry.timeToLive, entry.partner,
                entry.position.value, entry.outcome, entry.isDirectory);
            if (m_version > 8)
                one(entry.lacksValues);
            if (m_reads)
                run.append(std::move(entry));
        });
    }
    void one(SharedChange &shared)
    {
        StagedChange change = m_reads ? StagedChange() : *shared;
        Write &write = change.write;
        all(write.key, write.expected, write.wanted, write.value, write.lease.kind, write.lease.id,
            write.timeToLive, write.partner, change.undoes, change.isUnsure);
        if (m_version > 2)
            one(change.indexedRows);
        if (m_version > 5)
            one(write.isTyped);
        else // it may have been typed, so unstaging must keep it
            write.isTyped = write.wanted == Write::Wanted::Value && change.undoes == 0;
        if (m_version > 6)
            one(write.isVerbatim);
        // The file does not say where other values came from, so a staged deletion has to keep them too.
        write.isTypedInForm = write.wanted == Write::Wanted::Value && change.undoes == 0;
        if (m_reads)
            shared = sharedChange(std::move(change));
    }

    QDataStream &m_stream;
    const quint32 m_version;
    const bool m_reads;
};

Error unreadable(const char *reason)
{
    return Error::local(QLatin1String(reason));
}

/// The clear start of an encrypted file. A nonce and the cipher text follow, which authenticates this too.
struct EncryptedHeader
{
    QUuid keyId;
    WorkSummary summary;
    qsizetype size = 0;
};

Result<EncryptedHeader> readEncryptedHeader(const QByteArray &bytes)
{
    QDataStream stream(bytes);
    stream.setVersion(QDataStream::Qt_6_4);
    stream.skipRawData(int(encryptedMagic.size()));
    EncryptedHeader header;
    WorkSummary &summary = header.summary;
    stream >> header.keyId >> summary.connection >> summary.staged >> summary.edited;
    header.size = stream.device()->pos();
    quint16 sum = 0; // or a damaged id would look like a missing key
    stream >> sum;
    if (stream.status() != QDataStream::Ok || header.keyId.isNull() ||
        sum != qChecksum(QByteArrayView(bytes).first(header.size)))
        return unreadable("the file is damaged");
    header.size = stream.device()->pos();
    return header;
}

std::optional<QByteArray> decryptedWork(QByteArrayView bytes, const EncryptedHeader &header,
                                        const WorkKey &key)
{
    return key.decrypt(bytes.sliced(header.size), bytes.first(header.size));
}

} // namespace

Result<WorkSummary> WorkSummary::ofFile(const QByteArray &bytes)
{
    if (bytes.startsWith(encryptedMagic)) {
        const Result<EncryptedHeader> header = readEncryptedHeader(bytes);
        return header ? Result<WorkSummary>(header->summary) : header.error();
    }
    const Result<SavedWork> work = SavedWork::fromBytes(bytes);
    return work ? Result<WorkSummary>(work->summary()) : work.error();
}

WorkSummary SavedWork::summary() const
{
    return {.connection = origin.connection,
            .staged =
                std::ranges::count_if(staged, [](const SharedChange &one) { return !one->isNewName(); }),
            .edited = editCount()};
}

QByteArray SavedWork::encrypted(const QByteArray &plain, const WorkKey &with) const
{
    QByteArray header;
    QDataStream stream(&header, QIODevice::WriteOnly);
    stream.setVersion(QDataStream::Qt_6_4);
    stream.writeRawData(encryptedMagic.data(), int(encryptedMagic.size()));
    const WorkSummary counts = summary();
    stream << with.id() << counts.connection << counts.staged << counts.edited;
    stream << qChecksum(header);
    return header + with.encrypt(plain, header);
}

bool SavedWork::isEncryptedFile(const QString &path)
{
    QFile file(path);
    return openFile(file, QIODevice::ReadOnly) && file.read(encryptedMagic.size()).startsWith(encryptedMagic);
}

Result<SavedWork> SavedWork::fromFile(const QByteArray &bytes, WorkKeys &keys)
{
    if (!bytes.startsWith(encryptedMagic))
        return fromBytes(bytes);
    const Result<EncryptedHeader> header = readEncryptedHeader(bytes);
    const Result<WorkKey> named = header ? keys.require(header->keyId) : header.error();
    if (!named)
        return named.error();
    const std::optional<QByteArray> plain = decryptedWork(bytes, *header, *named);
    Result<SavedWork> work =
        plain ? fromBytes(*plain) : unreadable("the file is damaged: it cannot be decrypted");
    if (work)
        work->key = *named;
    return work;
}

Result<void> SavedWork::migrate(const QString &path, const QByteArray &plain, const WorkKey &with) const
{
    return replaceAfterReadingBack(path, encrypted(plain, with), [&](const QByteArray &bytes) {
        const Result<EncryptedHeader> header = readEncryptedHeader(bytes);
        return header && decryptedWork(bytes, *header, with) == plain;
    });
}

QByteArray SavedWork::toBytes() const
{
    QByteArray body;
    QDataStream stream(&body, QIODevice::WriteOnly);
    stream.setVersion(QDataStream::Qt_6_4);
    stream << formatVersion;
    SavedWork work = *this;
    WorkFields(stream, formatVersion)
        .all(work.drafts, work.runs, work.staged, work.templates, work.origin, work.lastIntent,
             work.openIntents, work.newKey, work.withheld.changes, work.masks, work.withheld.keys,
             work.lastingRuns);
    return Envelope{.body = body}.toBytes(workFormat);
}

Result<SavedWork> SavedWork::fromBytes(const QByteArray &bytes)
{
    const Result<Envelope> envelope = Envelope::fromBytes(bytes, workFormat, Envelope::unversioned);
    if (!envelope)
        return envelope.error();

    QDataStream stream(envelope->body);
    stream.setVersion(QDataStream::Qt_6_4);
    quint32 version = 0;
    stream >> version;
    if (version > formatVersion)
        return unreadable("the file was written by a later version of this program");
    SavedWork work;
    WorkFields fields(stream, version);
    fields.all(work.drafts);
    if (version > 1)
        fields.all(work.runs, work.staged, work.templates);
    else
        work.runs = fields.runsOfFirstVersion();
    work.isOfOlderFormat = version < 4;
    if (!work.isOfOlderFormat)
        fields.all(work.origin, work.lastIntent, work.openIntents);
    if (version > 5)
        fields.all(work.newKey);
    if (version > 6)
        fields.all(work.withheld.changes);
    if (version > 7)
        fields.all(work.masks);
    if (version > 8)
        fields.all(work.withheld.keys, work.lastingRuns);
    for (size_t i = 0; version < 9 && i < work.runs.size(); ++i)
        work.lastingRuns += work.runs[i].tag.id;
    if (stream.status() != QDataStream::Ok || !stream.atEnd())
        return unreadable("the file is damaged");
    work.staged = inOrder(std::move(work.staged));
    for (const QString &entry : std::exchange(work.origin.otherClusters, {})) {
        if (entry.startsWith(withheldKeyPrefix))
            work.withheld.keys += QByteArray::fromHex(entry.sliced(withheldKeyPrefix.size()).toLatin1());
        else
            work.origin.otherClusters += entry;
    }
    return work;
}

void SavedWork::recover(const std::vector<WriteAheadFile::Record> &records)
{
    const quint64 lastSaved = lastIntent;
    std::map<quint64, QSet<QByteArray>> savedKeys; // by run
    for (const auto &[number, intended, isOlderRecord] : records) {
        lastIntent = std::max(lastIntent, number);
        if (number <= lastSaved && !openIntents.contains(number))
            continue;
        const quint64 id = intended.tag.id;
        auto run = std::ranges::lower_bound(runs, id, {}, [](const JournalRun &one) { return one.tag.id; });
        if (run == runs.end() || run->tag.id != id) {
            run = runs.emplace(run);
            run->tag = intended.tag;
        }
        if (isOlderRecord && !lastingRuns.contains(id))
            lastingRuns += id;
        const auto [saved, isFirst] = savedKeys.try_emplace(id);
        for (qsizetype i = 0; isFirst && i < run->size(); ++i) {
            if (run->at(i).outcome != JournalEntry::Outcome::Unfinished)
                saved->second.insert(run->at(i).key);
        }
        for (qsizetype i = 0; i < intended.size(); ++i) {
            if (!saved->second.contains(intended.at(i).key))
                run->append(intended.at(i));
        }
        run->time = std::max(run->time, intended.time);
        run->isIncomplete |= intended.missing > 0;
        run->missing = std::max(run->missing, intended.missing);
    }
    openIntents.clear();
}

SavedWork SavedWork::takeHistory()
{
    SavedWork history;
    history.runs.swap(runs);
    history.lastingRuns.swap(lastingRuns);
    history.openIntents.swap(openIntents);
    history.lastIntent = std::exchange(lastIntent, 0);
    return history;
}

void SavedWork::addHistory(const SavedWork &history)
{
    const auto idOf = [](const JournalRun &run) { return run.tag.id; };
    std::vector<JournalRun> both;
    std::ranges::set_union(history.runs, runs, std::back_inserter(both), {}, idOf, idOf);
    runs = std::move(both);
    lastingRuns += history.lastingRuns;
    openIntents += history.openIntents;
    lastIntent = std::max(lastIntent, history.lastIntent);
    key = key ? history.key : std::nullopt;
}

void SavedWork::findSecrets(const std::shared_ptr<const SecretRules> &rules)
{
    const auto kept = std::make_shared<KeptMasks>();
    for (const auto &[name, ofKey] : std::as_const(masks).asKeyValueRange()) {
        kept->add(name, ofKey);
        for (const KeptMask &mask : ofKey)
            secrets.insert(mask.bytes);
    }
    const SecretFilter filter{.rules = rules, .key = key, .masks = kept};
    const auto noteValue = [&](const QByteArray &name, const QByteArray &value) {
        if (!filter.withholds(name, value))
            return;
        secrets.insert(value);
        hasKubernetesSecrets = hasKubernetesSecrets || isClearSecret(name, value);
    };
    const auto note = [&](const QByteArray &name, const std::optional<Entry> &before,
                          const std::optional<QByteArray> &after) {
        if (before)
            noteValue(name, before->value);
        if (after)
            noteValue(name, *after);
    };
    for (const Draft &draft : std::as_const(drafts)) {
        note(draft.key, draft.base, draft.value);
        note(draft.key, {}, draft.unencodedText);
    }
    note(masks.contains({}) ? QByteArray() : newKey.name.toUtf8(), {}, newKey.value);
    for (const SharedChange &change : std::as_const(staged))
        note(change->write.key, change->write.expected, change->write.value);
    for (const JournalRun &run : runs) {
        for (qsizetype i = 0; i < run.size(); ++i)
            note(run.at(i).key, run.at(i).before, run.at(i).after);
    }
    for (const QString &text : std::as_const(templates)) {
        if (filter.withholdsTemplate(text))
            secrets.insert(text.toUtf8());
        hasKubernetesSecrets = hasKubernetesSecrets || quotesSecret(text);
    }
}

bool SavedWork::withhold(const SecretFilter &filter)
{
    std::set<QByteArray> keys;
    for (const Draft &draft : std::as_const(drafts)) {
        if (filter.withholds(draft))
            keys.insert(draft.key);
    }
    drafts.removeIf([&keys](const Draft &draft) { return keys.contains(draft.key); });
    if (filter.withholds(newKey))
        keys.insert(std::exchange(newKey, {}).name.toUtf8());
    for (const QString &name : templates.keys()) {
        if (filter.withholdsTemplate(templates.value(name)))
            templates.remove(name);
    }
    const StagedChanges all = std::exchange(staged, filter.withoutSecrets(staged));
    for (const SharedChange &change : all) {
        if (staged.size() < all.size() && !changeOf(staged, change->write.key))
            keys.insert(change->write.key);
    }
    withheld = {.keys = QByteArrayList(keys.begin(), keys.end()), .changes = all.size() - staged.size()};
    dropUnusedMasks();
    for (auto one = masks.begin(); one != masks.end(); ++one)
        one->removeIf([&](const KeptMask &mask) { return filter.withholds(one.key(), mask.bytes); });
    for (JournalRun &run : runs)
        run = filter.withoutSecrets(run);
    return withheld.changes > 0;
}

void SavedWork::dropUnusedMasks()
{
    for (const QByteArray &name : masks.keys()) {
        const bool isUsed =
            name.isEmpty()
                ? !newKey.isEmpty()
                : changeOf(staged, name) || std::ranges::count(std::as_const(drafts), name, &Draft::key) > 0;
        if (!isUsed)
            masks.remove(name);
    }
}

bool hasDecryptedText(const Draft &draft)
{
    const auto object = draft.unencodedText ? storedObject(draft.value) : std::nullopt;
    return object && !object->provider.isEmpty();
}

SavedWork workOf(const DraftStore &drafts, const Journal &journal, const Stage &stage,
                 const TemplateStore &templates)
{
    SavedWork work;
    qsizetype room = SavedWork::mostDraftBytes;
    const auto keys = drafts.keys();
    for (const QByteArray &key : keys) {
        const Draft &draft = *drafts.find(key);
        const qsizetype bytes = 2 * key.size() + draft.base.value.size() + draft.value.size();
        if (bytes > room) {
            ++work.draftsLeftOut;
            continue;
        }
        room -= bytes;
        work.drafts.append(draft);
        if (hasDecryptedText(draft))
            work.drafts.last().unencodedText.reset();
    }
    if (drafts.newKey().value.size() <= room)
        work.newKey = drafts.newKey();
    else
        ++work.draftsLeftOut;
    for (const auto &[id, run] : journal.runs())
        work.runs.push_back(run);
    work.staged = stage.changes();
    work.masks = drafts.masks()->all();
    work.dropUnusedMasks();
    work.templates = templates.texts();
    return work;
}

} // namespace etcdscope
