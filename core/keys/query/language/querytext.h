// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/search/keymatcher.h"

#include <QJsonObject>
#include <QLocale>

namespace etcdscope {

/// What the user has typed to find keys, with the search options. Pages pass it to each other.
struct QueryText
{
    KeyPattern pattern = {};        ///< the text; only the kind Substring can be parsed as a condition
    bool inValues = false;          ///< plain text is also searched in values; no effect on conditions
    bool isLiteral = false;         ///< plain text, even if it reads as a condition
    QLocale numbers = QLocale::c(); ///< the locale in which numbers in the text are read; C = English

    [[nodiscard]] bool isEmpty() const { return pattern.text.isEmpty(); }
    /// Writes numbers in English form, see Query::inEnglish(). docs/file-formats.md describes the JSON.
    [[nodiscard]] QJsonObject toJson() const;
    [[nodiscard]] static QueryText fromJson(const QJsonObject &object);

    friend bool operator==(const QueryText &, const QueryText &) = default;
};

} // namespace etcdscope
