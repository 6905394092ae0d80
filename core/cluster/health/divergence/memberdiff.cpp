// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/divergence/memberdiff.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/base/async/joblist.h"
#include "core/base/async/onworker.h"
#include "core/cluster/health/clusterstate.h"

#include <QPointer>

#include <algorithm>
#include <memory>
#include <utility>

namespace etcdscope {

namespace {

constexpr int revisionAttempts = 4;
constexpr int revisionPause = 350; // milliseconds to wait before asking lagging members again
constexpr int revisionDeadline = 5'000;
constexpr int maxCompactionsInARow = 3;
// The largest and the first page size. Small pages are slow: etcd up to 3.5 counts the rest of the range for
// each. But the first is small, because a member builds a page in memory, and the values may be large.
constexpr qint64 maxPageKeys = 10'000;
constexpr qint64 firstPageKeys = 32;

/// Returns an error if the answer is incomplete, or comes from another member than `memberId`.
std::optional<Error> errorInMemberAnswer(Listing &listing, const ListQuery &query, quint64 memberId,
                                         bool hasMore)
{
    const auto fault = [](const QString &detail) {
        return Error{.kind = ErrorKind::Protocol, .fate = RequestFate::Answered, .detail = detail};
    };
    if (listing.memberId() != 0 && listing.memberId() != memberId) // a load balancer can cause this
        return fault(QStringLiteral("member %1 answers at its address").arg(listing.memberId(), 0, 16));
    const EntryBatch &entries = listing.pending();
    const bool advances = !entries.isEmpty() && query.range.contains(entries.key(entries.size() - 1));
    if (!listing.position().isValid() || (hasMore && !advances))
        return fault(QStringLiteral("the answer is not complete"));
    return std::nullopt;
}

} // namespace

MemberDiff::Plan MemberDiff::Plan::of(const ClusterState &state)
{
    Plan plan{.hashesDifferAt = state.hashes.differs() ? state.hashes.at : Position()};
    for (const MemberState &one : state.members) {
        if (one.member.isLearner)
            continue;
        ComparedMember &member = plan.members.emplace_back();
        member.id = one.member.id;
        member.name = one.member.name.isEmpty() ? QString::number(one.member.id, 16) : one.member.name;
        member.address = one.endpoint;
        // If a member has diverged, read each member at its own newest revision. At the diverged member's
        // lower revision, the others would not show the writes that it has missed.
        plan.usesOwnRevisions |= one.evidence.diverged.isConfirmed;
        if (!one.isKnownToRun() || one.endpoint.isEmpty())
            member.error = one.error.value_or(Error{.kind = ErrorKind::Network});
    }
    return plan;
}

MemberDiff::MemberDiff(KeyStore &store, Plan plan)
    : Job(Type::MemberDiff, State::Running)
    , m_store(store)
    , m_usesOwnRevisions(plan.usesOwnRevisions)
    , m_result{.members = std::move(plan.members),
               .hashesDifferAt = plan.hashesDifferAt,
               .isLimitedByRights = !plan.readable.covers(KeyRange::all())}
    , m_rest(std::move(plan.readable))
    , m_at(m_result.members.size())
    , m_limits(m_result.members.size(), firstPageKeys)
{
    m_pause.setSingleShot(true);
    m_pause.callOnTimeout(this, [this] {
        if (!m_rest.isEmpty())
            return requestRevisions({}, revisionAttempts);
        m_result.error = Error{.kind = ErrorKind::PermissionDenied};
        end(State::Failed);
    });
    m_pause.start(0);
}

MemberDiff::~MemberDiff() = default;

const MemberDiff *MemberDiff::lastOf(const JobList &jobs)
{
    const MemberDiff *last = nullptr;
    for (const Job *job : jobs.all()) {
        if (job->type() == Type::MemberDiff)
            last = static_cast<const MemberDiff *>(job);
    }
    return last;
}

void MemberDiff::stop()
{
    if (isActive())
        end(State::Stopped);
}

void MemberDiff::end(State state)
{
    m_pause.stop();
    m_step.cancel();
    m_result.isFinished = state == State::Finished;
    setState(state);
}

/// Reads one page from one member. The page's position is `query.at`, or else the member's newest revision.
Call<ListedPage> MemberDiff::read(size_t member, ListQuery query)
{
    query.member = m_result.members[member].address;
    query.serializable = true;
    const Promise<ListedPage> promise;
    Listing *const listing = m_store.list(query).release();
    listing->setParent(this);
    promise.onCancel([alive = QPointer(listing)] {
        if (alive)
            alive->deleteLater();
    });
    const auto answer = [listing, promise, query,
                         id = m_result.members[member].id](std::optional<Error> error, bool isCut) {
        listing->deleteLater();
        const bool hasMore = isCut || listing->more();
        if (!error)
            error = errorInMemberAnswer(*listing, query, id, hasMore);
        if (error)
            return promise.finish(*error);
        promise.finish(ListedPage{std::exchange(listing->pending(), {}), listing->total(), hasMore,
                                  query.at.isValid() ? query.at : listing->position()});
    };
    connect(listing, &Listing::received, listing, [listing, answer] {
        if (listing->pending().byteSize() >= maxPageBytes)
            answer({}, true);
    });
    connect(listing, &Listing::finished, listing,
            [answer](const std::optional<Error> &error) { answer(error, false); });
    return promise.call();
}

/// Reads a page from each member that has not failed, and passes the pages to `then`. `then` is not called if
/// the job fails, or has to choose a new revision after a compaction.
void MemberDiff::readPageFromEachMember(const std::function<ListQuery(size_t)> &queryOf,
                                        std::function<void(Pages)> then)
{
    const auto pages = std::make_shared<Pages>(m_result.members.size());
    const auto ask = [this, pages, queryOf](size_t member) {
        if (m_result.members[member].error)
            return answered<void>({});
        return read(member, queryOf(member))
            .transform([this, pages, member](Result<ListedPage> page) -> Result<void> {
                if (page)
                    (*pages)[member] = std::move(*page);
                else if (page.error().kind == ErrorKind::Compacted)
                    return page.error();
                else
                    m_result.members[member].error = page.error();
                return {};
            });
    };
    m_step = forEachCall(pages->size(), std::max<size_t>(pages->size(), 1), this, ask);
    m_step.then(this, [this, pages, then = std::move(then)](const Result<void> &asked) {
        if (!asked && ++m_compactions < maxCompactionsInARow)
            return requestRevisions({}, revisionAttempts);
        if (!asked)
            m_result.error = asked.error();
        if (!asked || std::ranges::count_if(*pages, [](const auto &page) { return page.has_value(); }) < 2)
            return end(State::Failed);
        then(std::move(*pages));
    });
}

/// Gets each member's revision from a read, because not every user may request the status.
void MemberDiff::requestRevisions(Position target, int attemptsLeft)
{
    const QByteArray first = m_rest.front().begin;
    ListQuery query{.range = KeyRange::single(first.isEmpty() ? QByteArray(1, '\0') : first),
                    .countOnly = true,
                    .deadline = revisionDeadline};
    readPageFromEachMember(
        [query = std::move(query)](size_t) { return query; },
        [this, target, attemptsLeft](const Pages &pages) { chooseRevisions(pages, target, attemptsLeft); });
}

/// Chooses the revision at which to read each member. It first waits briefly for all of them to reach
/// `target`, the highest revision of the first attempt. In a busy cluster they do so in a moment.
void MemberDiff::chooseRevisions(const Pages &pages, Position target, int attemptsLeft)
{
    std::vector<Position> revisions;
    for (const std::optional<ListedPage> &page : pages) {
        if (page)
            revisions.push_back(page->position);
    }
    const auto [lowest, highest] = std::ranges::minmax(revisions);
    target = target.isValid() ? std::min(target, highest) : highest;
    if (lowest < target && attemptsLeft > 1 && !m_usesOwnRevisions) {
        m_pause.disconnect(this);
        m_pause.callOnTimeout(this,
                              [this, target, attemptsLeft] { requestRevisions(target, attemptsLeft - 1); });
        return m_pause.start(revisionPause);
    }
    for (size_t i = 0; i < pages.size(); ++i) {
        if (!pages[i])
            continue;
        ComparedMember &member = m_result.members[i];
        member.newest = pages[i]->position;
        member.isBehind = member.isBehind || (member.newest < target && !m_usesOwnRevisions);
        m_at[i] = m_usesOwnRevisions ? member.newest : lowest;
    }
    if (!m_usesOwnRevisions) {
        m_result.lastAt = lowest;
        if (m_result.compared == 0)
            m_result.at = lowest;
    }
    requestPages();
}

void MemberDiff::requestPages()
{
    readPageFromEachMember(
        [this](size_t member) {
            return ListQuery{.range = m_rest.front(), .limit = m_limits[member], .at = m_at[member]};
        },
        [this](Pages pages) { compare(std::move(pages)); });
}

void MemberDiff::compare(Pages pages)
{
    m_compactions = 0;
    for (size_t i = 0; i < pages.size(); ++i) {
        const std::optional<ListedPage> &page = pages[i];
        if (!page || page->entries.isEmpty())
            continue;
        m_total = std::max(m_total, m_result.compared + page->total);
        const qint64 bytesPerKey = page->entries.byteSize() / page->entries.size() + 1;
        m_limits[i] = std::min({maxPageKeys, qint64(m_store.pageLimit()), maxPageBytes / 2 / bytesPerKey});
    }
    m_step = onWorker(
        this, [pages = std::make_shared<const Pages>(std::move(pages))] { return comparePages(*pages); },
        [this](ComparedPages outcome) { addComparedPages(std::move(outcome)); });
}

void MemberDiff::addComparedPages(ComparedPages outcome)
{
    m_result.compared += outcome.compared;
    // Shrink the next page of a member whose last page was mostly unused, as when it lacks many keys. The
    // unused entries, beyond the compared range, have to be read again.
    for (size_t i = 0; i < m_limits.size(); ++i)
        m_limits[i] = std::max<qint64>(std::min(m_limits[i], 4 * outcome.used[i]), 1);
    for (DifferingKey &found : outcome.keys) {
        ++m_result.count;
        for (size_t i = 0; i < found.members.size(); ++i)
            m_result.members[i].oddKeys += found.isOutlier(i);
        if (m_result.keys.size() < DifferingKeys::maxKeys && m_keyBytes < DifferingKeys::maxKeyBytes) {
            m_keyBytes += found.key.size();
            m_result.keys.push_back(std::move(found));
        }
    }
    m_rest = outcome.last ? m_rest.within(KeyRange::from(successorOf(*outcome.last)))
                          : m_rest.without(m_rest.front());
    if (m_rest.isEmpty())
        return end(State::Finished);
    requestPages();
}

Call<std::optional<QByteArray>> MemberDiff::valueOf(const DifferingKey &key, size_t member)
{
    using Value = std::optional<QByteArray>;
    const KeyOnMember compared = key.members[member];
    if (compared.state != KeyOnMember::State::Present)
        return answered<Value>(Value());
    const auto readAt = [this, member, range = KeyRange::single(key.key), compared](Position at) {
        return read(member, {.range = range, .at = at, .deadline = 10'000})
            .transform([compared](const Result<ListedPage> &page) -> Result<Value> {
                if (!page)
                    return page.error();
                if (page->entries.isEmpty() || page->entries.at(0).modRevision != compared.modRevision)
                    return Error{.kind = ErrorKind::Compacted};
                return Value(page->entries.value(0).toByteArray());
            });
    };
    // If the revision was compacted, read the newest one. It has the same value if the key has not changed.
    return chained<Value>(readAt(compared.at), this, [readAt](const Result<Value> &value) {
        return !value && value.error().kind == ErrorKind::Compacted ? readAt({}) : answered(value);
    });
}

} // namespace etcdscope
