// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/filesource.h"

#include "core/base/async/onworker.h"
#include "core/transfer/directoryttls.h"
#include "core/transfer/import/folderreader.h"
#include "core/transfer/import/recognition.h"
#include "core/transfer/import/repeatcheck.h"

#include <QDateTime>
#include <QFileInfo>
#include <QHash>
#include <QThreadPool>

#include <algorithm>
#include <optional>
#include <utility>

namespace etcdscope {

struct FileSource::Reading
{
    static constexpr qsizetype partKeys = 1'000; // a copy prepares the writes of a part in one go
    static constexpr qsizetype partBytes = 1024 * 1024;

    Result<SharedPart> read()
    {
        if (hasEnded)
            return SharedPart();
        const auto part = std::make_shared<SourcePart>();
        const bool isFirst = !reader;
        if (isFirst)
            start();
        while (!isFirst && key && part->keys.size() < partKeys && part->keys.byteSize() < partBytes &&
               !stop.isStopped()) {
            if (choice.import.lastWins) {
                const ImportedKey last = *std::exchange(key, reader->next());
                appendIfLast(last, *part);
                continue;
            }
            const RepeatCheck::Verdict verdict = repeats->checkKey(*key);
            if (verdict == RepeatCheck::Verdict::Conflicting)
                return fail({TransferFailure::Cause::RepeatedKey,
                             {},
                             key->line,
                             repeats->lineOfFirstOccurrence(),
                             key->key});
            const ImportedKey checked = *std::exchange(key, reader->next());
            if (verdict == RepeatCheck::Verdict::New)
                append(checked, *part);
            else
                ++repeatedKeys;
        }
        if (reader->fault())
            return fail({.cause = TransferFailure::Cause::Import,
                         .line = reader->fault()->line,
                         .import = *reader->fault()});
        // The stamp of a folder takes a look at every file.
        const bool checksStamp = !isFolder || (isFirst ? !choice.stamp.isEmpty() : !key);
        if (stop.isStopped() || (checksStamp && hasChanged()))
            return fail({TransferFailure::Cause::Changed});
        takeFacts();
        hasEnded = !isFirst && !key;
        return SharedPart(part);
    }

    void start()
    {
        isFolder = choice.import.pasted.isEmpty() && QFileInfo(choice.file).isDir();
        facts.stamp = choice.stamp.isEmpty() ? stampNow() : choice.stamp;
        repeats.emplace([this] { return open(); });
        reader = open();
        key = reader->next();
        if (key && choice.stamp.isEmpty() && mayChange(reader->facts())) {
            const std::unique_ptr<KeyReader> scout = open();
            while (scout->next() && mayChange(scout->facts()) && !stop.isStopped()) {
            }
            ahead = scout->facts();
        }
    }

    /// Whether later keys can change what the form shows. The prefix of a head does not hold for the keys of
    /// a file that was appended, and a copy leaves out what lies outside of its prefix.
    static bool mayChange(const ImportFacts &known)
    {
        using enum ImportFormat;
        const std::optional<ImportFormat> format = known.used.format;
        const bool canNest = format == Json || format == Yaml || format == Toml || format == Ini;
        return !known.head.prefix.isEmpty() || (canNest && !known.hasNested);
    }

    [[nodiscard]] std::unique_ptr<KeyReader> open() const
    {
        return openKeyReader(choice.file, choice.import, stop);
    }

    /// The first call reads the whole file, to learn which keys come again.
    void appendIfLast(const ImportedKey &one, SourcePart &part)
    {
        if (passedKeys == 0) {
            QHash<QByteArray, size_t> places;
            const std::unique_ptr<KeyReader> scout = open();
            for (auto found = scout->next(); found && !stop.isStopped(); found = scout->next()) {
                isReplaced.push_back(false);
                if (const size_t earlier = std::exchange(places[found->key], isReplaced.size()); earlier > 0)
                    isReplaced[earlier - 1] = true;
            }
        }
        if (const size_t place = passedKeys++; place < isReplaced.size() && isReplaced[place])
            ++replacedKeys;
        else
            append(one, part);
    }

