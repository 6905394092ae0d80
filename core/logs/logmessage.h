// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/logs/logline.h"

#include <memory>
#include <string>
#include <string_view>
#include <unordered_map>

/// The parts of messages that are the same in JSON and in text.
namespace etcdscope::logscan {

/// Memory that is reused from line to line.
struct Buffers
{
    std::string request;
    std::string key;
    std::string warning; ///< a key of `warnings`
    std::unordered_map<std::string, std::shared_ptr<const LogWarning>> warnings;
};

struct RequestStats
{
    std::string_view timeSpent = {};
    std::string_view remote = {};
    std::string_view method = {}; ///< "/etcdserverpb.KV/Range"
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

/// These three make `line` NotUnderstood where the duration cannot be read.
void readRequestStats(const RequestStats &stats, std::string &keyBuffer, LogLine &line);
void readApplyWarning(const ApplyWarning &warning, std::string &keyBuffer, LogLine &line);
void readSlowSync(std::string_view took, LogLine &line);

/// `alarm` begins with the name of the alarm.
void readAlarm(LogLine::Kind kind, std::string_view alarm, quint64 member, LogLine &line);
/// Leaves `line` as it is where the revision cannot be read.
void readCompaction(std::string_view revision, LogLine &line);

/// Reads what raft says about elections and leaders. False, with `line` unchanged, for other messages.
[[nodiscard]] bool readRaftMessage(std::string_view message, LogLine &line);
/// Whether `rest` may begin with the data of a user. `head` is what precedes it, and neither is empty.
[[nodiscard]] bool beginsUserData(std::string_view head, std::string_view rest);
/// Keeps `message` up to where it may begin to quote a request, a key or a secret.
void readPanic(std::string_view message, LogLine &line);
/// The name in "{Name:m1 ClientURLs:[…]}".
[[nodiscard]] QByteArray nameInAttributes(std::string_view attributes);
/// At most 200 bytes of `text`, not cut inside a character.
[[nodiscard]] QByteArray wordsOf(std::string_view text);

} // namespace etcdscope::logscan
