// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/writeconnections.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int maxHttp1Connections = 8; // as many as a bulk job has writes under way
/// One close proves nothing: a balancer that is being pointed elsewhere closes its old connections too.
constexpr int closesOfAClosingServer = 2;
/// In milliseconds. Qt closes an idle connection after two minutes, but would keep its thread.
constexpr int idleHttp1Lifetime = 110'000;

} // namespace

WriteConnections::WriteConnections(PinnedConnection::Kind kind)
    : m_kind(kind)
{
    m_expiry.setSingleShot(true);
    connect(&m_expiry, &QTimer::timeout, this, [this] {
        if (m_confirmed.size() > 1) // reads keep the last one open
            m_confirmed.erase(m_confirmed.begin(), m_confirmed.end() - 1);
    });
}

WriteConnections::Connection WriteConnections::lend(bool mayOpen)
{
    if (isShared())
        return take() ? nullptr : std::make_shared<PinnedConnection>(m_kind);
    if (!m_lent.expired() || !m_turns.empty())
        return nullptr;
    Connection connection = take();
    if (!connection && mayOpen)
        connection = std::make_shared<PinnedConnection>(m_kind);
    m_lent = connection;
    return connection;
}

void WriteConnections::add(const Connection &connection)
{
    if (m_lent.lock() == connection)
        m_lent.reset();
    if (!connection->isOpen())
        return;
    if (isShared())
        m_confirmed.clear();
    m_confirmed.push_back(connection);
}

void WriteConnections::forget()
{
    m_confirmed.clear();
    for (WriteTurn *const turn : m_turns)
        turn->m_isForgotten = turn->m_stage != WriteTurn::Stage::Waiting;
}

bool WriteConnections::recordForeignAnswer()
{
    forget();
    for (WriteTurn *const turn : m_turns)
        turn->m_sawForeignAnswer = turn->isReady();
    return std::ranges::any_of(m_turns, &WriteTurn::isReady);
}

bool WriteConnections::hasRoom() const
{
    using enum WriteTurn::Stage;
    const auto count = [this](WriteTurn::Stage stage) {
        return std::ranges::count(m_turns, stage, &WriteTurn::m_stage);
    };
    // A gRPC stream of renewals stays open after its first answer, and is in nobody's way.
    const auto busy = count(Confirming) + count(Sent) + (isShared() ? 0 : count(Settled));
    if (m_closedInARow > 0)
        return busy == 0;
    return isShared() ? count(Confirming) == 0 : busy < maxHttp1Connections;
}

WriteConnections::Connection WriteConnections::take()
{
    std::erase_if(m_confirmed, [](const Connection &connection) { return !connection->isOpen(); });
    if (m_confirmed.empty())
        return nullptr;
    Connection connection = m_confirmed.back();
    if (!isShared())
        m_confirmed.pop_back();
    return connection;
}

WriteTurn *WriteConnections::firstWaiting() const
{
    const auto found = std::ranges::find(m_turns, WriteTurn::Stage::Waiting, &WriteTurn::m_stage);
    return found == m_turns.end() ? nullptr : *found;
}

void WriteConnections::admitLater()
{
    if (!firstWaiting())
        return;
    const auto admit = [this] {
        WriteTurn *const turn = firstWaiting();
        if (!turn || !hasRoom())
            return;
        turn->begin();
        admitLater();
        if (const auto ready = turn->m_callbacks.ready; turn->isReady()) // a copy, which outlives the turn
            ready(std::nullopt);
    };
    QMetaObject::invokeMethod(this, admit, Qt::QueuedConnection);
}

WriteTurn::WriteTurn(std::shared_ptr<WriteConnections> connections, Callbacks callbacks)
    : m_connections(std::move(connections))
    , m_callbacks(std::move(callbacks))
{
    m_connections->m_turns.push_back(this);
    if (m_connections->firstWaiting() == this && m_connections->hasRoom())
        begin();
}

WriteTurn::~WriteTurn()
{
    std::erase(m_connections->m_turns, this);
    if (m_stage == Stage::Sent || m_stage == Stage::Settled)
        returnConnection();
    m_connections->admitLater();
    if (m_stage == Stage::Sent && m_sawForeignAnswer)
        emit m_connections->writeStrayed(m_callbacks.keys());
}

bool WriteTurn::mustRepeatAfter(const Error &error) const
{
    return error.fate == RequestFate::NotSent && isReady() && m_connection->wasLost();
}

void WriteTurn::settle()
{
    if (!isReady())
        return;
    m_stage = Stage::Settled;
    if (m_connections->isShared())
        m_connections->admitLater();
}

void WriteTurn::begin()
{
    m_connection = m_connections->take();
    m_stage = m_connection ? Stage::Sent : Stage::Confirming;
    if (m_connection)
        return;
    m_connection = std::make_shared<PinnedConnection>(m_connections->m_kind);
    m_closedBefore = m_connections->m_closedInARow;
    m_confirmation = m_callbacks.confirm(m_connection);
    m_confirmation.then(m_connections.get(), [this](const Result<void> &result) { onConfirmed(result); });
}

void WriteTurn::onConfirmed(const Result<void> &result)
{
    const auto ready = m_callbacks.ready; // a copy, which outlives the turn
    if (!result)
        return ready(notSent(result.error()));
    m_stage = Stage::Sent;
    m_connection->setMayReconnect(m_closedBefore == closesOfAClosingServer);
    if (m_connections->isShared()) {
        m_connections->add(m_connection);
        m_connections->admitLater();
    }
    ready(std::nullopt);
}

void WriteTurn::returnConnection()
{
    int &closedInARow = m_connections->m_closedInARow;
    m_connection->setMayReconnect(false);
    if (m_connection->wasLost()) {
        m_connections->m_confirmed.clear(); // the others are probably closed as well
        // Connections that were opened together count as one.
        if (m_closedBefore)
            closedInARow = std::max(closedInARow, std::min(*m_closedBefore + 1, closesOfAClosingServer));
    } else if (m_connection->isOpen()) {
        closedInARow = 0;
        if (!m_isForgotten)
            m_connections->add(m_connection);
        if (m_connections->m_confirmed.size() > 1)
            m_connections->m_expiry.start(idleHttp1Lifetime);
    }
}

} // namespace etcdscope
