// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/replaceactions.h"

#include "core/edit/keyspace.h"
#include "ui/keybulk/replace/replacepage.h"
#include "ui/keyeditor/keyactions.h"
#include "ui/keyeditor/keypage.h"
#include "ui/keylist/keybrowser.h"
#include "ui/keylist/results/resultbar.h"
#include "ui/keylist/search/searchbar.h"
#include "ui/keys/keyspaceview.h"
#include "ui/keys/parts/keypanel.h"
#include "ui/text/storetext.h"
#include "ui/values/valueeditor.h"
#include "ui/widgets/listandpage.h"
#include "ui/workspace/actionregistry.h"

#include <QMenu>

#include <utility>

namespace etcdscope {

ReplaceActions::ReplaceActions(KeySpaceView &view, ActionRegistry &registry)
    : QObject(&view)
    , m_view(view)
{
    const QAction *const find = view.keyActions().find;
    QAction *const inValue = registry.add(&view, {.id = "keys.replace",
                                                  .text = tr("Replace in Value"),
                                                  .group = ActionRegistry::groupOf(find),
                                                  .shortcuts = {QKeySequence(Qt::CTRL | Qt::Key_R)},
                                                  .section = MenuSection::Find});
    QAction *const inKeys =
        registry.add(&view, {.id = "keys.replaceInKeys",
                             .text = tr("Replace in Keys…"),
                             .group = ActionRegistry::groupOf(find),
                             .effect = ActionRegistry::Effect::Reads,
                             .shortcuts = {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_F)},
                             .section = MenuSection::Find});
    if (!view.keys().store().features().changes) {
        ActionRegistry::setUnavailable(inValue, unchangeableText());
        ActionRegistry::setUnavailable(inKeys, unchangeableText());
        return;
    }
    const auto followFind = [inValue, find] {
        ActionRegistry::setUnavailable(inValue, ActionRegistry::reasonOf(find));
    };
    followFind();
    connect(find, &QAction::changed, inValue, followFind);
    connect(inValue, &QAction::triggered, this, &ReplaceActions::replaceInValue);
    connect(inKeys, &QAction::triggered, this, &ReplaceActions::replaceInKeys);
    view.browser().resultBar().addAction(inKeys);
    connect(&view, &KeySpaceView::menuMade, this, [this, inKeys](QMenu *menu) {
        if (m_view.currentTarget().isDirectory() || m_view.selection().rows > 1)
            menu->insertAction(m_view.keyActions().remove, inKeys);
    });
}

void ReplaceActions::replaceInValue()
{
    if (m_page && m_page->isVisible())
        return m_page->focusSearch();
    m_view.parts().turnToPage();
    m_view.panel().showKey();
    m_view.keyActions().find->trigger(); // also unmasks a Secret
    m_view.panel().page().editor().findAndReplace();
}

void ReplaceActions::replaceInKeys()
{
    if (!m_page)
        createPage();
    const QByteArray opened = std::exchange(m_opened, {});
    const bool returns =
        !opened.isEmpty() && !m_view.browser().search().isActive() && m_view.selection().only.bytes == opened;
    if (!m_page->isVisible() && !returns && !takeScope())
        return;
    m_view.parts().turnToPage();
    m_view.panel().showPage(m_page);
    ListAndPage::setFullWidth(*m_page);
    m_page->focusSearch();
}

void ReplaceActions::createPage()
{
    m_page = new ReplacePage(m_view.link(), &m_view.panel());
    m_page->hide();
    connect(m_page, &ReplacePage::cancelled, &m_view.panel(), &KeyPanel::leavePage);
    connect(m_page, &ReplacePage::staged, this, [this] {
        m_view.panel().leavePage();
        Workspace::lead(&m_view, {"changes", {}, m_view.keys().store().api()});
    });
    connect(m_page, &ReplacePage::openRequested, this, [this](const QByteArray &key) {
        m_opened = key;
        m_view.goToKey(key);
        m_view.panel().focusValue();
    });
}

/// Gives the page the search results, the selected rows, or the current folder. Returns false, and says why,
/// if the results cannot be used.
bool ReplaceActions::takeScope()
{
    const ResultScope results =
        m_view.browser().search().isActive() ? m_view.browser().resultBar().scope() : ResultScope();
    if (!results.refusal.isEmpty()) {
        emit m_view.messageRequested(results.refusal);
        return false;
    }
    const SelectedKeys selected =
        results.query.isEmpty() ? m_view.selection() : searchedKeys(results, m_view.keys());
    if (results.query.isEmpty() && selected.rows <= 1) {
        const KeyTarget target = m_view.currentTarget();
        m_page->setScope(
            target.isKey() ? parentOf(target.bytes, m_view.keys().index().separator()) : target.bytes, {});
        return true;
    }
    std::vector<KeyRange> ranges;
    ranges.reserve(selected.parts.size());
    for (const BulkPart &part : selected.parts)
        ranges.push_back(part.range);
    m_page->setScope(results.prefix, ReplaceScope{KeyRanges(std::move(ranges)), results.query});
    return true;
}

} // namespace etcdscope
