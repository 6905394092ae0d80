// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/query/filterfacts.h"

#include "core/keys/query/filtermatcher.h"
#include "core/keys/query/query.h"
#include "ui/keys/query/queryline.h"

#include <QString>
#include <QStringList>

namespace etcdscope {

QueryLine::Facts FilterFacts::of(const FilterOutcome &outcome, const QString &scope, bool isComplete)
{
    if (outcome.query.kind() == Query::Kind::Empty)
        return {};
    const bool isMistaken = outcome.query.kind() == Query::Kind::Mistaken;
    QueryLine::Facts facts{.query = outcome.shownQuery(), .isComplete = isComplete};
    QStringList sentences;
    if (outcome.showsText()) {
        facts.tally = outcome.byText;
        sentences += isMistaken ? tr("This is not a complete condition, so it was searched as text.")
                                : tr("No value has such a field, so it was searched as text.");
    } else if (isMistaken) {
        return facts;
    } else {
        facts.tally = outcome.byQuery;
        if (outcome.byText.matches > 0)
            facts.asText = tr("%Ln match(es) as text", nullptr, int(outcome.byText.matches));
    }
    if (!scope.isEmpty())
        sentences += scope;
    facts.scope = sentences.join(u' ');
    return facts;
}

} // namespace etcdscope
