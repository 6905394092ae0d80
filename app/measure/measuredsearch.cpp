// SPDX-License-Identifier: Apache-2.0
#include "app/measure/measuredsearch.h"

#include "app/measure/keyspart.h"
#include "core/models/searchresults.h"
#include "ui/keys/browser/results/resulttable.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/widgets/fields/filterfield.h"

namespace etcdscope {

std::vector<MeasuredAct> searchActs(const SessionView &view, const QString &text)
{
    FilterField *const field = keysPart<FilterField>(view, QStringLiteral("keyFilter"));
    ResultTable *const list = keysPart<ResultTable>(view, QStringLiteral("searchResults"));
    const SearchResults *const results = keysPart<SearchResults>(view);
    KeyTreeView *const tree = keysPart<KeyTreeView>(view);
    if (!field || !list || !results || !tree)
        return {};

    std::vector<MeasuredAct> acts;
    for (const QChar character : text)
        acts.push_back({.name = QString(character),
                        .work =
                            [=] {
                                field->setFocus(Qt::ShortcutFocusReason);
                                typeText(*field, character);
                            },
                        .shownIn = list->viewport(),
                        .isDone = [=] { return results->hasMatches(); }});
    acts.push_back({.name = QStringLiteral("cleared"),
                    .work = [=] { pressKey(*field, Qt::Key_Escape); },
                    .shownIn = tree->viewport()});
    return acts;
}

} // namespace etcdscope
