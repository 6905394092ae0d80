// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/conflictresolver.h"

#include "core/edit/keyspace.h"
#include "core/edit/openkey.h"
#include "core/preferences/preferences.h"
#include "ui/keyeditor/keyactions.h"
#include "ui/keyeditor/keypage.h"
#include "ui/keys/keyspaceview.h"
#include "ui/keys/parts/keypanel.h"
#include "ui/review/resolvepage.h"
#include "ui/widgets/listandpage.h"
#include "ui/workspace/actionregistry.h"

#include <utility>

namespace etcdscope {

ConflictResolver::ConflictResolver(KeySpaceView &view, ActionRegistry &registry)
    : QObject(&view)
    , m_view(view)
    , m_action(registry.add(&view, {.id = "keys.resolve",
                                    .text = tr("Resolve Conflicts"),
                                    .group = ActionRegistry::groupOf(view.keyActions().save),
                                    .section = ActionRegistry::sectionOf(view.keyActions().save)}))
{
    const auto openCurrent = [this] { open(m_view.current().key()); };
    connect(m_action, &QAction::triggered, this, openCurrent);
    connect(&view.panel().page(), &KeyPage::resolveRequested, this, openCurrent);
    connect(&view.current(), &OpenKey::opened, this, &ConflictResolver::followKey);
    connect(&view.current(), &OpenKey::factsChanged, this, &ConflictResolver::followKey);
    connect(&view.keys().drafts(), &DraftStore::changed, this, &ConflictResolver::followDraft);
    followKey();
}

bool ConflictResolver::hasConflict() const
{
    return m_view.current().isOvertaken() && m_view.current().current();
}

void ConflictResolver::open(const QByteArray &key)
{
    const OpenKey &current = m_view.current();
    m_awaited.clear();
    m_view.keys().drafts().collect(key);
    if (current.key() != key || !current.draft())
        return;
    if (!hasConflict()) { // their version may still be loading
        m_awaited = key;
        return;
    }
    KeyPage &keyPage = m_view.panel().page();
    ResolvePage &page = pageOf(key);
    if (const auto &text = current.draft()->unencodedText; text && text != page.draft().unencodedText) {
        leave(); // the merge would drop the text that has the error
        return keyPage.editor().goToProblem();
    }
    keyPage.compare(); // disables Save, Stage and Discard
    present(page);
    m_view.parts().turnToPage();
    m_view.panel().showPage(&page);
    ListAndPage::setFullWidth(page);
    page.setFocus(Qt::OtherFocusReason);
}

ResolvePage &ConflictResolver::pageOf(const QByteArray &key)
{
    if (ResolvePage *const page = m_pages.value(key))
        return *page;
    auto *const page = new ResolvePage(m_view.current().features(), &m_view.panel());
    page->hide();
    m_pages.insert(key, page);
    DraftStore &drafts = m_view.keys().drafts();
    connect(&drafts, &DraftStore::collecting, page, &ResolvePage::flush);
    connect(page, &ResolvePage::draftChanged, this, [this, page, &drafts] {
        if (const Draft *const before = drafts.find(page->draft().key); before && m_edited != page)
            drafts.remember(*before);
        drafts.put(page->draft());
        m_edited = page;
    });
    // The key's editor gets all that was typed as one undo step.
    connect(page, &ResolvePage::replaced, this, [this, page, key, &drafts] {
        if (std::exchange(m_edited, nullptr) == page && drafts.contains(key))
            drafts.replace(Draft(*drafts.find(key)));
    });
    connect(page, &ResolvePage::left, this, &ConflictResolver::leave);
    connect(page, &ResolvePage::resolved, this, &ConflictResolver::finish);
    return *page;
}

void ConflictResolver::present(ResolvePage &page)
{
    const OpenKey &key = m_view.current();
    page.present(*key.draft(), *key.current(),
                 m_view.keys().preferences().rules().ruleOf(key.key()).encoding);
}

void ConflictResolver::followKey()
{
    ActionRegistry::setUnavailable(m_action, hasConflict() ? QString() : tr("The open key has no conflict."));
    const QByteArray key = m_view.current().key();
    if (m_awaited != key || !m_view.current().draft())
        m_awaited.clear();
    if (!hasConflict())
        return;
    if (!m_awaited.isEmpty())
        open(key);
    else if (ResolvePage *const page = m_pages.value(key); page && !page->isHidden())
        present(*page);
}

void ConflictResolver::followDraft(const QByteArray &key)
{
    if (m_view.keys().drafts().contains(key) || !m_pages.contains(key))
        return;
    ResolvePage *const page = m_pages.take(key);
    page->disconnect(this);
    page->deleteLater();
    if (!page->isHidden())
        leave();
}

void ConflictResolver::finish(const Draft &result, bool stages)
{
    m_edited = nullptr;
    leave();
    m_view.keys().drafts().replace(result);
    if (hasConflict()) // they have written again meanwhile
        return open(result.key);
    KeyPage &page = m_view.panel().page();
    stages ? page.stage() : page.startSave();
}

void ConflictResolver::leave()
{
    m_view.panel().showKey();
    m_view.panel().page().backToEditor();
    m_view.panel().focusValue();
}

} // namespace etcdscope
