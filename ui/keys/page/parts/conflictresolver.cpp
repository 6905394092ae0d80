// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/parts/conflictresolver.h"

#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/review/resolvepage.h"
#include "ui/keys/editor/keypage.h"
#include "ui/keys/editor/typingguard.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/text/pendingtext.h"
#include "ui/widgets/lists/listandpage.h"

#include <utility>

namespace etcdscope {

ConflictResolver::ConflictResolver(const OpenKey &key, KeyNavigator &navigator, QObject *parent)
    : QObject(parent)
    , m_key(key)
    , m_navigator(navigator)
    , m_panel(navigator.panel())
{
    connect(&m_panel.page(), &KeyPage::resolveRequested, this,
            [this](bool isBySave) { open(m_key.key(), isBySave); });
    connect(&key, &OpenKey::opened, this, &ConflictResolver::updateShownConflict);
    connect(&key, &OpenKey::factsChanged, this, &ConflictResolver::updateShownConflict);
    connect(&key.keys().drafts(), &DraftStore::changed, this, &ConflictResolver::removePageIfDraftIsGone);
}

bool ConflictResolver::hasConflict() const
{
    return m_key.isOvertaken() && m_key.current();
}

void ConflictResolver::open(const QByteArray &key, bool isBySave)
{
    m_awaited.clear();
    m_key.keys().drafts().collect(key);
    if (m_key.key() != key || !m_key.draft())
        return;
    if (!hasConflict()) { // the server's value may still be loading, so try again when it arrives
        m_awaited = key;
        return;
    }
    KeyPage &keyPage = m_panel.page();
    ResolvePage &page = pageOf(key);
    if (const auto &text = m_key.draft()->unencodedText; text && text != page.draft().unencodedText) {
        returnToEditor(); // the editor's text has a syntax error, and the merge would lose that text
        return keyPage.editor().goToProblem();
    }
    keyPage.setResolving(true);
    page.setBackButtonGetsFocus(isBySave);
    showConflict(page);
    m_navigator.turnToPanel().showPage(&page);
    ListAndPage::setFullWidth(page);
    page.setFocus(Qt::OtherFocusReason);
}

ResolvePage &ConflictResolver::pageOf(const QByteArray &key)
{
    if (ResolvePage *const page = m_pages.value(key))
        return *page;
    auto *const page = new ResolvePage(m_key.features(), &m_panel);
    page->hide();
    m_pages.insert(key, page);
    PendingChanges &pending = m_key.keys().pending();
    connect(&pending.drafts(), &DraftStore::collecting, page, &ResolvePage::flushPendingDraftUpdate);
    connect(page, &ResolvePage::draftChanged, this, [this, page, &pending] {
        if (const Draft *const before = pending.drafts().find(page->draft().key); before && m_edited != page)
            pending.rememberEdit(*before);
        pending.updateEdit(page->draft());
        m_edited = page;
    });
    // When the page is left, pass all its edits to the key's editor as one undo step.
    connect(page, &ResolvePage::replacedByAnotherPage, this, [this, page, key, &pending] {
        m_panel.page().setResolving(false);
        if (std::exchange(m_edited, nullptr) == page && pending.drafts().contains(key))
            pending.replaceEdit(Draft(*pending.drafts().find(key)));
    });
    connect(page, &ResolvePage::backRequested, this, [this, page] { leaveWithResult(*page); });
    connect(new TypingGuard(*page), &TypingGuard::typedTextIntercepted, this,
            [this, page](const QString &text) {
                leaveWithResult(*page);
                m_panel.page().resumeTyping(text);
            });
    connect(page, &ResolvePage::overwriteRequested, this, [this] {
        returnToEditor();
        m_panel.page().startOverwrite();
    });
    connect(page, &ResolvePage::discardRequested, this, [this] {
        returnToEditor();
        m_panel.page().revert();
    });
    connect(page, &ResolvePage::resolved, this, &ConflictResolver::saveOrStageResult);
    return *page;
}

void ConflictResolver::showConflict(ResolvePage &page)
{
    page.setCause(
        PendingText::keyChangedSentence(m_key.author(), m_key.base(), m_key.current(), m_key.features()));
    page.showMerge(*m_key.draft(), *m_key.current(),
                   m_key.keys().preferences().rules().ruleOf(m_key.key()).encoding);
}

void ConflictResolver::updateShownConflict()
{
    const QByteArray key = m_key.key();
    if (m_awaited != key || !m_key.draft())
        m_awaited.clear();
    if (!hasConflict())
        return;
    if (!m_awaited.isEmpty())
        open(key);
    else if (ResolvePage *const page = m_pages.value(key); page && !page->isHidden())
        showConflict(*page);
}

void ConflictResolver::removePageIfDraftIsGone(const QByteArray &key)
{
    if (m_key.keys().drafts().contains(key) || !m_pages.contains(key))
        return;
    ResolvePage *const page = m_pages.take(key);
    page->disconnect(this);
    page->deleteLater();
    if (!page->isHidden())
        returnToEditor();
}

void ConflictResolver::saveOrStageResult(const Draft &result, bool stages)
{
    m_edited = nullptr;
    returnToEditor();
    m_key.keys().pending().replaceEdit(result);
    if (hasConflict()) // another client has changed the key again meanwhile
        return open(result.key);
    KeyPage &page = m_panel.page();
    stages ? page.stage() : page.startSave();
}

void ConflictResolver::leaveWithResult(ResolvePage &page)
{
    page.flushPendingDraftUpdate();
    const std::optional<Draft> result = page.result();
    if (result)
        m_edited = nullptr;
    returnToEditor();
    if (result)
        m_key.keys().pending().replaceEdit(*result);
}

void ConflictResolver::returnToEditor()
{
    m_panel.page().setResolving(false);
    m_panel.showKey();
    m_panel.page().backToEditor();
    m_panel.focusValue();
}

} // namespace etcdscope
