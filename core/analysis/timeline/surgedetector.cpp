// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/surgedetector.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace etcdscope {

namespace {

constexpr int surgeWindow = 5; // the seconds of changes that are summed and compared with the usual rate
constexpr int usualRateSeconds = 300;
constexpr double surgeFactor = 4;
constexpr int lastingRiseSeconds = 15;
constexpr double lastingRiseFactor = 10;
constexpr qint64 maxSurgePause = 10'000; // a surge ends after this many quiet milliseconds
constexpr qint64 maxSurgeTime = 3'600'000;

} // namespace

void ChangeStretch::add(const RevisionChanges &changes, ChangeAmount amount)
{
    if (isEmpty()) {
        begin = changes.times;
        firstRevision = changes.revision;
    }
    end = std::max(end, changes.times.latest);
    firstRevision = std::min(firstRevision, changes.revision); // several watches may deliver out of order
    lastRevision = std::max(lastRevision, changes.revision);
    folders.add(changes.folder, amount);
    leasedCount += changes.lease != 0 ? amount.count : 0;
    if (changes.lease != 0 && leases.size() < maxLeases)
        leases.insert(changes.lease);
}

void ChangeStretch::add(const ChangeStretch &later)
{
    if (later.isEmpty())
        return;
    if (isEmpty() || later.firstRevision < firstRevision) {
        begin = later.begin;
        firstRevision = later.firstRevision;
    }
    end = std::max(end, later.end);
    lastRevision = std::max(lastRevision, later.lastRevision);
    folders.add(later.folders);
    leasedCount += later.leasedCount;
    for (auto lease = later.leases.begin(); lease != later.leases.end() && leases.size() < maxLeases; ++lease)
        leases.insert(*lease);
}

SurgeDetector::SurgeDetector(ChangeAmount minimum, char separator, std::function<void(const Surge &)> changed,
                             std::optional<ChangeAmount> lastingMinimum)
    : m_minimum(minimum)
    , m_lastingMinimum(lastingMinimum)
    , m_separator(separator)
    , m_changed(std::move(changed))
    , m_second(emptyStretch())
    , m_pause(emptyStretch())
    , m_late(emptyStretch())
{
}

void SurgeDetector::add(const RevisionChanges &changes, ChangeAmount amount)
{
    if (changes.isLate)
        m_ticksSinceLate = 0;
    if (changes.times.latest > 0)
        (changes.isLate ? m_late : m_second).add(changes, amount);
}

SurgeDetector::Excess SurgeDetector::excessOverSurgeThreshold(ChangeAmount amount, double seconds,
                                                              double share) const
{
    if (m_usualSeconds < surgeWindow)
        return {};
    const auto isHigh = [&](qint64 sum, qint64 minimum, double usual) {
        return double(sum) * surgeWindow >=
               share * seconds * (double(minimum) + surgeFactor * surgeWindow * usual);
    };
    return {isHigh(amount.count, m_minimum.count, m_usualCount),
            isHigh(amount.weight, m_minimum.weight, m_usualWeight)};
}

SurgeDetector::Excess SurgeDetector::excessOverLastingThreshold(ChangeAmount amount, double seconds,
                                                                double share) const
{
    if (!m_lastingMinimum || m_usualSeconds < lastingRiseSeconds)
        return {};
    const auto isHigh = [&](qint64 sum, qint64 minimum, double usual) {
        return double(sum) >= share * seconds * (double(minimum) / surgeWindow + lastingRiseFactor * usual);
    };
    return {isHigh(amount.count, m_lastingMinimum->count, m_rise ? m_rise->usualCount : m_usualCount),
            isHigh(amount.weight, m_lastingMinimum->weight, m_rise ? m_rise->usualWeight : m_usualWeight)};
}

void SurgeDetector::tick(qint64 now, bool wasWatched)
{
    // While the watch lags, even a busy cluster looks quiet. Such seconds must not lower the usual rate.
    const bool isLagging = !m_late.isEmpty() || m_isLateHigh;
    const bool tookLate = evaluateLateChanges();
    const bool hasGrown = evaluateLastSecond(wasWatched && !isLagging) || tookLate;
    if (!m_surge)
        return;
    const ChangeStretch &changes = m_surge->changes;
    if (const qint64 lasted = changes.end - changes.begin.latest; hasGrown && lasted >= maxSurgeTime) {
        m_usualCount = double(changes.folders.total().count) * 1'000 / double(lasted);
        m_usualWeight = double(changes.folders.total().weight) * 1'000 / double(lasted);
        m_surge->hasBecomeUsual = true;
        endSurge();
    } else if (!m_isLateHigh && std::abs(now - changes.end) > maxSurgePause) {
        endSurge();
    } else if (hasGrown) {
        m_changed(*m_surge);
    }
}

