// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/logquote.h"

#include "core/analysis/logs/logfile.h"
#include "core/analysis/logs/logjson.h"
#include "core/analysis/logs/logmessage.h"
#include "core/analysis/logs/logscan.h"

#include <QFileInfo>

#include <algorithm>
#include <array>
#include <string_view>

namespace etcdscope {

namespace {

constexpr size_t maxQuotedLines = 1'000;
constexpr qsizetype maxQuotedBytes = 1'000;
constexpr const char *quoteMask = "\xe2\x80\xa2\xe2\x80\xa2\xe2\x80\xa2\xe2\x80\xa2";

/// Whether this field of a JSON log line never holds user data. The values of all other fields are masked.
bool isHarmlessMember(std::string_view name)
{
    constexpr std::array names{"level",
                               "ts",
                               "logger",
                               "caller",
                               "took",
                               "expected-duration",
                               "prefix",
                               "start time",
                               "time spent",
                               "remote",
                               "response type",
                               "request count",
                               "request size",
                               "response count",
                               "response size",
                               "duration",
                               "alarm",
                               "from",
                               "to",
                               "name",
                               "signal",
                               "etcd-version",
                               "revision",
                               "compact-revision",
                               "exceeded-duration",
                               "heartbeat-interval"};
    return std::ranges::any_of(names, [name](std::string_view one) { return one == name; }) ||
           name.ends_with("-id") || name.starts_with("current-db-size");
}

QByteArray cutQuote(QByteArrayView text)
{
    return text.size() <= maxQuotedBytes ? text.toByteArray()
                                         : text.first(maxQuotedBytes).toByteArray().append("\xe2\x80\xa6");
}

QByteArray maskedLogText(std::string_view text)
{
    for (size_t at = 0; at < text.size() && at <= size_t(maxQuotedBytes); ++at) {
        if (text[at] == '\\' || logscan::beginsUserData(at == 0 ? " " : text.substr(0, at), text.substr(at)))
            return logscan::bytesOf(text.substr(0, at)).append(' ').append(quoteMask);
    }
    return logscan::bytesOf(text);
}

QByteArray maskedLogJson(std::string_view text, bool hasKnownMessage)
{
    QByteArray covered;
    for (logscan::JsonMembers members(text); covered.size() <= maxQuotedBytes && members.next();) {
        const std::string_view name = members.name();
        const char *const quote = members.isString() ? "\"" : "";
        covered.append(covered.isEmpty() ? "{\"" : ",\"")
            .append(logscan::bytesOf(name))
            .append("\":")
            .append(quote);
        if (isHarmlessMember(name) || (name == "msg" && hasKnownMessage))
            covered += logscan::bytesOf(members.value());
        else
            covered += name == "msg" ? maskedLogText(members.value()) : QByteArray(quoteMask);
        covered += quote;
    }
    return covered.append('}');
}

bool isLineOfRequest(const LogLine &line)
{
    return line.kind == LogLine::Kind::SlowApply || line.kind == LogLine::Kind::SlowRequest;
}

void trimToFirstLines(LogQuote &quote)
{
    std::ranges::stable_sort(quote.lines, {}, &LogQuote::Line::time);
    quote.hasMore = quote.hasMore || quote.lines.size() > maxQuotedLines;
    quote.lines.resize(std::min(quote.lines.size(), maxQuotedLines));
}

} // namespace

QByteArray maskedLogLine(QByteArrayView text, const LogLine &line)
{
    using enum LogLine::Kind;
    if (line.kind == NotUnderstood)
        return quoteMask;
    const std::string_view view(text.data(), size_t(text.size()));
    const bool isJson = view.starts_with('{');
    QByteArray covered =
        isJson ? maskedLogJson(view, line.kind != Other && line.kind != Identity && line.kind != Panic)
               : maskedLogText(view);
    // Masking hides the whole request. Append its call, key and duration, which are safe to show.
    if (isLineOfRequest(line)) {
        covered.append("  [")
            .append(line.call)
            .append(line.key.isEmpty() ? "" : " ")
            .append(line.key.left(200));
        covered.append(", ").append(QByteArray::number(line.seconds, 'f', 3)).append(" s]");
    }
    return cutQuote(covered);
}

LogQuote quoteOfLogs(const std::vector<LogSource> &sources, const LogDigest &digest, const LogFilter &filter,
                     bool wantsOnlyRequests, const LogOptions &options)
{
    LogQuote quote;
    qint64 latest = filter.end; // lowered once enough lines are collected, to skip later ones
    for (size_t i = 0; i < std::min(sources.size(), digest.files.size()); ++i) {
        const LogSource &source = sources[i];
        const LogFileFacts &file = digest.files[i];
        const QString name = QFileInfo(file.path).fileName();
        const bool hasMember =
            filter.member.isEmpty() || file.members.contains(filter.member) || name == filter.member;
        const bool hasTimes = filter.covers(0) || (file.begin <= filter.end && file.end >= filter.begin);
        if (!hasMember || !hasTimes)
            continue;
        LogLineReader reader(source.utcOffset.value_or(options.utcOffset), source.year);
        qint64 time = 0;
        const auto take = [&](std::optional<QByteArrayView> bytes) {
            const LogLine line = bytes ? reader.read(*bytes) : LogLine{.kind = LogLine::Kind::Blank};
            time = line.time.value_or(filter.end == 0 ? 0 : time);
            const bool isWantedKind =
                wantsOnlyRequests ? isLineOfRequest(line) : line.kind != LogLine::Kind::Blank;
            if (!isWantedKind || !filter.covers(time) || time > latest)
                return;
            quote.lines.push_back({.time = time,
                                   .writer = line.origin.isEmpty() ? name : QString::fromUtf8(line.origin),
                                   .text = cutQuote(reader.textOfLastLine()),
                                   .covered = maskedLogLine(reader.textOfLastLine(), line)});
            if (quote.lines.size() >= 2 * maxQuotedLines) {
                trimToFirstLines(quote);
                latest = quote.lines.back().time - 1;
            }
        };
        if (const std::optional<TextFault> fault = readLogFile(source, options, take))
            quote.faulty.push_back({.path = file.path, .fault = fault});
    }
    trimToFirstLines(quote);
    return quote;
}

} // namespace etcdscope
