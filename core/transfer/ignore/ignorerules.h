// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/ignore/wordpairs.h"
#include "core/values/content/fields.h"
#include "core/values/preferences/formatrules.h"

#include <QString>
#include <QStringList>

namespace etcdscope {

/// The differences between the two sides of a comparison that the user wants to ignore.
struct IgnoreRules
{
    FormatRules keys = {}; ///< patterns of the keys to ignore; the formats of these rules are unused
    QList<FieldPath> fields = {};
    WordPairs words = {};
    bool secrets = false;
    QString mistake = {}; ///< an entry that cannot be parsed; if set, the rules must not be used

    /// Parses three comma-separated lists: key patterns as in FormatRule, field paths as in a query, and word
    /// pairs such as `stg=prod`.
    [[nodiscard]] static IgnoreRules read(const QString &keys, const QString &fields, const QString &words,
                                          bool secrets);
    [[nodiscard]] static QStringList entriesOf(const QString &list);
    [[nodiscard]] bool concernValues() const { return secrets || !fields.isEmpty() || !words.isEmpty(); }
};

} // namespace etcdscope
