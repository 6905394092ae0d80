// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/sessionrights.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

SessionRights::SessionRights(LiveFeed &feed, const QByteArrayList &prefixes, Ask ask, QObject *parent)
    : QObject(parent)
    , m_feed(feed)
    , m_wanted(KeyRanges::prefixes(prefixes))
    , m_ask(std::move(ask))
{
    for (const QByteArray &prefix : prefixes)
        m_expected.push_back(KeyRange::prefix(prefix));
    connect(&feed, &LiveFeed::stateChanged, this, &SessionRights::followFeed);
}

/// Starts the feed with the requested keys. If the server has refused some before, starts it only with those
/// that the user may read.
void SessionRights::startFeed(LoadMode mode)
{
    m_mode = mode;
    m_follows = true;
    m_shown = m_wanted;
    if (m_wasRefused && m_rights && !m_rights->everything) {
        const KeyRanges allowed = m_shown.within(m_rights->readable);
        if (!allowed.isEmpty()) // otherwise let the server refuse, with its own message
            m_shown = allowed;
    }
    m_refused = {};
    m_feed.start(m_shown, mode);
}

void SessionRights::stop()
{
    m_follows = false;
    m_inquiry.cancel();
}

void SessionRights::askAnew()
{
    m_refused = {};
    m_rightsAreNew = false;
    m_inquiry.cancel(); // it may be about another user
    ask();
}

void SessionRights::ask()
{
    if (m_inquiry.isActive())
        return;
    m_inquiry = m_ask(m_wasRefused);
    if (!m_inquiry.isActive())
        return;
    m_inquiry.then(this, [this, wasRefused = m_wasRefused](Result<AccessRights> rights) {
        if (rights) {
            m_rights = std::move(*rights);
            m_error.reset();
            m_rightsAreNew = true;
            use();
        } else if (!wasRefused && rights.error().kind == ErrorKind::Unsupported) {
            if (m_wasRefused) // meanwhile, so there is reason to ask after all
                ask();
        } else {
            m_error = rights.error();
            emit changed();
        }
    });
}

void SessionRights::followFeed()
{
    KeyRanges refused = m_feed.refused();
    if (m_feed.state() == LiveFeed::State::Failed && m_feed.lastError()->kind == ErrorKind::PermissionDenied)
        refused = m_shown;
    if (!m_follows || refused.isEmpty() || refused == m_refused)
        return;
    m_refused = refused;
    m_wasRefused = true;
    // The feed is emitting a signal and can only be restarted afterwards.
    if (std::exchange(m_rightsAreNew, false))
        QMetaObject::invokeMethod(this, &SessionRights::use, Qt::QueuedConnection);
    else
        ask();
    emit changed();
}

/// Restarts the feed if the user may read other keys than the feed shows.
void SessionRights::use()
{
    if (m_follows && m_wasRefused) {
        m_rightsAreNew = false;
        const KeyRanges before = m_shown;
        const KeyRanges allowed = m_rights->everything ? m_wanted : m_wanted.within(m_rights->readable);
        if (allowed != before && !allowed.isEmpty())
            startFeed(m_mode);
        if (m_wanted == KeyRanges::prefixes({}))
            expect(m_shown);
    }
    emit changed();
}

/// Remembers the ranges that are shown, so that the window can say when one of them is no longer readable.
void SessionRights::expect(const KeyRanges &ranges)
{
    for (const KeyRange &range : ranges) {
        if (range != KeyRange::all() && std::ranges::find(m_expected, range) == m_expected.end())
            m_expected.push_back(range);
    }
}

std::vector<KeyRange> SessionRights::unreadable() const
{
    std::vector<KeyRange> missing;
    if (m_wasRefused) {
        const KeyRanges &ranges = m_feed.ranges();
        std::ranges::copy_if(m_expected, std::back_inserter(missing),
                             [&ranges](const KeyRange &range) { return !ranges.covers(range); });
    }
    return missing;
}

} // namespace etcdscope
