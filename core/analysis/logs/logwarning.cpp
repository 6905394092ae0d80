// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/logwarning.h"

#include "core/analysis/logs/logscan.h"
#include "core/text/duration.h"

#include <algorithm>
#include <memory>

namespace etcdscope::logscan {
namespace {

// An error can quote any data, so only these fixed phrases of the system, Go and etcd are reported as causes.
constexpr std::string_view certificateCauses =
    "certificate has expired or is not yet valid|certificate signed by unknown authority|bad certificate|"
    "unknown certificate authority|expired certificate|certificate specifies an incompatible key usage|"
    "doesn't contain any IP SANs|does not match any of DNSNames|certificate is valid for|"
    "certificate is not valid for any names|certificate relies on legacy Common Name field";
constexpr std::string_view otherCauses =
    "permission denied|operation not permitted|address already in use|cannot assign requested address|"
    "no such file or directory|not a directory|is a directory|read-only file system|input/output error|"
    "no space left on device|disk quota exceeded|too many open files|cannot allocate memory|out of memory|"
    "connection refused|connection reset by peer|no route to host|network is unreachable|no such host|"
    "broken pipe|i/o timeout|use of closed network connection|context deadline exceeded|context canceled|"
    "private key does not match public key|failed to find any PEM data|didn't provide a certificate|"
    "first record does not look like a TLS handshake|server gave HTTP response to HTTPS client|"
    "crc mismatch|unexpected EOF|file already locked|snapshot not found|file not found|invalid database|"
    "has already been bootstrapped|member count is unequal|database space exceeded|request timed out|"
    "leader changed|no leader|too many requests|request is too large|required revision has been compacted|"
    "requested lease not found|invalid auth token|authentication failed|cluster cannot be downgraded";

/// Returns the first of the "|"-separated `phrases` that occurs in `text`, or an empty text.
std::string_view phraseIn(std::string_view text, std::string_view phrases)
{
    for (; !phrases.empty(); phrases = after(phrases, "|")) {
        if (const std::string_view phrase = before(phrases, "|"); contains(text, phrase))
            return phrase;
    }
    return {};
}

/// Keeps plain words and the names of flags. Any other word becomes "…", and so does everything from where
/// the text may begin to quote data.
QByteArray maskedMessage(std::string_view text)
{
    const auto isFlagByte = [](char c) { return (c >= 'a' && c <= 'z') || isDigit(c) || c == '-'; };
    const auto isWordByte = [](char c) { return isLetter(c) || c == '-' || c == '\''; };
    std::string masked;
    std::string previous;
    bool isAtData = false;
    for (std::string_view word; !isAtData && masked.size() < 200 && !(word = takeWord(text)).empty();) {
        std::string_view rest = word.substr(word.starts_with('(') ? 1 : 0);
        const bool isFlag = rest.size() > 1 && rest[0] == '-' && !isDigit(rest[1]);
        const std::string_view name = isFlag ? takeWhile(rest, isFlagByte) : takeWhile(rest, isWordByte);
        std::string_view label = std::string_view(previous).substr(0, previous.find_last_not_of(":=s") + 1);
        label.remove_prefix(label.find_last_of("-_(") + 1);
        // Masking starts after a word such as "token", unless a sentence continues there. For example,
        // "simple token is not signed" is harmless, but "bad token abc" has a secret.
        const bool continuesSentence =
            !previous.ends_with(':') && isOneOf(name, {"is", "was", "has", "does", "to", "for", "from", "in",
                                                       "on", "and", "file", "sent"});
        const bool followsDataLabel =
            isOneOf(label, {"password", "secret"}) ||
            (isOneOf(label, {"key", "value", "token", "request", "user"}) && !continuesSentence);
        const bool opensQuote = word.find_first_of("\"`{<\\\n") != std::string_view::npos ||
                                name.starts_with('\'') || contains(word, "='") || contains(word, ":'");
        isAtData = followsDataLabel || opensQuote || (contains(word, "[") && !contains(word, "]"));
        const bool isPlain = !name.empty() && rest.find_first_not_of(".,:;!?)") == std::string_view::npos;
        if (!isAtData && (isFlag || (isPlain && name.size() <= 24)))
            masked.append(isPlain ? word : name).append(isPlain ? " " : "… ");
        else if (!masked.ends_with("… "))
            masked += "… ";
        previous = lowerCase(word);
    }
    return wordsOf(masked).trimmed();
}

/// Reduces a flag error to its masked message and the name of the flag or variable, without the value.
QByteArray causeOfFlagError(std::string_view error)
{
    if (contains(error, " is not a valid flag"))
        return "… is not a valid flag";
    std::string_view name = after(error, "\" for ");
    take(name, "flag ");
    if (!name.starts_with('-'))
        name = error.substr(std::min(error.find("ETCD_"), error.size()));
    const QByteArray cause = maskedMessage(before(before(error, " is shadowed"), ". See 'etcd"));
    return QByteArray(cause + ' ' + wordsOf(takeWhile(name, isNameByte))).trimmed();
}

LogWarning warningOf(LogLevel level, std::string_view message, std::string_view error)
{
    const std::string whole = std::string(message).append(": ").append(error);
    const std::string_view certificateCause = phraseIn(whole, certificateCauses);
    LogWarning warning{
        .level = level,
        .message = maskedMessage(message),
        .cause = bytesOf(certificateCause.empty() ? phraseIn(whole, otherCauses) : certificateCause)};
    // Search only before the first quote, so that a quoted key or value cannot pass for etcd's own words.
    const auto says = [own = before(whole, "\"")](std::string_view phrases) {
        return !phraseIn(own, phrases).empty();
    };
    std::string_view detail = error.empty() ? message : error;
    const bool isFatalFlag = level == LogLevel::Critical && detail.starts_with("--");
    const bool isRefusal = message.starts_with("failed to apply request");
    if (isRefusal && detail.ends_with("etcdserver: no space")) {
        warning.problem = "no-space";
    } else if (isRefusal && detail.ends_with("etcdserver: corrupt cluster")) {
        warning.problem = "corrupt";
    } else if (says("the member has been permanently removed from the cluster")) {
        warning.problem = "member-removed";
    } else if (says("cluster ID mismatch")) {
        warning.problem = "cluster-mismatch";
    } else if (says("prober found high clock drift|the clock difference against peer")) {
        warning.problem = "clock-drift";
    } else if (says("Was the raft log corrupted, truncated, or lost|has already been bootstrapped")) {
        warning.problem = "data-lost";
    } else if (says("db file is flocked by another process|another etcd process is using")) {
        warning.problem = "data-locked";
    } else if (says("walpb: crc mismatch|wal: crc mismatch")) {
        warning.problem = "wal-damaged";
    } else if (!certificateCause.empty() && says("peer|prober|cluster response")) {
        warning.problem = "peer-certificate";
    } else if (says("prober detected unhealthy status|health check for peer|failed to reach the peer")) {
        warning.problem = "peer-unreachable";
    } else if (detail.starts_with("failed to read ") && says(" on stream MsgApp") && says("i/o timeout")) {
        warning.problem = "entries-time-out";
    } else if (message.starts_with("timed out waiting for read index response")) {
        warning.problem = "reads-fail";
    } else if (says("failed to send out heartbeat on time")) {
        warning.problem = "late-heartbeats";
    } else if (says("found data inconsistency|hashes must match|, expected hash |compaction hash mismatch|"
                    "failed compaction hash check")) {
        warning.problem = "hashes-differ";
    } else if (take(detail, "error verifying flags, ") || isFlagError(message) ||
               says("failed to verify flags|couldn't find local name") || isFatalFlag) {
        warning.problem = "bad-flags";
        warning.cause = causeOfFlagError(detail);
    } else if (says("conflicting environment variable")) {
        warning.problem = "bad-flags";
        warning.cause = causeOfFlagError(whole);
    }
    return warning;
}

} // namespace

void readWarning(LogLevel level, std::string_view message, std::string_view error, Buffers &buffers,
                 LogLine &line)
{
    constexpr size_t maxText = 2'000;
    constexpr size_t maxCached = 1'000;
    message = message.substr(0, maxText);
    error = error.substr(0, maxText);
    // Cache the result, because a member in trouble repeats a few lines millions of times.
    buffers.warning.assign(1, char(level)).append(message).append(1, '\0').append(error);
    if (buffers.warnings.size() > maxCached)
        buffers.warnings.clear();
    std::shared_ptr<const LogWarning> &cached = buffers.warnings[buffers.warning];
    if (!cached)
        cached = std::make_shared<const LogWarning>(warningOf(level, message, error));
    line.warning = cached;
    std::string_view detail = error.empty() ? message : error;
    if (take(message, "the clock difference against peer "))
        readPeerProblem(message, before(after(message, "["), " "), line);
    else if (take(message, "health check for peer "))
        readPeerProblem(message, {}, line);
    else if (take(message, "failed to reach the peerURL("))
        readPeerProblem(after(message, ") of member "), {}, line);
    else if (take(detail, "failed to read ") || take(detail, "failed to dial "))
        readPeerProblem(detail, {}, line);
    else if (take(message, "request sent was ignored (cluster ID mismatch: "))
        readPeerProblem(after(message, "["), {}, line);
    else if (take(message, "rejected connection from \""))
        line.client = wordsOf(addressWithoutPort(before(message, "\"")));
}

void setProblem(const char *problem, LogLine &line)
{
    line.warning = std::make_shared<const LogWarning>(LogWarning{.problem = problem});
}

void readPeerProblem(std::string_view peerId, std::string_view drift, LogLine &line)
{
    const LogWarning &warning = *line.warning;
    // A TLS alert is the peer's verdict on the writer's own certificate.
    const bool isAlert = isOneOf(std::string_view(warning.cause.constData(), warning.cause.size()),
                                 {"bad certificate", "unknown certificate authority", "expired certificate"});
    const bool isOfPeer = warning.problem == (drift.empty() ? "peer-unreachable" : "clock-drift") ||
                          warning.problem == "entries-time-out" || warning.problem == "cluster-mismatch" ||
                          (warning.problem == "peer-certificate" && !isAlert);
    if (peerId.empty() || !isOfPeer)
        return;
    line.peerId = idOf(peerId);
    if (!drift.empty())
        line.seconds = readGoDuration(QString::fromUtf8(bytesOf(drift)), std::chrono::seconds(1)).value_or(0);
}

bool isFlagError(std::string_view text)
{
    if (take(text, "invalid value ") || take(text, "invalid boolean value "))
        return takeQuoted(text) && (text.starts_with(" for flag -") || text.starts_with(" for -"));
    return text.starts_with("flag provided but not defined: -") ||
           text.starts_with("flag needs an argument: -") || text.starts_with("bad flag syntax: -");
}

} // namespace etcdscope::logscan
