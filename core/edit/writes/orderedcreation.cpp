// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/orderedcreation.h"

#include "core/edit/writes/journal.h"

#include <QTimer>

namespace etcdscope {

namespace {
constexpr int mostLookPauses = 4; // between attempts to look
} // namespace

OrderedCreation::OrderedCreation(KeyStore &store, Journal &journal, const QByteArray &directory,
                                 const QByteArray &value, const TimeToLive &timeToLive)
    : m_store(store)
    , m_journal(journal)
    , m_directory(directory)
    , m_value(value)
{
    // Where the store stands before, so that after a loss what was made since can be told.
    m_reading = m_store.get(directory);
    m_reading.then(this, [this, timeToLive](const Result<ReadResult> &result) {
        if (result)
            m_since = result->position;
        m_creation = m_store.createInOrder(m_directory, m_value, timeToLive);
        m_creation.then(this, [this](const Result<Entry> &made) { answered(made); });
    });
}

void OrderedCreation::answered(const Result<Entry> &result)
{
    if (result)
        end({.kind = WriteOutcome::Kind::Done, .key = result->key, .position = {result->modRevision}});
    else if (result.error().mayHaveHappened())
        look(result.error());
    else
        end({.kind = WriteOutcome::Kind::Failed, .key = m_directory, .error = result.error()});
}

void OrderedCreation::look(const Error &loss)
{
    m_listing = listPage(m_store, {.range = KeyRange::prefix(m_directory)}, this);
    m_listing.then(this, [this, loss](const Result<ListedPage> &page) { looked(loss, page); });
}

void OrderedCreation::looked(const Error &loss, const Result<ListedPage> &page)
{
    if (!page && m_backoff.pauses() < mostLookPauses) {
        QTimer::singleShot(m_backoff.next(), this, [this, loss] { look(loss); });
        return;
    }
    WriteOutcome outcome{.kind = WriteOutcome::Kind::Unknown, .key = m_directory, .error = loss};
    for (qsizetype i = page ? page->entries.size() - 1 : -1; i >= 0 && !outcome.theirs; --i) {
        const EntryBatch &found = page->entries;
        const bool isNew = m_since.isValid() && found.at(i).createRevision > m_since.value;
        if (isNew && found.at(i).kind == Entry::Kind::Value && found.value(i) == QByteArrayView(m_value))
            outcome.theirs = found.entry(i);
    }
    end(outcome);
}

void OrderedCreation::end(const WriteOutcome &outcome)
{
    const RunTag tag = m_journal.newRun();
    const std::vector writes{Write::create(outcome.key, m_value)};
    if (outcome.kind == WriteOutcome::Kind::Done) // not earlier: only the answer has the name of the key
        (void)m_journal.beginWrites(tag,
                                    std::make_shared<WriteList>(std::vector<std::vector<Write>>{writes}));
    if (outcome.kind != WriteOutcome::Kind::Failed)
        m_journal.add(writes, tag, outcome.position,
                      outcome.kind == WriteOutcome::Kind::Done ? JournalEntry::Outcome::Done
                                                               : JournalEntry::Outcome::Unknown);
    m_journal.endWrites(tag.id);
    emit finished(outcome);
}

} // namespace etcdscope
