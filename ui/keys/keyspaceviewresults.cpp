// SPDX-License-Identifier: Apache-2.0
// KeySpaceView: what is done with the results of a search.
#include "ui/keyeditor/keyactions.h"
#include "ui/keyeditor/keypage.h"
#include "ui/keylist/keybrowser.h"
#include "ui/keylist/results/resultbar.h"
#include "ui/keylist/search/searchbar.h"
#include "ui/keys/keyspaceview.h"
#include "ui/keys/parts/keypanel.h"
#include "ui/widgets/listandpage.h"
#include "ui/workspace/workspace.h"

#include <QAction>
#include <QHash>

namespace etcdscope {

void KeySpaceView::connectResults()
{
    connect(m_browser, &KeyBrowser::wideChanged, m_parts, &ListAndPage::setListAlone);
    connect(m_browser, &KeyBrowser::resultsRequested, this, &KeySpaceView::actOnResults);
    connect(m_browser, &KeyBrowser::noted, this, &KeySpaceView::messageRequested);
    connect(&m_browser->resultBar(), &ResultBar::refusalsChanged, this, &KeySpaceView::updateResultActions);
    connect(m_actions, &KeyActions::targetChanged, this, &KeySpaceView::updateResultActions);
    connect(m_parts, &ListAndPage::coversListChanged, this,
            [this] { m_actions->setTarget(currentTarget()); });
}

void KeySpaceView::showQuery(const QueryText &query)
{
    m_parts->turnToList();
    m_browser->search().setQuery(query, true);
    m_browser->search().focusEnd();
}

/// The actions that mean the same as the bar below the results. A result that is open in their place takes
/// all of them. A key or folder beside the matches of a text keeps Watch and Delete, which its page offers
/// too.
QList<std::pair<QAction *, ResultAction>> KeySpaceView::actionsOnResults() const
{
    if (!m_browser->search().isActive() || m_parts->coversList())
        return {};
    QList<std::pair<QAction *, ResultAction>> actions{{m_actions->exportKeys, ResultAction::Export},
                                                      {m_actions->copyTo, ResultAction::CopyTo},
                                                      {m_actions->differences, ResultAction::Compare}};
    if (m_browser->isWide() || m_shown.kind == KeyTarget::Kind::None) {
        actions.emplaceBack(m_actions->watch, ResultAction::Watch);
        actions.emplaceBack(m_actions->remove, ResultAction::Delete);
    }
    return actions;
}

void KeySpaceView::updateResultActions()
{
    QHash<QAction *, QString> refusals;
    const auto actions = actionsOnResults();
    for (const auto &[action, meaning] : actions)
        refusals.insert(action, m_browser->resultBar().refusalOf(meaning));
    m_actions->setResultRefusals(refusals);
}

/// Carries out an action that means the results now. False for any other.
bool KeySpaceView::takesResults(const QAction *action)
{
    const auto actions = actionsOnResults();
    for (const auto &[candidate, meaning] : actions) {
        if (candidate == action) {
            actOnResults(meaning);
            return true;
        }
    }
    return false;
}

void KeySpaceView::actOnResults(ResultAction action)
{
    const ResultScope scope = m_browser->resultBar().scope();
    if (const QString refusal = m_browser->resultBar().refusalOf(action); !refusal.isEmpty())
        return emit messageRequested(refusal);
    if (action != ResultAction::Delete)
        return Workspace::lead(this, resultDestination(action, scope, m_keys));
    m_panel->page().flush();
    m_parts->turnToPage();
    m_panel->showDelete(searchedKeys(scope, m_keys), scope.query);
}

} // namespace etcdscope
