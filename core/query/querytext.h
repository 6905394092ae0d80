// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/keymatcher.h"

#include <QJsonObject>
#include <QLocale>

namespace etcdscope {

/// What the user has typed to find keys, with the options of the field. Pages hand it to each other.
struct QueryText
{
    KeyPattern pattern = {};        ///< only a Substring can be a condition
    bool inValues = false;          ///< plain text is also searched in values; conditions ignore it
    bool isLiteral = false;         ///< plain text, even if it reads as a condition
    QLocale numbers = QLocale::c(); ///< the language of its numbers; C = English

    [[nodiscard]] bool isEmpty() const { return pattern.text.isEmpty(); }
    /// Has the numbers in English, see Query::inEnglish(). docs/file-formats.md has the members.
    [[nodiscard]] QJsonObject toJson() const;
    [[nodiscard]] static QueryText fromJson(const QJsonObject &object);

    friend bool operator==(const QueryText &, const QueryText &) = default;
};

} // namespace etcdscope
