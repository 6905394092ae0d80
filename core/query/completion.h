// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/fieldcatalog.h"
#include "core/query/querytext.h"
#include "core/query/querytree.h"

#include <QList>
#include <QString>

namespace etcdscope {

struct QueryCompletion
{
    enum class Kind { Field, Fact, Value };

    Kind kind = Kind::Field;
    QString text = {};       ///< with the quotes that it needs
    QuerySpan replaces = {}; ///< in the typed text
    FieldCatalog::Field field = {};
};

/// Returns up to 50 ways to go on at `cursor`, the most likely first. None for what is surely plain text.
[[nodiscard]] QList<QueryCompletion> completionsAt(const QueryText &text, qsizetype cursor,
                                                   const FieldCatalog &catalog);

} // namespace etcdscope
