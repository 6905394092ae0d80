// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QMetaEnum>

#include <concepts>
#include <initializer_list>
#include <optional>
#include <type_traits>

namespace etcdscope {

/// Each is a Qt logging category, such as "etcdscope.feed", whose debug messages are off by default.
enum class LogCategory { Session, Feed, Writes, Monitor, Tunnel, Storage };

/// A part of a line in the diagnostic log. Only a literal, a number, an enumerator or the kind of an error
/// converts to it, so a key, a value, a secret or a server's message cannot get into the log.
class LogWord final
{
public:
    consteval LogWord(const char *literal)
        : m_text(literal)
    {
    }
    template<std::integral Number>
    LogWord(Number number)
        : m_number(qint64(number))
    {
    }
    /// Logs the name of the enumerator. The enum needs Q_ENUM.
    template<class Enum>
    requires std::is_enum_v<Enum> LogWord(Enum value)
        : m_text(QMetaEnum::fromType<Enum>().valueToKey(int(value)))
    {
    }
    /// Logs only the error's kind, and its gRPC, v2 or HTTP code.
    LogWord(const std::optional<Error> &error);

    [[nodiscard]] QByteArray text() const;

private:
    const char *m_text = nullptr;
    std::optional<qint64> m_number;
};

/// Logs a change of state. Thread-safe. A hash of `subject` distinguishes objects of the same class.
///
///     logState(LogCategory::Feed, this, {state, "at", position().value});
void logState(LogCategory category, const void *subject, std::initializer_list<LogWord> words);

/// The last 1,000 lines that logState() wrote, oldest first, including those of disabled categories.
[[nodiscard]] QByteArrayList diagnosticLog();

} // namespace etcdscope
