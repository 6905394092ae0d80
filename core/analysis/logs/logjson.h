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

    /// Moves to the next field. Returns false at the end of the object, and at invalid JSON.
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

/// Decodes the backslash escapes of JSON, Go's %q and protobuf's text format, which are compatible. The
/// result is `text` itself or points into `buffer`, so `text` must not point into `buffer`.
[[nodiscard]] std::string_view unescaped(std::string_view text, std::string &buffer);

} // namespace etcdscope::logscan
