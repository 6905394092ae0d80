// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/logmessage.h"

#include "core/analysis/logs/logjson.h"
#include "core/analysis/logs/logscan.h"
#include "core/analysis/logs/logtime.h"
#include "core/text/duration.h"
#include "core/text/secretnames.h"

#include <algorithm>

namespace etcdscope::logscan {
namespace {

constexpr size_t maxWordsSize = 200;

/// A field in protobuf's text format. Nested messages are in <>, and from etcd 3.7 on also in {}.
struct ProtoField
{
    std::string_view name = {};
    std::string_view value = {}; ///< digits, or a string without quotes that is still escaped
};

/// Removes the next field from `text`, however deeply it is nested. `depth` tracks the nesting level.
std::optional<ProtoField> takeProtoField(std::string_view &text, qint64 &depth)
{
    const auto isFieldByte = [](char c) { return isLetter(c) || isDigit(c) || c == '_'; };
    while (!text.empty()) {
        const char c = text.front();
        if (isFieldByte(c)) {
            const std::string_view name = takeWhile(text, isFieldByte);
            if (!take(text, ":"))
                continue;
            takeSpaces(text);
            const std::optional<std::string_view> quoted = takeQuoted(text);
            return ProtoField{.name = name, .value = quoted ? *quoted : takeWhile(text, isDigit)};
        }
        if (c == '"')
            break; // an unterminated string, whose content must not be parsed as fields
        if (c == '<' || c == '{')
            ++depth;
        else if (c == '>' || c == '}')
            --depth;
        text.remove_prefix(1);
    }
    return std::nullopt;
}

/// Whether the call reads or writes keys. Other calls, such as for permissions, have a "key" field too.
bool isCallWithKey(std::string_view call)
{
    return call == "Range" || call == "Put" || call == "Txn" || call == "DeleteRange";
}

/// Returns the most common call names as literals, which saves an allocation per line.
QByteArray bytesOfCall(std::string_view call)
{
    return call == "Range" ? QByteArrayLiteral("Range")
           : call == "Txn" ? QByteArrayLiteral("Txn")
           : call == "Put" ? QByteArrayLiteral("Put")
                           : bytesOf(call);
}

void readFirstKey(std::string_view request, std::string &buffer, LogLine &line)
{
    qint64 depth = 0;
    while (const std::optional<ProtoField> field = takeProtoField(request, depth)) {
        if (field->name == "key") {
            line.key = bytesOf(unescaped(field->value, buffer));
            takeSpaces(request);
            line.hasRangeEnd = request.starts_with("range_end:");
            return;
        }
    }
}

qint64 sumOfFields(std::string_view text, std::string_view name, bool isTopOnly)
{
    qint64 sum = 0;
    qint64 depth = 0;
    while (const std::optional<ProtoField> field = takeProtoField(text, depth)) {
        if (field->name == name && (!isTopOnly || depth == 0))
            sum += countOf(field->value);
    }
    return sum;
}

/// The gRPC name for a field of InternalRaftRequest: "auth_user_add" is "UserAdd".
QByteArray callOfRaftField(std::string_view name)
{
    if (name == "compaction")
        return QByteArrayLiteral("Compact");
    if (name.starts_with("auth_user_") || name.starts_with("auth_role_"))
        take(name, "auth_");
    QByteArray call;
    bool isWordStart = true;
    for (const char c : name.substr(0, 64)) {
        if (c != '_')
            call += isWordStart && c >= 'a' ? char(c - 'a' + 'A') : c;
        isWordStart = c == '_';
    }
    return call;
}

QByteArray callOfApplied(const ApplyWarning &warning)
{
    std::string_view request = warning.request;
    qint64 depth = 0;
    std::optional<ProtoField> field = takeProtoField(request, depth);
    const std::string_view first = field ? field->name : std::string_view();
    if (first == "compare" || first == "success" || first == "failure")
        return QByteArrayLiteral("Txn");
    if (warning.isReadOnly)
        return QByteArrayLiteral("Range");
    if (first != "header")
        return {};
    while ((field = takeProtoField(request, depth))) {
        if (depth == 0)
            return callOfRaftField(field->name);
    }
    return {};
}

bool readDurationAs(LogLine::Kind kind, std::string_view duration, LogLine &line)
{
    const std::optional<double> seconds = readGoDuration(
        QString::fromUtf8(duration.data(), qsizetype(duration.size())), std::chrono::seconds(1));
    line.kind = seconds ? kind : LogLine::Kind::NotUnderstood;
    line.seconds = seconds.value_or(0);
    return seconds.has_value();
}

bool endsWithDataWord(std::string_view text)
{
    const QByteArray lower = bytesOf(text.substr(text.size() - std::min<size_t>(text.size(), 16))).toLower();
    const auto endsWith = [&lower](std::string_view word) {
        const QByteArrayView ending(word);
        return lower.endsWith(ending) ||
               (lower.endsWith('s') && QByteArrayView(lower).chopped(1).endsWith(ending));
    };
    return endsWith("key") || endsWith("value") || endsWith("request") ||
           std::ranges::any_of(secretNames, endsWith);
}

} // namespace

std::string_view addressWithoutPort(std::string_view remote)
{
    if (take(remote, "["))
        return before(remote, "]");
    if (contains(remote, " ")) // not an address, but etcd's text "No remote client info."
        return {};
    return remote.substr(0, remote.rfind(':'));
}

bool beginsUserData(std::string_view head, std::string_view rest)
{
    const char c = rest.front();
    const bool opensQuote = c == '"' || c == '`' || (c == '\'' && !isLetter(head.back()));
    if (opensQuote || c == '{' || c == '<' || c == '\n')
        return true;
    if (!isLetter(c) && isLetter(head.back()) && endsWithDataWord(head))
        return true;
    if (take(rest, "://")) // a URL is user data only if it has a user or password
        return contains(before(rest, " "), "@");
    // Go prints a byte slice, which may be a key or a value, as "[47 97]".
    return take(rest, "[") && !takeWhile(rest, isDigit).empty() && rest.starts_with(' ');
}

void readRequestStats(const RequestStats &stats, std::string &keyBuffer, LogLine &line)
{
    if (!readDurationAs(LogLine::Kind::SlowRequest, stats.timeSpent, line))
        return;
    const std::string_view call = stats.method.substr(stats.method.rfind('/') + 1);
    line.client = bytesOf(addressWithoutPort(stats.remote));
    line.call = bytesOfCall(call);
    line.bytes = countOf(stats.requestSize) + countOf(stats.responseSize);
    if (isCallWithKey(call))
        readFirstKey(stats.request, keyBuffer, line);
}

void readApplyWarning(const ApplyWarning &warning, std::string &keyBuffer, LogLine &line)
{
    if (!readDurationAs(LogLine::Kind::SlowApply, warning.took, line))
        return;
    line.call = callOfApplied(warning);
    line.bytes = sumOfFields(warning.response, "size", true);
    if (!isCallWithKey({line.call.constData(), size_t(line.call.size())}))
        return;
    readFirstKey(warning.request, keyBuffer, line);
    // The line does not give the size of the request, so add up the sizes of its values.
    if (!warning.isReadOnly)
        line.bytes += sumOfFields(warning.request, "value_size", false);
}

void readSlowSync(std::string_view took, LogLine &line)
{
    readDurationAs(LogLine::Kind::SlowSync, took, line);
}

void readAlarm(LogLine::Kind kind, std::string_view alarm, quint64 member, LogLine &line)
{
    line.kind = kind;
    line.words = wordsOf(takeWhile(alarm, isLetter));
    line.alarmedId = member;
}

void readCompaction(std::string_view revision, LogLine &line)
{
    if (const qint64 number = takeNumber<qint64>(revision).value_or(0); number > 0) {
        line.kind = LogLine::Kind::Compacted;
        line.revision = number;
    }
}

bool readRaftMessage(std::string_view message, LogLine &line)
{
    take(message, "raft.node: ");
    const std::optional<quint64> writer = takeNumber<quint64>(message, 16);
    if (!writer || !take(message, " "))
        return false;
    if (message.starts_with("is starting a new election")) {
        // This is no Election: the line has the old term, and pre-vote may prevent the election.
        line.kind = LogLine::Kind::Identity;
        static const auto noLeader = std::make_shared<const LogWarning>(LogWarning{.problem = "no-leader"});
        line.warning = noLeader;
    } else if (message.starts_with("became candidate at term ")) {
        line.kind = LogLine::Kind::Election;
    } else if (take(message, "elected leader ")) {
        line.kind = LogLine::Kind::LeaderElected;
        line.leaderId = idOf(message);
    } else if (take(message, "changed leader from ")) {
        line.kind = LogLine::Kind::LeaderElected;
        line.leaderId = idOf(after(message, " to "));
    } else if (take(message, "lost leader ")) {
        line.kind = LogLine::Kind::LeaderLost;
        line.leaderId = idOf(message);
    } else if (take(message, "became ") && contains(message, " at term ")) {
        line.kind = LogLine::Kind::Identity;
    } else {
        return false;
    }
    line.memberId = *writer;
    if (line.kind != LogLine::Kind::Identity) {
        message = after(message, " at term ");
        line.term = std::max<qint64>(0, takeNumber<qint64>(message).value_or(0));
    }
    return true;
}

void readPanic(std::string_view message, LogLine &line)
{
    size_t size = 0;
    while (size < message.size() && size <= maxWordsSize &&
           !beginsUserData(size == 0 ? " " : message.substr(0, size), message.substr(size)))
        ++size;
    line.kind = LogLine::Kind::Panic;
    line.words = wordsOf(message.substr(0, size)).trimmed();
}

QByteArray nameInAttributes(std::string_view attributes)
{
    return wordsOf(before(after(attributes, "{Name:"), " ClientURLs:"));
}

QByteArray wordsOf(std::string_view text)
{
    size_t size = std::min(text.size(), maxWordsSize);
    while (size > 0 && size < text.size() && (uchar(text[size]) & 0xc0) == 0x80)
        --size;
    return bytesOf(text.substr(0, size));
}

} // namespace etcdscope::logscan
