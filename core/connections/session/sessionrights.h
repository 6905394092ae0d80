// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/keys/feed/livefeed.h"
#include "core/store/accessrights.h"
#include "core/store/keyranges.h"

#include <QByteArrayList>
#include <QObject>

#include <functional>
#include <optional>
#include <vector>

namespace etcdscope {

/// Decides which keys a feed shows: the requested ones, or, after the server has refused some of them, the
/// requested ones that the user may read. Starts the feed. Owned by the link, like the feed.
class SessionRights final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SessionRights)

public:
    /// Asks for the user's rights. Returns an inactive call when there is nobody to ask. `wasRefused`: the
    /// server has refused keys.
    using Ask = std::function<Call<AccessRights>(bool wasRefused)>;

    /// `feed` is borrowed and must outlive this object.
    SessionRights(LiveFeed &feed, const QByteArrayList &prefixes, Ask ask, QObject *parent = nullptr);

    void startFeed(LoadMode mode);
    void ask();
    /// Asks for the rights again, because they may have changed.
    void askAnew();
    /// Ignores the feed's signals until startFeed().
    void stop();

    /// The user's rights; empty when they are unknown.
    [[nodiscard]] const std::optional<AccessRights> &rights() const { return m_rights; }
    /// Why the rights are unknown although the server refused something.
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }
    /// Returns the ranges that should be shown and cannot be read, or only in part. A range should be shown
    /// if it was requested, or was readable before. In the order in which the ranges were requested.
    [[nodiscard]] std::vector<KeyRange> unreadable() const;

signals:
    void changed();

private:
    void followFeed();
    void use();
    void expect(const KeyRanges &ranges);

    LiveFeed &m_feed;
    const KeyRanges m_wanted;
    const Ask m_ask;
    LoadMode m_mode = LoadMode::Everything;
    Call<AccessRights> m_inquiry;
    std::optional<AccessRights> m_rights;
    std::optional<Error> m_error;
    KeyRanges m_shown;                // what the feed was started with
    std::vector<KeyRange> m_expected; // ranges that the user expects to see
    KeyRanges m_refused;              // by the feed, and already handled
    bool m_follows = false;
    bool m_wasRefused = false;   // the server does check rights, so they decide what is requested
    bool m_rightsAreNew = false; // they arrived after the last refusal
};

} // namespace etcdscope
