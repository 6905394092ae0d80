// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/fields/fieldcatalog.h"
#include "core/keys/query/language/querytext.h"
#include "core/keys/query/language/querytree.h"

#include <QList>
#include <QString>

namespace etcdscope {

struct QueryCompletion
{
    enum class Kind { Field, Fact, Value };

    Kind kind = Kind::Field;
    QString text = {};       ///< in quotes, if the query syntax needs them
    QuerySpan replaces = {}; ///< the part of the query that `text` replaces
    FieldCatalog::Field field = {};
};

/// Returns up to 50 completions at `cursor`, the most likely first. Empty if the text cannot be a condition.
[[nodiscard]] QList<QueryCompletion> completionsAt(const QueryText &text, qsizetype cursor,
                                                   const FieldCatalog &catalog);

} // namespace etcdscope
