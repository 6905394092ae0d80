// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/logfile.h"

#include "core/base/files/filepaths.h"

#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>
#include <cstring>
#include <future>
#include <optional>
#include <string_view>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype maxLogLine = 4 * 1024 * 1024;
constexpr qsizetype recognisedHead = 256 * 1024;
constexpr size_t piecesInBatch = 16;
constexpr qsizetype maxReversedBytes = 32 * 1024 * 1024;

TextInput inputOfLog(const LogSource &source, const LogOptions &options)
{
    const TextOptions text{.keepsLineEnds = true,
                           .stop = options.stop,
                           .acceptsAnyBytes = true,
                           .acceptsPipes = source.isStream};
    return source.text ? TextInput(*source.text, text) : TextInput(source.path, text);
}

/// Reads the next pieces of text. Returns no pieces at the end of the input and after a read error.
std::vector<QByteArray> readLogBatch(TextInput &input, const LogOptions &options)
{
    const qint64 before = input.bytesRead();
    std::vector<QByteArray> batch;
    while (batch.size() < piecesInBatch) {
        QByteArray piece = input.read();
        if (piece.isEmpty())
            break;
        batch.push_back(std::move(piece));
    }
    if (options.bytesRead)
        *options.bytesRead += input.bytesRead() - before;
    return batch;
}

/// Whether the line shows that its file is an etcd log. Being parsable is not enough: many programs log with
/// zap or print Go panics, and etcd's line "name = x" also occurs in exported keys.
bool isDistinctiveEtcdLine(const LogLine &line, QByteArrayView bytes)
{
    using enum LogLine::Kind;
    static const QRegularExpression mark(QStringLiteral(
        R"(etcd|(caller\\?":\\?"| \| )(embed|mvcc|rafthttp|v3rpc|traceutil|wal|backend|membership|fileutil)[/:])"));
    if (line.isCut)
        return QString::fromLatin1(bytes).contains(mark);
    if (line.kind == Blank || line.kind == NotUnderstood)
        return false;
    if (line.kind != Other && line.kind != Identity && line.kind != Panic)
        return true;
    const QString text = QString::fromLatin1(bytes);
    if (!line.time && !line.lacksYear)
        return line.kind == Other && text.contains(u"go.etcd.io/etcd") && text.contains(u".go:");
    return line.kind == Identity || text.contains(mark);
}

class LogSplitter final
{
public:
    explicit LogSplitter(const std::function<void(std::optional<QByteArrayView>)> &take)
        : m_take(take)
    {
    }

    /// Splits `text` into lines. A run of NULs also ends a line: a power cut leaves NULs in the file, and
    /// etcd's next start writes directly after them.
    void add(QByteArrayView text)
    {
        while (!text.isEmpty()) {
            const qsizetype length = offsetOf('\0', text);
            addLines(text.first(length));
            m_isInNuls = m_isInNuls && length == 0;
            if (length == text.size())
                return;
            endLine({});
            if (!std::exchange(m_isInNuls, true))
                m_take(std::nullopt);
            text = {std::find_if(text.begin() + length, text.end(), [](char c) { return c != 0; }),
                    text.end()};
        }
    }

    void finish(bool isWhole)
    {
        m_isLost = m_isLost || (!isWhole && !m_begun.isEmpty());
        endLine({});
    }

private:
    static qsizetype offsetOf(char wanted, QByteArrayView text)
    {
        const void *const found = std::memchr(text.data(), wanted, size_t(text.size()));
        return found ? static_cast<const char *>(found) - text.data() : text.size();
    }

    void addLines(QByteArrayView text)
    {
        while (!text.isEmpty()) {
            const qsizetype length = offsetOf('\n', text);
            if (length == text.size())
                return bufferPartialLine(text);
            endLine(text.first(length));
            text = text.sliced(length + 1);
        }
    }

    void bufferPartialLine(QByteArrayView part)
    {
        m_isLost = m_isLost || m_begun.size() + part.size() > maxLogLine;
        if (!m_isLost)
            m_begun.append(part);
    }

    void endLine(QByteArrayView line)
    {
        if (!m_begun.isEmpty()) {
            bufferPartialLine(line);
            line = m_begun;
        }
        if (std::exchange(m_isLost, false)) {
            m_take(std::nullopt);
            line = {};
        }
        while (!line.isEmpty()) {
            const qsizetype length = offsetOf('\r', line);
            if (length > 0)
                splitIntoRecords({line.data(), size_t(length)});
            line = line.sliced(std::min(length + 1, line.size()));
        }
        m_begun.clear();
    }

    /// Splits a line that holds many records, such as a JSON array or a whole log in one string. Each record
    /// starts with {"level":. That text never matches inside a record's data, where it is escaped once more.
    void splitIntoRecords(std::string_view line)
    {
        constexpr std::string_view plain = R"({"level":)";
        constexpr std::string_view quoted = R"({\"level\":)";
        // A log collector may repeat a record within its line. Such a repeat is not split off. It is
        // recognised by its first 64 bytes, which include the timestamp.
        constexpr size_t timedStart = 64;
        const auto take = [this](std::string_view part) {
            m_take(QByteArrayView(part.data(), std::ssize(part)));
        };
        if (line.starts_with(plain))
            return take(line);
        const std::string_view mark = line.find(plain) < line.find(quoted) ? plain : quoted;
        for (size_t at = line.find(mark), next = at; next != line.npos;) {
            next = line.find(mark, next + 1);
            if (next != line.npos && line.substr(next, timedStart) != line.substr(at, timedStart)) {
                take(line.substr(at, next - at));
                line.remove_prefix(next);
                at = next = 0;
            }
        }
        take(line);
    }

