// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/survey.h"

#include "core/edit/writes/keyspace.h"
#include "core/values/preferences/preferences.h"

#include <QThreadPool>

#include <algorithm>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

SharedChange copiedChange(Write write, ValueOrigin origin)
{
    write.isVerbatim = isVerbatim(origin, write.expected.has_value());
    return sharedChange({std::move(write)});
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
    if (write.isDirectory())
        write.wanted = Write::Wanted::Unchanged;
    return write;
}

/// Nobody has told a file or a snapshot the formats of its values. They are those of the cluster beside it.
bool lacksFormatRules(KeySpace *keys)
{
    return !keys || (!keys->store().features().changes && keys->preferences().rules().all().isEmpty());
}

/// The rules of `lender` for `keys`, which may be null. A snapshot keeps its own EncryptionConfiguration.
FormatRules borrowedRules(KeySpace &lender, KeySpace *keys)
{
    FormatRules rules = lender.preferences().rules();
    if (keys && keys->preferences().rules().encryptionKeys())
        rules.setEncryptionKeys(keys->preferences().rules().encryptionKeys());
    return rules;
}

/// The pair of a key that both sides have, as if it had been found from the other side.
KeyPair turnedPair(const KeyPair &pair)
{
    return {.source = *pair.there,
            .seconds = pair.thereSeconds,
            .name = pair.source.key,
            .there = pair.source,
            .standing = pair.there->value == pair.source.value && !pair.hasOtherExpiry
                            ? KeyPair::Standing::Same
                            : KeyPair::Standing::Changed,
            .thereSeconds = pair.seconds,
            .hasOtherExpiry = pair.hasOtherExpiry};
}

/// The same selection below the other prefix. Empty if it has all keys with its prefix.
KeyRanges mappedSelection(const KeyRanges &selection, const Mapping &mapping)
{
    const KeyRange whole = KeyRange::prefix(mapping.from);
    if (selection.covers(whole))
        return {};
    const auto mapped = [&mapping](const QByteArray &key) -> QByteArray {
        return mapping.to + key.mid(mapping.from.size());
    };
    std::vector<KeyRange> ranges;
    for (const KeyRange &range : selection.within(whole)) {
        if (range.extent == KeyRange::Extent::Single)
            ranges.push_back(KeyRange::single(mapped(range.begin)));
        else if (range.extent == KeyRange::Extent::Span && whole.contains(range.end))
            ranges.push_back(KeyRange::span(mapped(range.begin), mapped(range.end)));
        else
            ranges.push_back(KeyRange::prefix(mapping.to).startingAt(mapped(range.begin)));
    }
    return KeyRanges(std::move(ranges));
}

bool getsNewExpiry(const KeyPair &pair)
{
    return pair.seconds > 0 && pair.there && pair.there->lease == 0 && !pair.there->timeToLive;
}

/// Null unless each range is one key.
std::shared_ptr<const std::set<QByteArray>> singleKeysOf(const KeyRanges &ranges)
{
    const auto keys = std::make_shared<std::set<QByteArray>>();
    for (const KeyRange &range : ranges) {
        if (range.extent != KeyRange::Extent::Single)
            return nullptr;
        keys->insert(keys->end(), range.begin);
    }
    return keys;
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
    if (!choice.rules && lacksFormatRules(from))
        m_choice.rules = borrowedRules(to, from);
    m_choice.listsLeftOut = comparesFolder();
    if (comparesFolder())
        m_selectedThere = mappedSelection(ofDestination.ranges, {mapping.to, mapping.to});
    else if (extent == Extent::BothWays)
        m_selectedThere = mappedSelection(choice.ranges, mapping);
    if (!isQueryOfDestination()) {
        // The v2 API may list more than was selected: hidden paths and directories.
        if (extent == Extent::Source && from && from->store().features().pages && !choice.isFiltered())
            expect(singleKeysOf(m_choice.ranges));
        readSource();
        return;
    }
    m_pass = Pass::Names;
    m_destination = KeySource::open(
        {.ranges = KeyRange::prefix(mapping.to), .query = ofDestination.query, .namesOnly = true}, &to);
    readNames(std::make_shared<std::set<QByteArray>>());
}

