// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayList>

#include <optional>

namespace etcdscope {

/// Whether `name` is `glob`, in which one `*` may stand for any text that is not empty.
[[nodiscard]] bool matchesGlob(QByteArrayView name, QByteArrayView glob, bool ignoresCase = false);

/// A path below an app's folder, such as `http/routers/*/`. A segment is a glob, and a last `**` stands for
/// the rest of a key. With a slash at the end, the pattern names folders.
struct AppPattern
{
    struct Match
    {
        qsizetype size = 0; ///< of the key, or of its folder with the slash
        QByteArray id =
            {}; ///< the segments that have matched a `*`, joined by slashes; else the last segment
    };

    QByteArrayList segments = {};
    bool isFolder = false;

    /// std::nullopt if a segment is empty or has several asterisks.
    [[nodiscard]] static std::optional<AppPattern> parse(const QByteArray &text);
    /// `key` is relative to the app's folder.
    [[nodiscard]] std::optional<Match> match(QByteArrayView key, bool ignoresCase) const;
    /// Whether the relative `folder` lies above keys or folders of this pattern.
    [[nodiscard]] bool isBelow(QByteArrayView folder) const;
    /// The segments before the first asterisk, each with its slash.
    [[nodiscard]] QByteArray head() const;
};

} // namespace etcdscope
