// SPDX-License-Identifier: Apache-2.0
#include "core/history/watch/replay.h"

#include "core/base/async/background.h"

#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

Replay::Replay(EventLog &log, int id, QString path, double speed)
    : EventSource(log, id)
    , m_path(std::move(path))
    , m_speed(speed)
{
    connect(&m_tick, &QTimer::timeout, this, &Replay::play);
    resume();
}

void Replay::setSpeed(double speed)
{
    m_speed = speed;
}

void Replay::pause()
{
    m_tick.stop();
    setState(State::Paused);
}

void Replay::resume()
{
    m_clock.start();
    m_tick.start(10);
    setState(State::Running);
}

Replay::Piece Replay::readPiece(const QString &path, std::shared_ptr<TextInput> input, qint64 lines)
{
    constexpr qint64 longestLine = 128 * 1024 * 1024;
    Piece piece{.input = input ? std::move(input) : std::make_shared<TextInput>(path), .lines = lines};
    QByteArray line;
    for (qsizetype bytes = 0;
         piece.problem.isEmpty() && piece.events.size() < 2'000 && bytes < 4 * 1024 * 1024;
         bytes += line.size() + 1) {
        if (!piece.input->readLine(line, longestLine)) {
            piece.isLast = true;
            piece.fault = std::exchange(piece.input, {})->fault();
            piece.problem = piece.fault ? QStringLiteral("the file cannot be read") : QString();
            break;
        }
        if (piece.input->line() <= piece.lines)
            continue; // played before the file was opened again
        ++piece.lines;
        if (const auto event = WatchEvent::fromLine(line))
            piece.events += *event;
        else if (!line.trimmed().isEmpty())
            piece.problem = QStringLiteral("line %1 is no recorded event").arg(piece.lines);
    }
    return piece;
}

void Replay::play()
{
    const double passed = double(m_clock.restart()) * m_speed;
    m_time += m_time > 0 ? passed : 0;
    QList<WatchEvent> &events = m_piece.events;
    while (!events.isEmpty()) {
        if (m_speed == 0 || m_time == 0)
            m_time = double(events.first().time);
        if (double(events.first().time) > m_time)
            return;
        remember(events.first());
        add(events.takeFirst());
    }
    if (m_piece.isLast || !m_piece.problem.isEmpty()) {
        m_tick.stop();
        m_piece.isLast = false; // the file may grow
        const QString problem = std::exchange(m_piece.problem, {});
        m_mayLackChanges |= !problem.isEmpty();
        return problem.isEmpty() ? setState(State::Ended) : setState(State::Failed, Error::local(problem));
    }
    if (std::exchange(m_isReading, true))
        return;
    inBackground(this, std::bind_front(readPiece, m_path, m_piece.input, m_piece.lines),
                 [this](const Piece &piece) {
                     m_isReading = false;
                     m_piece = piece;
                 });
}

/// Watches that overlap record a change twice, and one may lag. So the highest revision counts, not the last
/// line.
void Replay::remember(const WatchEvent &event)
{
    if (event.kind == WatchEvent::Kind::Restarted) {
        m_last[0] = m_last[1] = {};
        m_lastBytes = 0;
    }
    m_mayLackChanges |= event.isMarker() || (event.isDirectory && event.isDeletion());
    auto &keys = m_last[event.isOfV2];
    if (event.isMarker() || m_isTooLarge)
        return;
    const auto replace = [&](WatchEvent &last) {
        if (last.revision > event.revision)
            return;
        m_lastBytes += event.key.size() + event.value.size() - last.key.size() - last.value.size();
        last = event;
        last.previous.reset();
    };
    if (!event.isDirectory) {
        replace(keys[event.key]);
    } else if (event.isDeletion()) {
        for (auto below = keys.lower_bound(event.key);
             below != keys.end() && below->first.startsWith(event.key); ++below)
            replace(below->second);
    }
    m_isTooLarge = keys.size() > mostRestored || m_lastBytes > 64 * 1024 * 1024;
}

Call<StagedChanges> Replay::outcomeIn(KeyStore &store) const
{
    if (m_isTooLarge)
        return answered<StagedChanges>(Error{.kind = ErrorKind::TooLarge});
    std::vector<QByteArray> keys;
    std::vector<Entry> wanted;
    const bool isV2 = store.api() == Api::V2;
    for (const auto &[key, last] : m_last[m_last[isV2].empty() ? !isV2 : isV2]) {
        keys.push_back(key);
        if (!last.isDeletion())
            wanted.push_back(
                {.key = key,
                 .value = last.value,
                 .lease = last.lease,
                 .timeToLive = last.timeToLive > 0 ? std::optional(last.timeToLive) : std::nullopt});
    }
    return changesTowards(store, keys, std::move(wanted), LeaseMatch::AnyLease);
}

} // namespace etcdscope
