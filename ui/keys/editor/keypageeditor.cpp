// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/keypage.h"

#include "core/edit/writes/guard/writevalidation.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "ui/edit/values/valueproblems.h"
#include "ui/keys/editor/editorstack.h"
#include "ui/keys/editor/keyfooter.h"
#include "ui/keys/editor/keyformat.h"
#include "ui/keys/editor/keymessages.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/commandplaces.h"

#include <QAction>
#include <QCoreApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QStackedWidget>

#include <utility>

namespace etcdscope {

void KeyPage::connectEditor()
{
    connect(m_editor, &ValueEditor::edited, this, [this](const QByteArray &value) {
        m_messages->dismissPassing();
        m_refusal->dismiss();
        m_footer->forgetPassing();
        m_key.edit(value, m_editor->blockedText());
    });
    connect(m_editor, &ValueEditor::holding, this, [this] {
        m_key.startEdit();
        updateFooter(); // enable Save now, although the editor reports the typed text only later
    });
    connect(m_editor, &ValueEditor::undoingAll, this,
            [this] { m_key.keys().pending().discardEdit(m_key.key()); });
    // Undo is restoring a discarded edit's text. Restore that edit's base too, or a conflict would be hidden.
    connect(m_editor, &ValueEditor::restoring, this, [this](const QByteArray &value) {
        const Draft *const former = m_key.keys().drafts().findDiscarded(m_key.key(), value);
        if (former && former->base.value != m_key.base().value)
            m_key.keys().pending().updateEdit(*former);
    });
    connect(m_editor, &ValueEditor::problemChanged, this, &KeyPage::updateFooter);
    connect(m_editor, &ValueEditor::viewerChosen, this,
            [this](const QByteArray &viewer) { m_viewers.insert(m_key.key(), viewer); });
    connect(m_editor, &ValueEditor::saveToFileRequested, this,
            [this] { m_actions.actionAt(CommandPlace::SaveFile)->trigger(); });
}

void KeyPage::openEditor()
{
    const bool isKnown = m_editors->showEditor(m_key.key());
    m_editor->setAccessibleName(m_title->accessibleName());
    // Do not take the focus if the user began to type in another field while the value was loading.
    const auto *const field = qobject_cast<const QLineEdit *>(window()->focusWidget());
    const bool isTypingElsewhere = field && !field->text().isEmpty() && !isAncestorOf(field);
    const bool takesFocus = std::exchange(m_focusWhenRead, false) && isVisible() && !isTypingElsewhere;
    if (takesFocus) {
        // Focus first: the Orca screen reader is silent if the cursor moves before the text has the focus.
        m_body->setCurrentIndex(EditorPage);
        focusValue();
    }
    if (isKnown)
        m_editor->setEncoding(m_format->encoding());
    else
        m_editor->openValue(m_key.value(), m_viewers.value(m_key.key()), m_format->encoding());
    if (isKnown && AppCheck{KeyRange::single(m_key.key())}.mayAffectKnownApp(m_key.keys()))
        m_editor->problems().revalidateAfterAppKeysChange();
    m_body->setCurrentIndex(EditorPage);
    showDraft();
    if (takesFocus)
        focusValue();
}

void KeyPage::resumeTyping(const QString &text)
{
    backToEditor();
    CodeEditor *const editor = m_editor->textEditor();
    if (!editor)
        return;
    for (const char32_t character : text.toUcs4()) {
        const int key = character == U'\t'   ? Qt::Key_Tab
                        : character == U'\b' ? Qt::Key_Backspace
                                             : Qt::Key_unknown;
        QKeyEvent typed(QEvent::KeyPress, key, Qt::NoModifier, QString::fromUcs4(&character, 1));
        QCoreApplication::sendEvent(editor, &typed);
    }
}

/// Shows the key's draft in the editor. A change from outside the editor becomes one undo step.
void KeyPage::showDraft()
{
    flush();
    const Draft *const draft = m_key.draft();
    const std::optional<QByteArray> text = draft ? draft->unencodedText : std::nullopt;
    if (!text)
        m_editor->unblock();
    if (draft && !text && draft->value != m_editor->value())
        m_editor->replaceValue(m_key.value());
    else
        m_editor->setValue(m_key.value());
    if (text && text != m_editor->blockedText())
        m_editor->resumeText(*text);
}

} // namespace etcdscope
