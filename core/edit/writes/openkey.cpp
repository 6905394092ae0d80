// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/openkey.h"

#include "core/base/steadytime.h"
#include "core/edit/writes/keyspace.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {
constexpr int restTime = 60; // milliseconds without another choice: longer than the repeat of a key held down
constexpr int readingPause = 150; // milliseconds between two readings of a key that changes all the time
} // namespace

OpenKey::OpenKey(KeySpace &keys, QObject *parent)
    : QObject(parent)
    , m_keys(keys)
{
    m_settle.setSingleShot(true);
    m_settle.setInterval(restTime);
    connect(&m_settle, &QTimer::timeout, this, &OpenKey::startReading);
    m_again.setSingleShot(true);
    m_again.setInterval(readingPause);
    connect(&m_again, &QTimer::timeout, this, &OpenKey::startReading);

    m_poll.setSingleShot(true);
    connect(&m_poll, &QTimer::timeout, this, [this] {
        if (m_isShown && m_state != State::Nothing && !m_reading.isActive() && !isWriting())
            startReading();
        pollIfBehind();
    });

    const LiveFeed &feed = keys.feed();
    connect(&feed, &LiveFeed::lagChanged, this, &OpenKey::pollIfBehind);
    connect(&feed, &LiveFeed::stateChanged, this, &OpenKey::pollIfBehind);
    connect(&feed, &LiveFeed::applied, this, &OpenKey::compareWithIndex);
    connect(&feed, &LiveFeed::progressed, this, &OpenKey::compareWithIndex);
    connect(&feed, &LiveFeed::stateChanged, this, &OpenKey::feedChanged);
    // The feed starts anew after signing in. The v2 API gives the same error for a missing right.
    connect(&feed, &LiveFeed::stateChanged, this, [this] {
        const auto lackedLogin = [](QHash<QByteArray, WriteOutcome>::iterator trouble) {
            return trouble->kind == WriteOutcome::Kind::Failed && trouble->error &&
                   trouble->error->kind == ErrorKind::Unauthenticated && trouble->error->v2Code == 0;
        };
        if (m_keys.feed().state() == LiveFeed::State::Live && m_troubles.removeIf(lackedLogin) > 0 &&
            m_state != State::Nothing)
            emit factsChanged();
    });
    connect(&feed, &LiveFeed::historyReplaced, this, [this] {
        m_readAt = {}; // positions of the former history say nothing about this one
        if (m_state != State::Nothing)
            startReading();
    });
    connect(&keys.drafts(), &DraftStore::restored, this, [this](const QByteArray &restored) {
        if (m_state == State::Nothing || restored != m_key)
            return;
        followSameValue();
        emit opened();
    });
    connect(&keys.drafts(), &DraftStore::replaced, this, [this](const QByteArray &replaced) {
        if (m_state == State::Nothing || replaced != m_key)
            return;
        followSameValue();
        emit draftReplaced();
        emit valueReplaced();
        emit factsChanged();
    });
    connect(&keys.stage(), &Stage::changed, this, [this] {
        const SharedChange before = m_staged;
        findStaged();
        if (bool(before) != bool(m_staged) || (before && before->write.value != m_staged->write.value))
            emit opened();
    });
    const auto followAuthor = [this] {
        if (m_state == State::Absent || isOvertaken())
            emit factsChanged();
    };
    connect(&keys.writer(), &KeyWriter::finished, this, followAuthor, Qt::QueuedConnection);
    connect(&keys.jobs(), &JobList::changed, this, followAuthor, Qt::QueuedConnection);
    // After a renaming the draft has another key, and nothing is left to show. Queued, because a save also
    // removes the draft, and only then changes the state.
    const auto draftChanged = [this](const QByteArray &changed) {
        if (changed != m_key || draft())
            return;
        if (m_state == State::Absent)
            emit opened();
        else if (staged()) // by Stage All or Redo
            emit factsChanged();
    };
    connect(&keys.drafts(), &DraftStore::changed, this, draftChanged, Qt::QueuedConnection);
}

OpenKey::~OpenKey() = default;