void Survey::readNames(const std::shared_ptr<std::set<QByteArray>> &names)
{
    m_reading = m_destination->next();
    m_reading.then(this, [this, names](const Result<SharedPart> &part) {
        if (!part)
            return end(m_destination->failure());
        if (!m_to)
            return end(TransferFailure{TransferFailure::Cause::Closed});
        if (!*part) {
            m_tally = m_destination->facts().tally;
            m_choice.query = m_ofDestination.query;
            m_choice.names = names;
            expect(names);
            return readSource();
        }
        for (qsizetype i = 0; i < (*part)->keys.size(); ++i) {
            const QByteArray name =
                m_mapping.from + (*part)->keys.key(i).toByteArray().mid(m_mapping.to.size());
            if (m_choice.ranges.contains(name))
                names->insert(names->end(), name);
        }
        m_lookedAt = m_destination->facts().lookedAt(0);
        readNames(names);
    });
}

void Survey::readSource()
{
    m_pass = Pass::Source;
    follow(std::make_unique<Pairing>(KeySource::open(m_choice, m_from), *m_to, m_mapping, 0,
                                     m_ofDestination.at));
}

void Survey::expect(std::shared_ptr<const std::set<QByteArray>> names)
{
    m_expected = std::move(names);
    if (m_expected)
        m_nextExpected = m_expected->begin();
}

/// The source gives its keys in byte order, so it lacks the expected ones before `given`. Null = its end.
void Survey::passExpected(const QByteArray *given)
{
    while (m_expected && m_nextExpected != m_expected->end() &&
           m_firstNotInSource.size() < SourceFacts::maxNames) {
        const QByteArray &name = *m_nextExpected++;
        if (given && name == *given)
            return;
        m_firstNotInSource += name;
    }
}

Survey::~Survey()
{
    // 100,000 take some 20 ms to free.
    QThreadPool::globalInstance()->start([rows = std::move(m_rows), same = std::move(m_sameNames),
                                          names = std::move(m_sourceNames), files = std::move(m_leftOutFiles),
                                          chosen = std::move(m_choice.names),
                                          expected = std::move(m_expected)] {});
}

Call<ProblemReport> Survey::findProblems(const CopyChoices &choices)
{
    return m_validation->validateCopy(*m_to, m_rows, choices);
}

CopyTotals Survey::totals(const CopyChoices &choices) const
{
    using Sort = KeyPair::Sort;
    CopyTotals totals;
    const auto add = [&](KeyPair::Standing standing, Sort sort, qint64 keys, qint64 withNewExpiry,
                         qint64 expiringThere) {
        totals.wanted[size_t(sort)] += keys;
        if (!choices.allows(sort))
            return;
        (standing == KeyPair::Standing::New ? totals.created : totals.overwritten) += keys;
        if (choices.expiring == CopyChoices::Expiring::SameTime)
            totals.madeExpiring += withNewExpiry;
        if (choices.expiring == CopyChoices::Expiring::Forever || sort == Sort::Plain ||
            sort == Sort::InExpiringDirectory)
            totals.madePermanent += expiringThere;
    };
    if (!choices.byHand.isEmpty()) {
        for (const SharedPair &row : m_rows) {
            if (choices.wants(*row))
                add(row->standing, row->sort, 1, getsNewExpiry(*row), row->thereSeconds != 0);
        }
        return totals;
    }
    for (size_t i = 0; i < KeyPair::standings * KeyPair::sorts; ++i) {
        const auto standing = KeyPair::Standing(i / KeyPair::sorts);
        const auto sort = Sort(i % KeyPair::sorts);
        if (choices.wants(standing))
            add(standing, sort, m_counts.of(standing, sort), m_madeExpiring.of(standing, sort),
                m_expiringThere.of(standing, sort));
    }
    return totals;
}

void Survey::follow(std::unique_ptr<Pairing> pairing)
{
    m_pairing = std::move(pairing);
    connect(m_pairing.get(), &Pairing::paired, this, &Survey::take);
    connect(m_pairing.get(), &Pairing::ended, this, [this] {
        if (m_validation && m_to)
            m_validation->checkAgainstAppDefinitions(*m_to, m_rows, m_hasAllRows);
        afterValidation(0, [this] { endPass(); });
    });
    connect(m_pairing.get(), &Pairing::failed, this, &Survey::end);
    m_pairing->next();
}

