// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>

#include <limits>

namespace etcdscope {

/// How many leading path segments of a key name a report may show.
struct KeyLevel
{
    static constexpr int all = std::numeric_limits<int>::max();

    int levels = 2;
    char separator = '/';

    /// Keeps the first `levels` segments: 2 turns "/a/b/c" into "/a/b/". Returns nothing if `levels` is 0.
    [[nodiscard]] QByteArray cut(const QByteArray &key) const;
    [[nodiscard]] bool showsWholeKey(const QByteArray &key) const;
    /// cut(), with "…" in place of the rest: "/a/b/…".
    [[nodiscard]] QByteArray elided(const QByteArray &key) const;
    /// Applies elided() to a log message that may contain a key, from the first word with a separator to the
    /// end. If `levels` is 0, the whole message becomes "…", because any word could be a key.
    [[nodiscard]] QString elidedMessage(const QString &message) const;
};

/// Replaces the user and the password of each URL with "…". Call it before shortening a text, because
/// shortening may cut off the "@" by which a login is recognized.
[[nodiscard]] QString withoutLogins(QString text);

/// Applies withoutLogins(), and escapes control and invisible characters, such as bidi overrides, as `\xNN`.
[[nodiscard]] QString publishedText(const QString &text);

} // namespace etcdscope