void OpenKey::open(const QByteArray &key, const std::optional<Entry> &known)
{
    if (m_state != State::Nothing && key == m_key)
        return;
    m_reading.cancel();
    m_again.stop();
    m_key = key;
    findStaged();
    m_keys.noteOpened(key);
    m_current.reset();
    m_error.reset();
    m_readAt = {};
    m_wasDeleted = false;
    m_last = {.key = key};
    m_readAgain = false;
    m_isInDoubt = false;
    const bool rested = !m_sinceChoice.isValid() || m_sinceChoice.elapsed() > 2 * restTime;
    m_sinceChoice.start();
    if (known && isCurrent(*known)) {
        m_current = known;
        m_readAt = m_keys.feed().position();
        m_readTime = steadyNow();
        followSameValue();
    }
    setState(m_current ? State::Present : State::Reading);
    if (rested)
        startReading();
    else
        m_settle.start();
}

bool OpenKey::isCurrent(const Entry &entry) const
{
    const std::optional<RowRef> ref = m_keys.index().find(entry.key);
    // A remaining TTL of v2 goes out of date without a new revision.
    return ref && !entry.timeToLive && m_keys.feed().isCurrent() && !m_keys.index().row(*ref).isGoing &&
           m_keys.index().row(*ref).modRevision == entry.modRevision;
}

void OpenKey::close()
{
    m_reading.cancel();
    m_settle.stop();
    m_again.stop();
    m_key.clear();
    m_staged.reset();
    m_current.reset();
    setState(State::Nothing);
}

void OpenKey::reload()
{
    if (m_state == State::Nothing)
        return;
    if (m_state == State::Failed)
        setState(State::Reading);
    startReading();
}

void OpenKey::setShown(bool isShown)
{
    m_isShown = isShown;
    compareWithIndex();
}

void OpenKey::findStaged()
{
    m_staged = m_keys.stage().find(m_key);
    if (m_staged && m_staged->write.wanted != Write::Wanted::Value)
        m_staged.reset();
}

void OpenKey::startReading()
{
    m_settle.stop();
    m_readAgain = false;
    m_reading = m_keys.store().get(m_key);
    m_reading.then(this, [this](Result<ReadResult> result) { received(std::move(result)); });
}

void OpenKey::received(Result<ReadResult> result)
{
    if (!result) {
        m_error = result.error();
        // What was read before stays on screen; the state of the session says that it may be old.
        if (m_state == State::Reading)
            setState(State::Failed);
        return;
    }
    m_error.reset();
    if (isOfAnotherHistory(*result)) {
        m_keys.feed().replaceHistory();
        return; // which makes this read the key again
    }
    take(result->entry, result->position);
    if (std::exchange(m_readAgain, false))
        m_again.start();
    else
        compareWithIndex();
}

/// Within one history a revision has one value. Where a backup was restored and the key written again, this
/// can be all that differs.
bool OpenKey::isOfAnotherHistory(const ReadResult &read) const
{
    if (m_keys.feed().state() != LiveFeed::State::Live)
        return false;
    if (read.entry)
        return m_readAt.isValid() && m_current && read.entry->modRevision == m_current->modRevision &&
               read.entry->value != m_current->value;
    const std::optional<RowRef> ref = m_keys.index().find(m_key);
    return ref && m_keys.store().features().history && m_keys.feed().isComplete() &&
           read.position <= m_keys.feed().position() && !m_keys.index().row(*ref).isGoing &&
           m_keys.index().row(*ref).modRevision <= read.position.value;
}

void OpenKey::take(const std::optional<Entry> &entry, Position at)
{
    if (at < m_readAt)
        return;
    m_readAt = at;
    m_readTime = steadyNow();
    const bool first = m_state == State::Reading || m_state == State::Failed;
    const qint64 before = m_current ? m_current->modRevision : 0;
    const qint64 now = entry ? entry->modRevision : 0;
    const bool hadEntry = m_current.has_value();
    const bool sameFacts = m_current == entry;
    // Services write the same value again and again to renew a lease or a time to live.
    const bool sameValue = entry && m_current && entry->value == m_current->value;
    m_last = m_current.value_or(m_last);
    m_current = entry;
    const bool settled = settleUnknown();
    followSameValue();
    const State next = entry ? State::Present : State::Absent;
    if (first || next != m_state) {
        m_wasDeleted = !first && hadEntry && !entry;
        setState(next);
        return;
    }
    if (sameFacts)
        return;
    if (sameValue || draft() || staged()) {
        emit factsChanged();
        return;
    }
    emit valueReplaced();
    emit factsChanged();
    if (settled)
        emit written({.kind = WriteOutcome::Kind::Done,
                      .key = m_key,
                      .position = {now},
                      .theirs = {},
                      .error = {},
                      .settledByReading = true},
                     false);
    else
        emit followed(before);
}

