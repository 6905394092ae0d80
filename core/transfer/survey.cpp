// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/survey.h"

#include "core/edit/keyspace.h"

#include <QThreadPool>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// The keys of a file may stand in any order.
StagedChanges sortedByKey(StagedChanges changes)
{
    const auto keyOf = [](const SharedChange &change) -> const QByteArray & { return change->write.key; };
    std::ranges::stable_sort(changes, {}, keyOf);
    return changes;
}

/// Makes one side like the other. A lease that has ended has no time to copy.
Write writeOfDifference(const KeyPair &pair, bool isForSource)
{
    Write write = isForSource ? Write::save(pair.source, pair.there->value)
                              : Write::save(*pair.there, pair.source.value);
    const qint64 seconds = isForSource ? pair.thereSeconds : pair.seconds;
    if (pair.hasOtherExpiry && seconds != SourcePart::ended) {
        write.lease = LeaseChoice::detach();
        write.timeToLive = seconds > 0 ? TimeToLive::of(seconds) : TimeToLive::none();
    }
    return write;
}

} // namespace

Survey::Survey(const SourceChoice &choice, KeySpace *from, KeySpace &to, const Mapping &mapping,
               Extent extent, qint64 expectedKeys, const SourceChoice &ofDestination)
    : Job(Type::Comparison, State::Running)
    , m_choice(choice)
    , m_from(from)
    , m_to(&to)
    , m_mapping(mapping)
    , m_extent(extent)
    , m_expectedKeys(expectedKeys)
    , m_ofDestination(ofDestination)
{
    if (from) // its session may show other keys when the copy is resumed
        m_choice.ranges = choice.ranges.within(from->feed().ranges());
    follow(std::make_unique<Pairing>(KeySource::open(choice, from), to, mapping, 0, ofDestination.at));
}

Survey::~Survey()
{
    // 100,000 take some 20 ms to free.
    QThreadPool::globalInstance()->start([rows = std::move(m_rows), names = std::move(m_folderNames)] {});
}

qint64 Survey::madePermanent(const CopyChoices &choices) const
{
    return choices.expiring == CopyChoices::Expiring::Forever
               ? m_expiringThere.taken(choices)
               : m_expiringThere.taken(choices, KeyPair::Sort::Plain);
}

void Survey::follow(std::unique_ptr<Pairing> pairing)
{
    m_pairing = std::move(pairing);
    connect(m_pairing.get(), &Pairing::paired, this, &Survey::take);
    connect(m_pairing.get(), &Pairing::ended, this, &Survey::turnRound);
    connect(m_pairing.get(), &Pairing::failed, this, &Survey::end);
    m_pairing->next();
}

void Survey::take(std::vector<KeyPair> &pairs)
{
    const bool isReversed = m_forwardRows >= 0;
    if (!isReversed)
        m_keysRead = m_pairing->passed();
    for (KeyPair &pair : pairs) {
        pair.isReversed = isReversed;
        if (isReversed && pair.there)
            continue;
        if (comparesFolder()) {
            m_folderNames.insert(m_folderNames.end(), pair.name);
            pair.hasOtherExpiry = false;
            if (pair.there && pair.there->value == pair.source.value)
                pair.standing = KeyPair::Standing::Same;
        }
        m_onlyInDestination += isReversed;
        if (!isReversed)
            m_counts.add(pair);
        if (pair.seconds > 0 && pair.there && pair.there->lease == 0 && !pair.there->timeToLive)
            m_madeExpiring.add(pair);
        if (pair.thereSeconds != 0)
            m_expiringThere.add(pair);
        if (pair.standing == KeyPair::Standing::Same)
            continue;
        const qsizetype before = pair.there ? pair.there->value.size() : 0;
        m_suspectValues +=
            m_pairing->sourceFacts().api == Api::V2 && pair.source.value.contains("\xef\xbf\xbd");
        m_journalBytes += Journal::bytesFor(pair.name.size(), before, pair.source.value.size());
        keepRow(std::move(pair));
    }
    m_pairing->next();
}

void Survey::keepRow(KeyPair pair)
{
    m_rowBytes += pair.name.size() + (pair.there ? pair.there->value.size() : 0) + pair.source.value.size();
    m_hasAllRows = m_hasAllRows && m_rows.size() < mostRows && m_rowBytes <= mostBytes;
    if (m_hasAllRows)
        m_rows += std::make_shared<const KeyPair>(std::move(pair));
}

