// SPDX-License-Identifier: Apache-2.0
#include "ui/keyeditor/keypage.h"

#include "core/edit/openkey.h"
#include "ui/keyeditor/conflictsheet.h"
#include "ui/keyeditor/keyformat.h"
#include "ui/keyeditor/typingguard.h"
#include "ui/text/storetext.h"
#include "ui/values/valueeditor.h"
#include "ui/widgets/taborder.h"

#include <QStackedWidget>

namespace etcdscope {

void KeyPage::compare()
{
    flush();
    const Draft *draft = m_key.draft();
    if (!draft)
        return;
    if (!m_conflict) {
        m_conflict = new ConflictSheet(m_key.features(), m_target, this);
        m_body->addWidget(m_conflict);
        orderTabsByLayout(*m_body);
        connect(new TypingGuard(*m_conflict), &TypingGuard::typed, this, &KeyPage::resumeTyping);
        connect(m_conflict, &ConflictSheet::cancelled, this, &KeyPage::backToEditor);
        connect(m_conflict, &ConflictSheet::reloadChosen, this, &KeyPage::putAside);
        connect(m_conflict, &ConflictSheet::mergeChosen, this, &KeyPage::merge);
        connect(m_conflict, &ConflictSheet::resolveChosen, this, &KeyPage::resolveRequested);
        connect(m_conflict, &ConflictSheet::overwriteChosen, this, &KeyPage::overwrite);
    }
    // Others may write every second: the focus is taken once.
    const bool isShown = m_body->currentIndex() == ConflictPage;
    m_body->setCurrentIndex(ConflictPage);
    m_conflict->present(*draft, m_key.current(), m_format->encoding());
    if (!isShown && isVisible())
        m_conflict->focusFirst();
    showMessage();
    updateFooter();
}

void KeyPage::merge(const QByteArray &value)
{
    m_key.rebase();
    m_key.edit(value);
    if (m_editor->value() == m_key.value()) // undoing its steps would revert their change too
        m_editor->openValue(m_key.value(), m_viewers.value(m_key.key()), m_format->encoding());
    m_editor->setValue(m_key.value());
    showFacts();
    backToEditor();
}

void KeyPage::overwrite()
{
    if (refusesEdit()) // before it loses its base
        return;
    m_key.rebase();
    if (!valueProblem(m_key.features(), m_key.value()).isEmpty())
        startSave(); // which says it
    else
        confirmSave(false);
}

} // namespace etcdscope
