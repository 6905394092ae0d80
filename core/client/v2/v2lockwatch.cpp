// SPDX-License-Identifier: Apache-2.0
#include "core/client/v2/v2lockwatch.h"

namespace etcdscope {

namespace {

constexpr int longestPollPause = 10'000; // milliseconds
constexpr int firstPauseAfterEmpty = 100;
constexpr int firstPauseAfterError = 1'000;
constexpr int renewPollEvery = 20'000;
constexpr int unheldPoll = 1'000; // a poll that ends sooner without an event was not held at all

} // namespace

std::shared_ptr<V2LockFeed> V2LockFeed::make(const v2::KeysApi &keys, const QByteArray &directory)
{
    return {new V2LockFeed(keys, directory), [](V2LockFeed *feed) {
                feed->stop();
                feed->deleteLater(); // its last owner may go while it speaks
            }};
}

V2LockFeed::V2LockFeed(v2::KeysApi keys, QByteArray directory)
    : m_keys(std::move(keys))
    , m_directory(std::move(directory))
    , m_afterEmpty(firstPauseAfterEmpty, longestPollPause)
    , m_afterError(firstPauseAfterError, longestPollPause)
{
    m_again.setSingleShot(true);
    connect(&m_again, &QTimer::timeout, this, &V2LockFeed::poll);
    m_idle.setSingleShot(true);
    connect(&m_idle, &QTimer::timeout, this, [this] {
        if (m_isOpen) // and has been for long
            forgetFailures();
        poll();
    });
    m_again.start(0);
}

void V2LockFeed::forgetFailures()
{
    m_afterEmpty.reset();
    m_afterError.reset();
}

void V2LockFeed::stop()
{
    m_again.stop();
    m_idle.stop();
    m_poll.reset();
}

/// While no poll is under way, the feed goes on trying at its own pace. This function is called after each
/// failure of a member, so it must not make that pace faster.
void V2LockFeed::reconnect()
{
    if (!m_poll)
        return;
    m_waitIndex = 0;
    poll();
}

/// Replaces the poll under way, if any, and its connection.
void V2LockFeed::poll()
{
    m_poll.reset();
    m_isOpen = false;
    m_idle.start(renewPollEvery);
    v2::PollOptions options;
    options.recursive = true;
    if (m_waitIndex > 0)
        options.waitIndex = m_waitIndex;
    m_poll = m_keys.poll(m_directory, options);
    connect(m_poll.get(), &v2::Poll::opened, this, &V2LockFeed::pollOpened);
    connect(m_poll.get(), &v2::Poll::finished, this, &V2LockFeed::pollEnded);
}

void V2LockFeed::pollOpened(const v2::Headers &headers)
{
    m_isOpen = true;
    if (m_waitIndex != 0)
        return;
    m_waitIndex = headers.etcdIndex + 1;
    forgetFailures();
    emit happened({}); // earlier changes have to be read
}

void V2LockFeed::pollEnded(const Result<v2::Response> &response)
{
    m_poll.release()->deleteLater();
    m_isOpen = false;
    const bool wasHeld = m_idle.remainingTime() <= renewPollEvery - unheldPoll;
    m_idle.stop();
    if (response && response->body.trimmed().isEmpty()) { // a proxy ended the poll; nothing was missed
        if (wasHeld)
            m_afterEmpty.reset();
        m_again.start(m_afterEmpty.next());
        return;
    }
    const Result<v2::KeysAnswer> event =
        response ? v2::KeysApi::parse(*response) : Result<v2::KeysAnswer>(response.error());
    if (event) {
        forgetFailures();
        m_waitIndex = event->node.modifiedIndex + 1;
        m_again.start(0);
        emit happened(event->node.key);
        return;
    }
    // The server may have forgotten the index (401), or the connection is lost. The next poll begins anew,
    // and happened() says so when it stands.
    m_waitIndex = 0;
    m_again.start(m_afterError.next());
}

} // namespace etcdscope
