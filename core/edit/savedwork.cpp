// SPDX-License-Identifier: Apache-2.0
#include "core/edit/savedwork.h"

#include <QCryptographicHash>
#include <QDataStream>
#include <QIODevice>

#include <functional>
#include <optional>

namespace etcdscope {

namespace {

constexpr auto magic = "etcdscope work\n";
constexpr quint32 formatVersion = 3;
constexpr auto checksum = QCryptographicHash::Sha256;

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
    void one(Draft &draft) { all(draft.key, draft.base, draft.isNew, draft.value); }
    void one(JournalRun &run)
    {
        all(run.tag.id, run.tag.kind, run.tag.undoes, run.time, run.missing, run.takenBack,
            run.takenBackAt.value);
        each(quint32(run.size()), [&](quint32 i) {
            JournalEntry entry = m_reads ? JournalEntry() : run.at(i);
            all(entry.key, entry.before, entry.after, entry.lease, entry.timeToLive, entry.partner,
                entry.position.value, entry.outcome, entry.isDirectory);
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

} // namespace

QByteArray SavedWork::toBytes() const
{
    QByteArray body;
    QDataStream stream(&body, QIODevice::WriteOnly);
    stream.setVersion(QDataStream::Qt_6_4);
    stream << formatVersion;
    SavedWork work = *this;
    WorkFields(stream, formatVersion).all(work.drafts, work.runs, work.staged, work.templates);
    return magic + QCryptographicHash::hash(body, checksum) + body;
}

Result<SavedWork> SavedWork::fromBytes(const QByteArray &bytes)
{
    const qsizetype head = qsizetype(qstrlen(magic));
    const qsizetype sum = QCryptographicHash::hashLength(checksum);
    if (!bytes.startsWith(magic) || bytes.size() < head + sum)
        return unreadable("this is no file of saved work");
    const QByteArray body = bytes.mid(head + sum);
    if (QCryptographicHash::hash(body, checksum) != bytes.mid(head, sum))
        return unreadable("the file is damaged: its checksum is wrong");

    QDataStream stream(body);
    stream.setVersion(QDataStream::Qt_6_4);
    quint32 version = 0;
    stream >> version;
    if (version > formatVersion)
        return unreadable("the file was written by a later version of this program");
    SavedWork work;
    WorkFields fields(stream, version);
    fields.all(work.drafts);
    if (version > 1) // the journal of version 1 lacks the leases that undoing needs
        fields.all(work.runs, work.staged, work.templates);
    if (stream.status() != QDataStream::Ok || (version > 1 && !stream.atEnd()))
        return unreadable("the file is damaged");
    work.staged = inOrder(std::move(work.staged));
    return work;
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
    }
    for (const auto &[id, run] : journal.runs())
        work.runs.push_back(run);
    work.staged = stage.changes();
    work.templates = templates.texts();
    return work;
}

} // namespace etcdscope
