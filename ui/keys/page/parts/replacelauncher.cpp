// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/parts/replacelauncher.h"

#include "core/connections/session/link.h"
#include "core/edit/writes/keyspace.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/keys/browser/results/resultscope.h"
#include "ui/keys/bulk/replace/replacepage.h"
#include "ui/keys/editor/keypage.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/widgets/lists/listandpage.h"
#include "ui/workspace/workspace.h"

#include <utility>

namespace etcdscope {

ReplaceLauncher::ReplaceLauncher(Link &link, KeyNavigator &navigator, QObject *parent)
    : QObject(parent)
    , m_link(link)
    , m_navigator(navigator)
{
}

void ReplaceLauncher::replaceInValue()
{
    if (m_page && m_page->isVisible())
        return m_page->focusSearch();
    KeyPanel &panel = m_navigator.turnToPanel();
    panel.showKey();
    panel.page().editor().findAndReplace();
}

void ReplaceLauncher::replaceInKeys(const SelectedKeys &selected, const ResultScope &results)
{
    if (!m_page)
        createPage();
    const QByteArray opened = std::exchange(m_opened, {});
    const bool returns = !opened.isEmpty() && results == ResultScope() && selected.only.bytes == opened;
    if (!m_page->isVisible() && !returns && !setScope(selected, results))
        return;
    m_navigator.turnToPanel().showPage(m_page, Location::Tool::Replace);
    ListAndPage::setFullWidth(*m_page);
    m_page->focusSearch();
}

void ReplaceLauncher::createPage()
{
    m_page = new ReplacePage(m_link, &m_navigator.panel());
    m_page->hide();
    connect(m_page, &ReplacePage::cancelled, &m_navigator.panel(), &KeyPanel::leavePage);
    connect(m_page, &ReplacePage::replacementsStaged, this, [this] {
        m_navigator.panel().leavePage();
        Workspace::lead(m_page, ToStage{.api = m_link.keys().store().api()});
    });
    connect(m_page, &ReplacePage::openRequested, this, [this](const QByteArray &key) {
        m_opened = key;
        m_navigator.goToKey(key);
        m_navigator.panel().focusValue();
    });
}

/// Limits Replace in Keys to the search results, the selected rows or the selected folder. A single key sets
/// no limit. Returns false, with a status message, if the search results cannot be used.
bool ReplaceLauncher::setScope(const SelectedKeys &rows, const ResultScope &results)
{
    if (!results.refusal.isEmpty()) {
        emit m_navigator.statusMessageRequested(results.refusal);
        return false;
    }
    if (!results.prefix.isEmpty() &&
        !results.isAllSelected) { // the results of a server search, which has no query
        m_page->setScope(results.prefix, {});
        return true;
    }
    const SelectedKeys selected =
        results.query.isEmpty() && !results.isAllSelected ? rows : searchedKeys(results, m_link.keys());
    if (results.query.isEmpty() && selected.rows <= 1) {
        m_page->setScope(selected.only.isKey() ? QByteArray() : selected.only.bytes, {});
        return true;
    }
    m_page->setScope({}, ReplaceScope{selected.ranges(), results.query, selected.filter});
    return true;
}

} // namespace etcdscope