/// The key as the user knew it before it was changed or deleted.
Entry OpenKey::former() const
{
    const Draft *const edited = draft();
    return m_wasDeleted || !edited ? m_last : edited->base;
}

Author OpenKey::author() const
{
    const Author author = authorOf(m_keys, former(), m_current);
    if (author == Author::You || m_current || former().lease == 0)
        return author;
    return m_leaseVerdict == Author::OtherClient ? author : m_leaseVerdict.value_or(Author::Unknown);
}

void OpenKey::askForLease()
{
    m_leaseVerdict.reset();
    m_askingLease.cancel();
    const qint64 lease = former().lease.idIfKnown();
    if (m_state != State::Absent || lease == 0 || !m_keys.leases())
        return;
    m_askingLease = m_keys.deletions().askForCause(lease);
    m_askingLease.then(this, [this](const Result<DeletionCause> &cause) {
        if (cause)
            m_leaseVerdict = *cause == DeletionCause::Deleted   ? Author::OtherClient
                             : *cause == DeletionCause::Expired ? Author::Expiry
                                                                : Author::LeaseEnd;
        emit factsChanged();
    });
}

/// A newer revision of the value that an edit started from is nothing that the edit could collide with.
void OpenKey::followSameValue()
{
    const Draft *edited = draft();
    if (!edited || edited->isNew || !m_current || edited->base.modRevision == m_current->modRevision ||
        edited->base.value != m_current->value)
        return;
    Draft next = *edited;
    next.base = *m_current;
    m_keys.pending().updateEdit(next);
}

/// A write whose answer was lost is known to have happened when the key holds just what it wrote.
bool OpenKey::settleUnknown()
{
    const WriteOutcome *lost = trouble();
    const Draft *edited = draft();
    if (!lost || lost->kind != WriteOutcome::Kind::Unknown || !edited || !m_current ||
        m_current->modRevision == edited->base.modRevision || m_current->value != edited->value)
        return false;
    m_troubles.remove(m_key);
    m_keys.pending().endEdit(m_key);
    return true;
}

void OpenKey::compareWithIndex()
{
    if (!m_isShown || (m_state != State::Present && m_state != State::Absent))
        return;
    if (isWriting())
        return; // its outcome brings the same news with more to it
    const auto ref = m_keys.index().find(m_key);
    const KeyIndex::Row row = ref ? m_keys.index().row(*ref) : KeyIndex::Row();
    const bool exists = ref && !row.isGoing;
    bool stale = false;
    if (exists)
        stale = row.modRevision > (m_current ? m_current->modRevision : m_readAt.value);
    else if (ref)
        stale = m_current && row.modRevision > m_current->modRevision;
    else
        // Not in the tree: either gone, or outside of what is loaded.
        stale = m_current && m_keys.feed().isComplete() && m_keys.feed().ranges().contains(m_key) &&
                m_keys.feed().position() > m_readAt;
    if (!stale)
        return;
    if (m_reading.isActive())
        m_readAgain = true;
    else if (!m_again.isActive())
        m_again.start(m_readAt.isValid() && m_sinceChoice.elapsed() > readingPause ? 0 : readingPause);
}

void OpenKey::feedChanged()
{
    const bool isLive = m_keys.feed().state() == LiveFeed::State::Live;
    if (isLive && m_state == State::Failed) {
        reload();
    } else if (isLive && std::exchange(m_isInDoubt, false) && m_state != State::Nothing) {
        startReading();
    } else {
        m_isInDoubt = m_isInDoubt || !isLive;
        compareWithIndex();
    }
}