bool SurgeDetector::evaluateLateChanges()
{
    const double seconds = std::max<double>(double(m_late.end - m_late.begin.earliest) / 1'000, surgeWindow);
    const Excess excess = excessOverSurgeThreshold(m_late.folders.total(), seconds, 1);
    const bool isTaken = !m_late.isEmpty() && (excess || m_isLateHigh);
    if (isTaken) {
        beginOrExtendSurge(std::exchange(m_late, emptyStretch()), excess);
        m_isLateHigh = true;
    }
    if (m_ticksSinceLate++ >= 2) {
        m_ticksSinceLate = 2;
        m_late = emptyStretch();
        m_isLateHigh = false;
    }
    return isTaken;
}

bool SurgeDetector::evaluateLastSecond(bool wasWatched)
{
    m_window.push_back({std::exchange(m_second, emptyStretch()), wasWatched && !m_surge});
    if (m_window.size() > surgeWindow) {
        if (const Second &oldest = m_window.front(); oldest.isUsual) {
            m_usualSeconds = std::min(m_usualSeconds + 1, usualRateSeconds);
            const ChangeAmount amount = oldest.changes.folders.total();
            m_usualCount += (double(amount.count) - m_usualCount) / m_usualSeconds;
            m_usualWeight += (double(amount.weight) - m_usualWeight) / m_usualSeconds;
        }
        m_window.pop_front();
    }

    ChangeAmount sum;
    for (const Second &second : m_window)
        sum += second.changes.folders.total();
    const Excess toBegin = excessOverSurgeThreshold(sum, surgeWindow, 1);
    const auto goesOn = [this](ChangeAmount amount, double seconds) {
        return excessOverSurgeThreshold(amount, seconds, 0.5) ||
               (m_surge && m_isLasting && excessOverLastingThreshold(amount, seconds, 0.5));
    };
    const bool isHigh = m_surge ? goesOn(sum, surgeWindow) : bool(toBegin);
    bool hasGrown = false;
    // A new surge takes the window from its first busy second on. An ongoing one takes only the last second.
    for (auto second = m_surge ? m_window.end() - 1 : m_window.begin(); second != m_window.end(); ++second) {
        const bool isRaised = isHigh && goesOn(second->changes.folders.total(), 1);
        if (!m_surge && !isRaised)
            continue;
        second->isUsual = false;
        m_pause.add(second->changes);
        if (isRaised) {
            beginOrExtendSurge(std::exchange(m_pause, emptyStretch()), toBegin);
            hasGrown = true;
        }
    }
    return detectLastingRise(sum, wasWatched) || hasGrown;
}

/// Starts a surge and returns true once a moderately raised rate has lasted 15 s. `sum` covers the last 5 s.
bool SurgeDetector::detectLastingRise(ChangeAmount sum, bool wasWatched)
{
    const Excess excess = excessOverLastingThreshold(sum, surgeWindow, 1);
    if (m_surge || !wasWatched || !excess) {
        m_rise.reset();
        return false;
    }
    const auto isRaised = [this](const Second &second) {
        return bool(excessOverLastingThreshold(second.changes.folders.total(), 1, 0.5));
    };
    auto second = m_rise ? m_window.end() - 1 : std::ranges::find_if(m_window, isRaised);
    if (!m_rise)
        m_rise = Rise{emptyStretch(), m_usualCount, m_usualWeight};
    for (; second != m_window.end(); ++second) {
        m_rise->changes.add(second->changes);
        ++m_rise->seconds;
    }
    if (m_rise->seconds < lastingRiseSeconds || !isRaised(m_window.back()))
        return false;
    // The raised seconds have already inflated the usual rate. Reset it to its value from before them.
    m_usualCount = m_rise->usualCount;
    m_usualWeight = m_rise->usualWeight;
    for (Second &one : m_window)
        one.isUsual = false;
    beginOrExtendSurge(m_rise->changes, excess);
    m_isLasting = true;
    m_rise.reset();
    return true;
}

void SurgeDetector::beginOrExtendSurge(const ChangeStretch &changes, Excess excess)
{
    if (m_surge && changes.begin.earliest - m_surge->changes.end > maxSurgePause) {
        m_surge->isOngoing = false;
        m_changed(*m_surge);
        m_surge.reset();
    }
    if (!m_surge) {
        m_surge = Surge{.changes = emptyStretch(), .number = ++m_lastNumber};
        m_isLasting = false;
    }
    m_surge->changes.add(changes);
    m_surge->isHighCount |= excess.ofCount;
}

void SurgeDetector::endSurge()
{
    m_surge->isOngoing = false;
    m_changed(*m_surge);
    m_surge.reset();
    m_window.clear();
    m_pause = emptyStretch();
    m_isLateHigh = false;
}

void SurgeDetector::finish()
{
    (void)evaluateLateChanges();
    (void)evaluateLastSecond(false);
    if (m_surge)
        endSurge();
    m_window.clear();
    m_late = emptyStretch();
}

} // namespace etcdscope