void Survey::take(std::vector<KeyPair> &pairs)
{
    if (m_pass == Pass::Source) {
        m_keysRead = m_pairing->passed();
        m_lookedAt = m_pairing->sourceFacts().lookedAt(m_keysRead);
    }
    for (const QByteArray &file : m_pairing->leftOut())
        m_leftOutFiles.insert(m_mapping.to + file.mid(m_mapping.from.size()));
    const bool keepsNames = m_pass == Pass::Source &&
                            (comparesFolder() || (m_extent == Extent::BothWays && m_choice.isFiltered()));
    if (m_validation && m_to)
        m_validation->add(*m_to, pairs);
    for (KeyPair &pair : pairs) {
        if (!isCounted(pair))
            continue;
        if (!pair.isTtlOwner)
            passExpected(&pair.source.key);
        if (m_pass == Pass::Destination && pair.there)
            pair = turnedPair(pair);
        else
            pair.isReversed = m_pass == Pass::Destination;
        if (keepsNames)
            m_sourceNames.insert(m_sourceNames.end(), pair.name);
        if (comparesFolder()) {
            pair.hasOtherExpiry = false;
            if (pair.there && pair.there->value == pair.source.value)
                pair.standing = KeyPair::Standing::Same;
        }
        m_onlyInDestination += pair.isReversed;
        if (!pair.isReversed)
            m_counts.add(pair);
        if (getsNewExpiry(pair))
            m_madeExpiring.add(pair);
        if (pair.thereSeconds != 0)
            m_expiringThere.add(pair);
        if (pair.standing == KeyPair::Standing::Same) {
            if (!pair.keepsValue && m_sameNames.size() < mostRows)
                m_sameNames += pair.name.sliced(m_mapping.to.size());
            continue;
        }
        const qsizetype before = pair.there ? pair.there->value.size() : 0;
        m_suspectValues +=
            m_pairing->sourceFacts().api == Api::V2 && pair.source.value.contains("\xef\xbf\xbd");
        const qint64 bytes = pair.name.size() + pair.source.value.size();
        if (const qint64 limit = m_to ? m_to->store().features().requestLimit : bytes; bytes > limit)
            m_oversized.push_back({pair.name, bytes, limit, pair.standing, pair.sort});
        m_journalBytes += Journal::bytesFor(pair.name.size(), before, pair.source.value.size());
        keepRow(std::move(pair));
    }
    constexpr int maxPending = 4; // bounds the memory when reading is faster than validating
    afterValidation(maxPending, [this] { m_pairing->next(); });
}

void Survey::afterValidation(int maxPending, const std::function<void()> &next)
{
    m_validation ? m_validation->callWhenPendingAtMost(maxPending, next) : next();
}

/// False for a pair that an earlier pass has counted, that is not selected, or that the query matches on
/// neither side.
bool Survey::isCounted(const KeyPair &pair) const
{
    if (m_extent == Extent::BothWays && pair.isTtlOwner && pair.seconds == 0) // only a copy needs it
        return false;
    if (m_pass == Pass::Files)
        return m_wantedFiles.contains(pair.name);
    if (comparesFolder() && !m_selectedThere.isEmpty())
        return m_selectedThere.contains(pair.name);
    return m_pass == Pass::Source || !pair.there ||
           (m_choice.isFiltered() && !m_sourceNames.contains(pair.source.key));
}

void Survey::keepRow(KeyPair pair)
{
    m_rowBytes += pair.name.size() + (pair.there ? pair.there->value.size() : 0) + pair.source.value.size();
    m_hasAllRows = m_hasAllRows && m_rows.size() < mostRows && m_rowBytes <= mostBytes;
    if (m_hasAllRows)
        m_rows += std::make_shared<const KeyPair>(std::move(pair));
}

