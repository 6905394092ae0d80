// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/leasedeadlines.h"

#include "core/base/async/foreachcall.h"
#include "core/base/steadytime.h"
#include "core/store/entry.h"
#include "core/store/leases.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace etcdscope {

namespace {

constexpr size_t leaseQuestionsAtOnce = 16;
constexpr qsizetype maxKeptDeadlines = 200'000;

Error leasesGone()
{
    return {.kind = ErrorKind::Unavailable, .detail = QStringLiteral("the connection was closed")};
}

} // namespace

LeaseDeadlines::LeaseDeadlines(Leases *leases)
    : m_leases(leases)
    , m_hadLeases(leases != nullptr)
    , m_countsDown(!leases || leases->countsDown())
{
    if (!leases)
        return;
    connect(leases, &Leases::renewed, this,
            [this](const LeaseState &state) { storeDeadline(state.id, state); });
    connect(leases, &QObject::destroyed, this, &LeaseDeadlines::startNextRequest);
}

Call<LeaseSeconds> LeaseDeadlines::requestSecondsLeft(const EntryBatch &batch)
{
    std::vector<qint64> ids;
    for (qsizetype i = 0; m_hadLeases && i < batch.size(); ++i) {
        if (const qint64 id = batch.at(i).lease.idIfKnown(); id != 0)
            ids.push_back(id);
    }
    if (ids.empty())
        return answered<LeaseSeconds>(LeaseSeconds());
    std::ranges::sort(ids);
    ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
    const Promise<LeaseSeconds> promise;
    m_questions.push_back({std::move(ids), promise});
    if (!m_asking.isActive())
        startNextRequest();
    return promise.call();
}

void LeaseDeadlines::startNextRequest()
{
    m_asking.cancel();
    while (!m_questions.empty() && m_questions.front().promise.ended())
        m_questions.pop_front();
    if (m_questions.empty())
        return;
    if (m_deadlines.size() > maxKeptDeadlines)
        m_deadlines.clear();
    std::vector<qint64> due = m_questions.front().ids;
    std::erase_if(due, [this, now = steadyNow()](qint64 id) { return m_deadlines.value(id).due > now; });
    const auto askOne = [this, due](size_t i) {
        if (m_questions.front().promise.ended())
            return answered<void>(leasesGone()); // the caller has cancelled, so nobody sees this error
        return withoutValue(m_leases->state(due[i], false),
                            [this, id = due[i]](const LeaseState &state) { storeDeadline(id, state); });
    };
    m_asking =
        m_leases ? forEachCall(due.size(), leaseQuestionsAtOnce, this, askOne) : answered<void>(leasesGone());
    m_asking.then(this, [this](const Result<void> &asked) { finishRequest(asked); });
}

void LeaseDeadlines::storeDeadline(qint64 id, const LeaseState &state)
{
    m_deadlines[id] = LeaseCountdown::start(state, steadyNow());
    if (!m_countsDown)
        m_deadlines[id].due = std::numeric_limits<qint64>::max();
}

void LeaseDeadlines::finishRequest(const Result<void> &asked)
{
    const Question question = std::move(m_questions.front());
    m_questions.pop_front();
    LeaseSeconds seconds;
    const qint64 now = steadyNow();
    for (const qint64 id : question.ids) {
        const LeaseCountdown countdown = m_deadlines.value(id);
        if (m_countsDown)
            seconds.insert(id, countdown.secondsLeft(now));
        else if (countdown.isLeaseKnownToExist())
            seconds.insert(id, countdown.granted / 1'000);
    }
    startNextRequest();
    question.promise.finish(asked ? Result<LeaseSeconds>(seconds) : asked.error());
}

} // namespace etcdscope