    const std::function<void(std::optional<QByteArrayView>)> &m_take;
    QByteArray m_begun;
    bool m_isLost = false;
    bool m_isInNuls = false;
};

void readLogHead(QByteArrayView head, const std::function<void(const LogLine &, QByteArrayView)> &take)
{
    LogLineReader reader(0, 2000); // any year will do for yearless lines; 2000 has a 29 February
    const std::function<void(std::optional<QByteArrayView>)> read = [&](std::optional<QByteArrayView> line) {
        if (line)
            take(reader.read(*line), *line);
    };
    LogSplitter splitter(read);
    splitter.add(head);
    splitter.finish(true);
}

struct LogOrder
{
    bool isNewestFirst = false;
    bool isWrapped = false;
};

LogOrder orderOfLog(const std::vector<QByteArray> &pieces)
{
    QByteArray head;
    for (size_t i = 0; i < pieces.size() && head.size() < recognisedHead; ++i)
        head += pieces[i];
    LogOrder order;
    // `score` ends up positive if the timestamps mostly go backwards. One pair of lines cannot decide that,
    // because the lines of several members are never quite in order.
    qint64 score = 0;
    std::optional<qint64> last;
    readLogHead(head, [&](const LogLine &line, QByteArrayView) {
        order.isWrapped = order.isWrapped || line.joinedLines > 0;
        if (line.time && last)
            score += *line.time < *last ? 1 : *line.time > *last ? -2 : 0;
        last = line.time ? line.time : last;
    });
    order.isNewestFirst = score > 0;
    return order;
}

} // namespace

std::optional<TextFault> readLogFile(const LogSource &source, const LogOptions &options,
                                     const std::function<void(std::optional<QByteArrayView>)> &take,
                                     const std::function<void()> &endPart)
{
    TextInput input = inputOfLog(source, options);
    std::vector<QByteArray> batch = readLogBatch(input, options);
    const LogOrder order = orderOfLog(batch);
    std::vector<QByteArray> held;
    qsizetype heldBytes = 0;
    LogLineReader joiner;
    const auto release = [&] {
        for (heldBytes = 0; !held.empty(); held.pop_back())
            take(QByteArrayView(held.back()));
    };
    const std::function<void(std::optional<QByteArrayView>)> hold = [&](std::optional<QByteArrayView> line) {
        if (!line)
            return take(line);
        held.push_back(line->toByteArray());
        heldBytes += line->size() + 64; // 64 bytes for the overhead of a QByteArray
        // `held` is released backwards. Reverse the parts of a wrapped line, so that they come out in order.
        const qsizetype parts = order.isWrapped ? joiner.read(*line).joinedLines + 1 : 1;
        std::reverse(held.end() - std::min(parts, qsizetype(held.size())), held.end());
        if (heldBytes >= maxReversedBytes) {
            release();
            if (endPart)
                endPart();
        }
    };
    LogSplitter splitter(order.isNewestFirst ? hold : take);
    while (!batch.empty()) {
        // Decompressing costs as much as parsing, so the next batch is read meanwhile. That needs a thread of
        // its own, because the caller may occupy the last thread of the pool.
        auto next = std::async(std::launch::async, [&] { return readLogBatch(input, options); });
        for (const QByteArray &piece : batch)
            splitter.add(piece);
        batch = next.get();
    }
    splitter.finish(!input.fault());
    release();
    return input.fault();
}

QByteArray headOfLog(const LogSource &source, qsizetype size)
{
    return inputOfLog(source, {}).peek(size);
}

LogLikeness likenessOfLogs(const LogSource &one, const LogSource &other, const LogOptions &options)
{
    if (!one.text && !other.text) {
        const QString file = realPath(one.path);
        if (one.path == other.path || (!file.isEmpty() && isSamePath(file, realPath(other.path))))
            return LogLikeness::Same;
    }
    TextInput first = inputOfLog(one, options);
    TextInput second = inputOfLog(other, options);
    QByteArray ahead; // text of `second` that is read, but not compared yet
    bool hasText = false;
    for (QByteArray piece = first.read(); !piece.isEmpty(); piece = first.read()) {
        while (ahead.size() < piece.size() && !second.peek(1).isEmpty())
            ahead += second.read();
        if (!ahead.startsWith(piece))
            return LogLikeness::Different;
        ahead = ahead.sliced(piece.size());
        hasText = true;
    }
    if (!hasText || first.fault())
        return LogLikeness::Different;
    if (!ahead.isEmpty() || !second.read().isEmpty())
        return LogLikeness::Start;
    return second.fault() ? LogLikeness::Different : LogLikeness::Same;
}

qint64 sizeOfLog(const LogSource &source)
{
    return source.text ? source.text->size() : QFileInfo(source.path).size();
}

bool isLogOfEtcd(const LogSource &source)
{
    const QByteArray head = headOfLog(source, recognisedHead);
    const bool hasUsage = head.contains("etcd [flags]"); // etcd prints its usage after a flag error
    int signs = 0;
    readLogHead(head, [&](const LogLine &line, QByteArrayView bytes) {
        // Two points prove an etcd log. A quoted line gets only one: it may be a value in exported keys.
        if (signs < 2 && (isDistinctiveEtcdLine(line, bytes) || (hasUsage && line.warning)))
            signs += line.isQuoted ? 1 : 2;
    });
    return signs >= 2;
}

} // namespace etcdscope