void OpenKey::pollIfBehind()
{
    constexpr qint64 shortestPause = 2'000; // milliseconds
    const LiveFeed &feed = m_keys.feed();
    if (!feed.isOverloaded() && (feed.state() != LiveFeed::State::Live || feed.isCurrent())) {
        m_poll.stop();
    } else if (!m_poll.isActive()) { // a large value may take a third of the link
        const qint64 readTime =
            m_keys.store().linkSpeed().millisecondsFor(m_current ? m_current->value.size() : 0);
        m_poll.start(int(std::max(shortestPause, 3 * readTime)));
    }
}

void OpenKey::setState(State state)
{
    m_state = state;
    askForLease();
    emit opened();
}

const Draft *OpenKey::draft() const
{
    return m_state == State::Nothing ? nullptr : m_keys.drafts().find(m_key);
}

Entry OpenKey::base() const
{
    if (const Draft *edited = draft())
        return edited->base;
    return (staged() ? staged()->expected : m_current).value_or(Entry{.key = m_key});
}

QByteArray OpenKey::value() const
{
    if (const Draft *edited = draft())
        return edited->value;
    return staged() ? staged()->value : m_current ? m_current->value : QByteArray();
}

bool OpenKey::isOvertaken() const
{
    const Draft *edited = draft();
    if (!edited || (m_state != State::Present && m_state != State::Absent))
        return false;
    return edited->base.modRevision != (m_current ? m_current->modRevision : 0) ||
           (m_current && edited->base.value != m_current->value); // of another history
}

bool OpenKey::isWriting() const
{
    return m_writing.contains(m_key);
}

StoreFeatures OpenKey::features() const
{
    return m_keys.store().features();
}

const WriteOutcome *OpenKey::trouble() const
{
    const auto it = m_troubles.constFind(m_key);
    return it == m_troubles.cend() ? nullptr : &it.value();
}

void OpenKey::setRights(const std::optional<AccessRights> &rights)
{
    if (std::exchange(m_rights, rights) != rights && m_state != State::Nothing)
        emit factsChanged();
}

void OpenKey::forgetTrouble()
{
    m_troubles.remove(m_key);
}

void OpenKey::startEdit()
{
    if (draft() || !hasValue())
        return;
    m_keys.pending().updateEdit(
        {.key = m_key, .base = base(), .isNew = base().modRevision == 0, .value = value()});
    emit factsChanged();
}

void OpenKey::edit(const QByteArray &value, const std::optional<QByteArray> &unencodedText)
{
    const Draft *edited = draft();
    if (!hasValue())
        return;
    Draft next =
        edited ? *edited : Draft{.key = m_key, .base = base(), .isNew = base().modRevision == 0, .value = {}};
    next.value = value;
    next.unencodedText = unencodedText;
    // Without its draft, a value that is not in the cluster any more would be nowhere.
    const bool isSaved =
        staged() ? value == staged()->value && next.base == staged()->expected.value_or(Entry{.key = m_key})
        : m_current ? value == m_current->value
                    : !next.isNew && value == next.base.value && !isOvertaken();
    if (isSaved && !unencodedText)
        m_keys.pending().endEdit(m_key);
    else
        m_keys.pending().updateEdit(next);
    emit factsChanged();
}

void OpenKey::discard()
{
    if (!draft())
        return;
    m_keys.pending().discardEdit(m_key);
    m_troubles.remove(m_key);
    emit valueReplaced();
    emit factsChanged();
}

bool OpenKey::canBringBack() const
{
    return m_keys.drafts().canUndoDiscard(m_key);
}

void OpenKey::bringBack()
{
    m_keys.pending().undoDiscard(m_key);
}

void OpenKey::rebase()
{
    const Draft *edited = draft();
    if (!edited)
        return;
    m_keys.pending().updateEdit(edited->rebased(m_current));
    m_troubles.remove(m_key);
    emit factsChanged();
}