void Survey::turnRound()
{
    if (m_forwardRows >= 0) {
        std::ranges::inplace_merge(m_rows, m_rows.begin() + m_forwardRows, {},
                                   [](const SharedPair &row) -> const QByteArray & {
                                       return row->isReversed ? row->source.key : row->name;
                                   });
        return end(std::nullopt);
    }
    m_forwardRows = m_rows.size();
    m_facts = m_pairing->sourceFacts();
    m_mapping = m_pairing->mapping();
    m_startedAt = m_pairing->startedAt();
    m_choice.stamp = m_facts.stamp;
    if (m_choice.file.isEmpty() && (!m_from || !m_to))
        return end(TransferFailure{TransferFailure::Cause::Closed});
    if (m_from && m_from->store().features().history)
        m_choice.at = m_facts.position;
    if (m_extent == Extent::Source)
        return end(std::nullopt);
    SourceChoice back{.ranges = KeyRange::prefix(m_mapping.to)};
    if (comparesFolder()) {
        for (const SkippedFile &file : std::as_const(m_facts.import.skipped))
            m_skippedNames.insert(file.key);
        back.at = m_ofDestination.at;
        back.hidden = m_ofDestination.hidden;
        m_pairing.reset();
        m_destination = KeySource::open(back, m_to);
        return readDestination();
    }
    for (const QByteArray &path : std::as_const(m_choice.hidden))
        back.hidden += m_mapping.to + path.mid(m_mapping.from.size());
    follow(std::make_unique<Pairing>(KeySource::open(back, m_to), *m_from,
                                     Mapping{m_mapping.to, m_mapping.from}, 0, m_choice.at));
}

bool Survey::comparesFolder() const
{
    return m_extent == Extent::BothWays && !m_choice.file.isEmpty();
}

void Survey::readDestination()
{
    m_reading = m_destination->next();
    m_reading.then(this, [this](const Result<SharedPart> &part) {
        if (!part)
            return end(m_destination->failure());
        if (!*part)
            return turnRound();
        takeDestination(**part);
        readDestination();
    });
}

void Survey::takeDestination(const SourcePart &part)
{
    for (qsizetype i = 0; i < part.keys.size(); ++i) {
        const QByteArray key = part.keys.key(i).toByteArray();
        if (part.keys.at(i).kind == Entry::Kind::Directory || !key.startsWith(m_mapping.to) ||
            m_folderNames.contains(key))
            continue;
        const QByteArray name = m_mapping.from + key.sliced(m_mapping.to.size());
        if (mayBeSkipped(name)) {
            ++m_notCompared;
            continue;
        }
        ++m_onlyInDestination;
        keepRow({.source = part.keys.entry(i),
                 .seconds = part.seconds[size_t(i)],
                 .name = name,
                 .isReversed = true});
    }
}

bool Survey::mayBeSkipped(const QByteArray &key) const
{
    if (m_facts.import.skippedCount > m_facts.import.skipped.size()) // it is unknown which the others are
        return true;
    for (qsizetype end = key.indexOf('/'); end >= 0; end = key.indexOf('/', end + 1)) {
        if (m_skippedNames.contains(QByteArray::fromRawData(key.constData(), end)))
            return true;
    }
    return m_skippedNames.contains(key);
}

void Survey::end(std::optional<TransferFailure> failure)
{
    using enum TransferFailure::Cause;
    if (failure && m_forwardRows >= 0 && failure->cause <= Destination) // the sides were exchanged
        failure->cause = failure->cause == Source ? Destination : Source;
    m_pairing.reset();
    m_failure = std::move(failure);
    setState(m_failure ? State::Failed : State::Finished);
}

StagedChanges changesOfCopy(const QList<SharedPair> &rows, const CopyChoices &choices)
{
    StagedChanges changes;
    for (const SharedPair &row : rows) {
        if (choices.takes(row->standing, row->sort))
            changes += sharedChange({choices.writeOf(*row)});
    }
    return sortedByKey(std::move(changes));
}

StagedChanges changesOfComparison(const QList<SharedPair> &rows, bool isForSource, bool deletes)
{
    const CopyChoices newKeys{.keepsDirectories = true};
    StagedChanges changes;
    for (const SharedPair &row : rows) {
        if (row->there)
            changes += sharedChange({writeOfDifference(*row, isForSource)});
        else if (row->isReversed == isForSource && newKeys.takes(row->standing, row->sort))
            changes += sharedChange({newKeys.writeOf(*row)});
        else if (row->isReversed != isForSource && deletes)
            changes += sharedChange({Write::remove(row->source)});
    }
    return sortedByKey(std::move(changes));
}

} // namespace etcdscope