    /// `key` is already the key after `one`.
    void append(const ImportedKey &one, SourcePart &part)
    {
        if (one.isDirectory && one.seconds != 0) {
            ttls.addDirectory({.key = one.key, .kind = Entry::Kind::Directory, .timeToLive = one.seconds});
            if (key && key->key != one.key && key->key.startsWith(one.key)) {
                ++filledDirectories;
                return;
            }
        }
        if (one.lacksValue)
            part.withoutValue.push_back(part.keys.size());
        part.keys.append(
            one.key, one.value,
            {.kind = one.isDirectory ? Entry::Kind::Directory : Entry::Kind::Value, .lease = one.lease});
        ttls.appendSeconds(part, one.seconds);
    }

    void takeFacts()
    {
        facts.import = reader->facts();
        facts.import.repeatedKeys = repeatedKeys;
        facts.import.replacedKeys = replacedKeys;
        facts.import.hasNested = facts.import.hasNested || (ahead && ahead->hasNested);
        const FileHead &head = ahead ? ahead->head : facts.import.head;
        facts.api = head.isV2 ? Api::V2 : Api::V3;
        facts.clusterId = head.clusterId;
        facts.position = {head.revision};
        facts.prefix = head.prefix;
        facts.unread = facts.import.head.unread;
        facts.completeness = std::max(head.completeness, facts.import.head.completeness);
        const qint64 announced = facts.import.isPartial ? -1 : facts.import.head.keys;
        const qint64 inNoPart = repeatedKeys + replacedKeys + filledDirectories;
        facts.keys = announced < 0 ? -1 : std::max<qint64>(announced - inNoPart, 0);
    }

    [[nodiscard]] QByteArray stampNow() const
    {
        if (isFolder)
            return folderStamp(choice.file);
        const QFileInfo file(choice.file);
        return QByteArray::number(file.size()) + ' ' +
               QByteArray::number(file.metadataChangeTime().toMSecsSinceEpoch());
    }

    [[nodiscard]] bool hasChanged() const { return facts.stamp != stampNow(); }

    /// A file that is being written explains any fault. One that is missing may come back.
    Error fail(TransferFailure found)
    {
        takeFacts();
        const bool isMoving = !isFolder && QFileInfo(choice.file).isFile() && hasChanged();
        failure = isMoving ? TransferFailure{TransferFailure::Cause::Changed} : std::move(found);
        failure.error = Error::local({});
        return failure.error;
    }

    SourceChoice choice;
    StopToken stop;
    SourceFacts facts;
    TransferFailure failure;
    std::unique_ptr<KeyReader> reader;
    std::optional<ImportedKey> key; // read, and in no part yet
    std::optional<ImportFacts> ahead;
    std::optional<RepeatCheck> repeats;
    InheritedTtls ttls;
    qint64 filledDirectories = 0; // they are in the file only for their TTLs
    qint64 repeatedKeys = 0;
    std::vector<bool> isReplaced; // with ImportChoice::lastWins, for each key of the file
    size_t passedKeys = 0;
    qint64 replacedKeys = 0;
    bool isFolder = false;
    bool hasEnded = false;
};

FileSource::FileSource(const SourceChoice &choice)
    : m_reading(std::make_shared<Reading>())
{
    m_reading->choice = choice;
    m_reading->stop = m_stopSource.token();
}

FileSource::~FileSource()
{
    QThreadPool::globalInstance()->start([last = std::move(m_reading)] {}); // a reader may have much to free
}

Call<SharedPart> FileSource::next()
{
    return onWorker<SharedPart>(this, [reading = m_reading] { return reading->read(); })
        .transform([this](Result<SharedPart> part) {
            m_facts = m_reading->facts;
            m_failure = m_reading->failure;
            return part;
        });
}

} // namespace etcdscope