void Survey::endPass()
{
    std::ranges::inplace_merge(m_rows, m_rows.begin() + m_earlierRows, {},
                               [](const SharedPair &row) -> const QByteArray & {
                                   return row->isReversed ? row->source.key : row->name;
                               });
    m_earlierRows = m_rows.size();
    m_tally.merge(m_pairing ? m_pairing->sourceFacts().tally : m_destination->facts().tally);
    if (m_pass == Pass::Source)
        return turnRound();
    if (m_pass == Pass::Files || m_wantedFiles.empty())
        return end(std::nullopt);
    if (!m_to)
        return end(TransferFailure{TransferFailure::Cause::Closed});
    m_pass = Pass::Files;
    const SourceChoice files{.file = m_choice.file, .stamp = m_choice.stamp, .import = m_choice.import};
    follow(
        std::make_unique<Pairing>(KeySource::open(files, nullptr), *m_to, m_mapping, 0, m_ofDestination.at));
}

void Survey::turnRound()
{
    m_facts = m_pairing->sourceFacts();
    m_mapping = m_pairing->mapping();
    m_startedAt = m_pairing->startedAt();
    m_choice.stamp = m_facts.stamp;
    m_choice.picks = m_facts.picks;
    if (m_expected)
        m_notInSource = qint64(m_expected->size()) - m_keysRead;
    passExpected(nullptr);
    m_choice.names.reset();
    QThreadPool::globalInstance()->start([names = std::exchange(m_expected, nullptr)] {});
    if (m_choice.file.isEmpty() && (!m_from || !m_to))
        return end(TransferFailure{TransferFailure::Cause::Closed});
    if (m_from && m_from->store().features().history)
        m_choice.at = m_facts.position;
    if (m_extent == Extent::Source)
        return end(std::nullopt);
    m_pass = Pass::Destination;
    SourceChoice back{
        .ranges = KeyRange::prefix(m_mapping.to), .at = m_ofDestination.at, .query = m_choice.query};
    if (!m_selectedThere.isEmpty())
        back.ranges = m_selectedThere;
    if (m_from && lacksFormatRules(m_to))
        back.rules = borrowedRules(*m_from, m_to);
    if (comparesFolder()) {
        for (const SkippedFile &file : std::as_const(m_facts.import.skipped))
            m_skippedNames.insert(file.key);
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
            return endPass();
        takeDestination(**part);
        readDestination();
    });
}

void Survey::takeDestination(const SourcePart &part)
{
    for (qsizetype i = 0; i < part.keys.size(); ++i) {
        const QByteArray key = part.keys.key(i).toByteArray();
        if (part.keys.at(i).kind == Entry::Kind::Directory || !key.startsWith(m_mapping.to) ||
            m_sourceNames.contains(key))
            continue;
        if (m_leftOutFiles.contains(key)) {
            m_wantedFiles.insert(key);
            continue;
        }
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
    const bool areSidesExchanged = m_pass == Pass::Names || m_pass == Pass::Destination;
    if (failure && areSidesExchanged && failure->cause <= Destination)
        failure->cause = failure->cause == Source ? Destination : Source;
    m_pairing.reset();
    if (failure)
        m_validation.reset();
    m_failure = std::move(failure);
    setState(m_failure ? State::Failed : State::Finished);
}

StagedChanges changesOfCopy(const QList<SharedPair> &rows, const CopyChoices &choices, ValueOrigin origin)
{
    StagedChanges changes;
    for (const SharedPair &row : rows) {
        if (choices.takes(*row))
            changes += copiedChange(choices.writeOf(*row), origin);
    }
    // The keys of a file may stand in any order.
    std::ranges::stable_sort(
        changes, {}, [](const SharedChange &change) -> const QByteArray & { return change->write.key; });
    return changes;
}

SharedChange changeOfComparison(const KeyPair &pair, bool isForSource, ValueOrigin origin)
{
    if (pair.there)
        return copiedChange(writeOfDifference(pair, isForSource), origin);
    if (pair.isReversed != isForSource)
        return pair.standing == KeyPair::Standing::Unfit ? nullptr
                                                         : sharedChange({Write::remove(pair.source)});
    const CopyChoices newKeys{.keepsDirectories = true};
    return newKeys.takes(pair.standing, pair.sort) ? copiedChange(newKeys.writeOf(pair), origin) : nullptr;
}

} // namespace etcdscope