/// Other writes of the same key may end meanwhile, such as the renewal of its time to live: each outcome
/// comes through the call of its own write. It comes also when another key is open by then.
quint64 OpenKey::write(const Write &write, const Consent &consent)
{
    KeyWriter &writer = m_keys.writer();
    Writing &writing = m_writing[write.key];
    const quint64 run = writer.start(write, consent);
    writing = {write, writer.outcomeOf(run), write.valueAfter() ? m_staged : nullptr};
    writing.outcome.then(this, [this](const Result<WriteOutcome> &result) {
        if (result)
            writeFinished(*result);
    });
    return run;
}

Write OpenKey::saving(bool overwrites) const
{
    Write write = (overwrites ? draft()->rebased(m_current) : *draft()).write();
    if (write.expected)
        return write;
    if (staged() && staged()->changesExpiry() && !staged()->expected) {
        write.lease = staged()->lease;
        write.timeToLive = staged()->timeToLive;
    } else if (!write.changesExpiry()) {
        write.lease = LeaseChoice::detach();
        write.timeToLive = TimeToLive::none();
    }
    return write;
}

quint64 OpenKey::save(const Consent &consent)
{
    if (!draft() || isWriting())
        return 0;
    m_troubles.remove(m_key);
    const quint64 run = write(saving(), consent);
    emit factsChanged();
    return run;
}

void OpenKey::writeAgain()
{
    if (!m_current || draft() || isWriting())
        return;
    m_troubles.remove(m_key);
    Write again = Write::save(*m_current, m_current->value);
    again.isVerbatim = true;
    write(again, {});
    emit factsChanged();
}

bool OpenKey::stage(bool isVerbatim)
{
    if (!draft() || isWriting())
        return true;
    if (!m_keys.pending().stageEdits({m_key}, isVerbatim).isEmpty())
        return false;
    m_troubles.remove(m_key);
    emit opened();
    return true;
}

void OpenKey::remove(const Entry &entry, const Consent &consent)
{
    if (m_writing.contains(entry.key))
        return;
    write(Write::remove(entry), consent);
    emit factsChanged();
}

void OpenKey::removeUnread(const QByteArray &key, const Consent &consent)
{
    if (m_writing.contains(key))
        return;
    write(Write::removeUnread(key), consent);
    emit factsChanged();
}

void OpenKey::writeFinished(const WriteOutcome &outcome)
{
    const auto it = m_writing.find(outcome.key);
    const Write sent = std::move(it->second.write);
    const SharedChange included = it->second.staged;
    m_writing.erase(it);

    const bool isSaved = outcome.kind == WriteOutcome::Kind::Done && sent.valueAfter();
    if (outcome.kind != WriteOutcome::Kind::Done)
        m_troubles.insert(outcome.key, outcome);
    else if (isSaved)
        m_keys.pending().updateEditAfterWrite(sent, outcome.position);
    if (outcome.key == m_key && m_state != State::Nothing)
        takeOutcome(outcome, sent.valueAfter());
    if (isSaved) // only now, or the editor would show the former value for a moment
        m_keys.pending().updateStageAfterSave(sent, included);
    emit written(outcome, !sent.valueAfter());
}

void OpenKey::takeOutcome(const WriteOutcome &outcome, const std::optional<QByteArray> &wrote)
{
    m_reading.cancel(); // it may have been answered from before the write
    const bool done = outcome.kind == WriteOutcome::Kind::Done;
    const bool known = done || outcome.kind == WriteOutcome::Kind::Conflict;
    if (known) {
        const State before = m_state;
        m_last = m_current.value_or(m_last);
        if (done && wrote) {
            Entry entry = m_current.value_or(Entry{.key = m_key, .createRevision = outcome.position.value});
            entry.value = *wrote;
            entry.modRevision = outcome.position.value;
            ++entry.version;
            m_current = entry;
        } else {
            m_current = done ? std::nullopt : outcome.theirs;
        }
        m_readAt = std::max(m_readAt, outcome.position);
        m_wasDeleted = !m_current && before == State::Present;
        m_state = m_current ? State::Present : State::Absent;
        if (m_state != before)
            setState(m_state);
        else if (!draft())
            emit valueReplaced();
    }
    emit factsChanged();
    // The facts that an answer to a write does not bring: create revision, version, lease.
    if (done && wrote)
        startReading();
    else
        compareWithIndex();
}

} // namespace etcdscope
