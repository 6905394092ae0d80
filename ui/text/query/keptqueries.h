// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/querytext.h"

#include <QList>
#include <QString>

namespace etcdscope {

class Preferences;

struct KeptQuery
{
    QString name = {};
    QueryText text = {}; ///< with its numbers in English
};

/// The queries that the user has kept for a connection, in the order of their names.
[[nodiscard]] QList<KeptQuery> keptQueries(const Preferences &preferences);

} // namespace etcdscope
