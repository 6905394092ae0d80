// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/logs/logline.h"

#include <memory>
#include <string>
#include <string_view>
#include <unordered_map>

/// Parsers for the parts of log messages that are the same in the JSON and the text format.
namespace etcdscope::logscan {

/// Memory that is reused from line to line.
struct Buffers
{
    std::string request;
    std::string key;
    std::string warning; ///< scratch space for building a lookup key for `warnings`
    std::unordered_map<std::string, std::shared_ptr<const LogWarning>> warnings;
};

struct RequestStats
{
    std::string_view timeSpent = {};
    std::string_view remote = {};
    std::string_view method = {}; ///< such as "/etcdserverpb.KV/Range"
    std::string_view requestSize = {};
    std::string_view responseSize = {};
    std::string_view request = {}; ///< protobuf text
};

struct ApplyWarning
{
    std::string_view took = {};
    bool isReadOnly = false;
    std::string_view request = {}; ///< protobuf text
    std::string_view response = {};
};

/// These three functions set `line.kind` to NotUnderstood if the duration cannot be parsed.
void readRequestStats(const RequestStats &stats, std::string &keyBuffer, LogLine &line);
void readApplyWarning(const ApplyWarning &warning, std::string &keyBuffer, LogLine &line);
void readSlowSync(std::string_view took, LogLine &line);

/// Makes `line` an alarm line of this `kind`. `alarm` is text that starts with a name such as "NOSPACE".
void readAlarm(LogLine::Kind kind, std::string_view alarm, quint64 member, LogLine &line);
/// Makes `line` a Compacted line. Leaves it unchanged if `revision` cannot be parsed.
void readCompaction(std::string_view revision, LogLine &line);

/// Reads what raft says about elections and leaders. False, with `line` unchanged, for other messages.
[[nodiscard]] bool readRaftMessage(std::string_view message, LogLine &line);
/// Whether `rest` may begin with user data, such as a key, a value or a secret. `head` is the text before
/// `rest`. Neither may be empty.
[[nodiscard]] bool beginsUserData(std::string_view head, std::string_view rest);
/// Makes `line` a Panic whose `words` are `message`, cut where it may begin to quote user data.
void readPanic(std::string_view message, LogLine &line);
[[nodiscard]] std::string_view addressWithoutPort(std::string_view remote);
/// Extracts the member's name, here "m1", from etcd's text "{Name:m1 ClientURLs:[…]}".
[[nodiscard]] QByteArray nameInAttributes(std::string_view attributes);
/// At most 200 bytes of `text`, not cut inside a character.
[[nodiscard]] QByteArray wordsOf(std::string_view text);

} // namespace etcdscope::logscan
