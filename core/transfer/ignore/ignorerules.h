// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/preferences/formatrules.h"
#include "core/transfer/ignore/wordpairs.h"
#include "core/values/fields.h"

#include <QString>
#include <QStringList>

namespace etcdscope {

/// What is meant to differ between the sides of a comparison.
struct IgnoreRules
{
    FormatRules keys = {}; ///< only their patterns count
    QList<FieldPath> fields = {};
    WordPairs words = {};
    bool secrets = false;
    QString mistake = {}; ///< an entry that is not understood; the rules must not be used then

    /// Each text is a list with commas: of patterns as in FormatRule, of paths as in a query, and of `a=b`.
    [[nodiscard]] static IgnoreRules read(const QString &keys, const QString &fields, const QString &words,
                                          bool secrets);
    [[nodiscard]] static QStringList entriesOf(const QString &list);
    [[nodiscard]] bool concernValues() const { return secrets || !fields.isEmpty() || !words.isEmpty(); }
};

} // namespace etcdscope
