// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>

#include <limits>

namespace etcdscope {

/// How much of the name of a key a report may have.
struct KeyLevel
{
    static constexpr int all = std::numeric_limits<int>::max();

    int levels = 2;
    char separator = '/';

    /// The first parts of a name, with the separator after them: "/a/b/" of "/a/b/c" for 2. Empty for 0.
    [[nodiscard]] QByteArray cut(const QByteArray &key) const;
    [[nodiscard]] bool allows(const QByteArray &key) const;
    /// cut(), with "…" in place of the rest: "/a/b/…".
    [[nodiscard]] QByteArray elided(const QByteArray &key) const;
    /// For a message that may have a key anywhere. It counts as one name from the first word with a separator
    /// on. Only "…" is left for 0, because any word may be a key.
    [[nodiscard]] QString elidedMessage(const QString &message) const;
};

/// Replaces the user and the password of each URL with "…". Call it before a text is shortened, which may
/// take away the "@" that tells of them.
[[nodiscard]] QString withoutLogins(QString text);

/// withoutLogins(), and with `\xNN` for control characters and for those that turn the direction of text.
[[nodiscard]] QString publishedText(const QString &text);

} // namespace etcdscope
