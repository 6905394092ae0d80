// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querytext.h"

#include <QList>
#include <QString>

namespace etcdscope {

class Preferences;

struct KeptQuery
{
    QString name = {};
    QueryText text = {}; ///< numbers are in English notation, whatever the UI language
};

/// The saved queries of a connection, sorted by name.
[[nodiscard]] QList<KeptQuery> keptQueries(const Preferences &preferences);

} // namespace etcdscope
