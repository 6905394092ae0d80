// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

namespace etcdscope::logscan {

/// Iterates over the fields of one JSON object without copying. It validates only enough to find the fields.
class JsonMembers final
{
public:
    explicit JsonMembers(std::string_view object);

    /// Goes to the next member. False at the end, and where the text is no JSON.
    [[nodiscard]] bool next();
    [[nodiscard]] std::string_view name() const { return m_name; }
    /// A string is returned without its quotes, but still escaped. Any other value is returned as written.
    [[nodiscard]] std::string_view value() const { return m_value; }
    [[nodiscard]] bool isString() const { return m_isString; }

private:
    std::string_view m_rest;
    std::string_view m_name;
    std::string_view m_value;
    bool m_isString = false;
};

/// The JSON object at the start of `text`; empty if it has no end.
[[nodiscard]] std::string_view objectAt(std::string_view text);
/// Whether `text` begins like a JSON record of etcd's logger, zap, but is cut off.
[[nodiscard]] bool isCutRecord(std::string_view text);

/// Resolves the escapes of JSON, of Go's %q and of protobuf's text format, which do not contradict each
/// other. The result is `text` itself or lies in `buffer`, which must not hold `text`.
[[nodiscard]] std::string_view unescaped(std::string_view text, std::string &buffer);

} // namespace etcdscope::logscan
