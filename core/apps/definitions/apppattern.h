// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayList>

#include <optional>

namespace etcdscope {

/// Whether `name` matches `glob`. The glob may have one `*`, which matches any non-empty text.
[[nodiscard]] bool matchesGlob(QByteArrayView name, QByteArrayView glob, bool ignoresCase = false);

/// A path pattern relative to an app's folder, such as `http/routers/*/`. Each segment is a glob, and a final
/// `**` matches the rest of a key. A pattern that ends with a slash matches folders.
struct AppPattern
{
    struct Match
    {
        qsizetype size = 0; ///< how many bytes of the key matched: all, or up to the folder's slash
        /// The segments that matched a `*`, joined by slashes. Without a `*`, the last segment.
        QByteArray id = {};
    };

    QByteArrayList segments = {};
    bool isFolder = false;

    /// std::nullopt if a segment is empty, or has several asterisks and is not a final `**`.
    [[nodiscard]] static std::optional<AppPattern> parse(const QByteArray &text);
    /// `key` is relative to the app's folder.
    [[nodiscard]] std::optional<Match> match(QByteArrayView key, bool ignoresCase) const;
    /// Whether matches of this pattern can lie inside `folder`, which is relative to the app's folder.
    [[nodiscard]] bool canMatchInsideFolder(QByteArrayView folder) const;
    /// The folders before the first `*`: "http/routers/" for `http/routers/*/`.
    [[nodiscard]] QByteArray literalPrefix() const;
};

} // namespace etcdscope
