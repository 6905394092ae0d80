// SPDX-License-Identifier: Apache-2.0
#include "ui/text/query/keptqueries.h"

#include "core/keys/query/language/querytext.h"
#include "core/values/preferences/preferences.h"

#include <QList>
#include <QString>

#include <algorithm>

namespace etcdscope {

QList<KeptQuery> keptQueries(const Preferences &preferences)
{
    QList<KeptQuery> kept;
    for (const QString &name : preferences.queryNames()) {
        if (const QueryText text = QueryText::fromJson(preferences.query(name)); !text.isEmpty())
            kept.append({name, text});
    }
    std::ranges::sort(kept, [](const KeptQuery &one, const KeptQuery &other) {
        return one.name.localeAwareCompare(other.name) < 0;
    });
    return kept;
}

} // namespace etcdscope
