// SPDX-License-Identifier: Apache-2.0
// How ValueEditor masks the secrets of its value.
#include "ui/edit/values/valueeditor.h"

#include "core/base/async/onworker.h"
#include "ui/edit/values/valueanalysis.h"
#include "ui/edit/values/valuefinder.h"
#include "ui/edit/values/valuenote.h"
#include "ui/edit/values/valuereader.h"
#include "ui/widgets/editor/editormasks.h"
#include "ui/widgets/hex/hexview.h"
#include "ui/widgets/lists/viewhint.h"

#include <utility>

namespace etcdscope {

void ValueEditor::connectMasks()
{
    m_cover->setEditable(false);
    m_cover->masks().setFinder(SecretFinder{.masksEverything = true});
    for (const CodeEditor *const text : std::initializer_list<CodeEditor *>{m_text, m_reader, m_cover}) {
        connect(&text->masks(), &EditorMasks::showAllRequested, this, &ValueEditor::setShowsSecrets);
        connect(&text->masks(), &EditorMasks::hasUnrecognizedMaskChanged, this, &ValueEditor::updateNote);
        connect(&text->masks(), &EditorMasks::replacementPasted, this, &ValueEditor::replaceMaskedValue);
        connect(&text->masks(), &EditorMasks::changed, this, [this] {
            m_finder->lookAgain();
            showProblems();
        });
    }
    connect(m_cover, &CodeEditor::commandRefused, this, &ValueEditor::showRefusal);
    connect(m_cover, &CodeEditor::pasteRefused, m_note, &ValueNote::sayPasteRefused);
    connect(m_note, &ValueNote::showSecretRequested, this, [this] {
        setShowsSecrets(true);
        focusViewer();
    });
}

void ValueEditor::maskSecrets()
{
    m_masksSecrets = true;
}

void ValueEditor::setShowsSecrets(bool shows)
{
    flush();
    const bool wasShowing = std::exchange(m_showsSecrets, shows);
    // Secrets are masked again. Clear the hex view, which cannot mask them: a screen reader can read it even
    // when it is hidden.
    if (wasShowing && !shows) {
        m_hex->setData({});
        m_filled.remove(hexViewer);
    }
    if (shows || wasShowing || m_text->masks().mayShowSecrets() || m_reader->masks().mayShowSecrets())
        updateMasks();
}

void ValueEditor::maskTypedSecrets()
{
    if (!m_showsSecrets)
        setShowsSecrets(false);
}

/// Tells both text views which secrets to mask. Call it for a new value or rules, before a view is filled.
void ValueEditor::updateSecretFinders()
{
    const bool masks = m_masksSecrets && !m_showsSecrets;
    m_text->masks().setFinder(masks ? std::optional(m_document.secretFinder(false)) : std::nullopt);
    m_reader->masks().setFinder(masks ? std::optional(m_document.secretFinder(true)) : std::nullopt);
    m_findingSecrets.cancel();
    m_hasSecret.reset();
}

void ValueEditor::updateMasks()
{
    updateSecretFinders();
    m_text->masks().reapplyMasks();
    m_reader->masks().reapplyMasks();
    showViewerWidget();
    updateNote();
    emit statusChanged();
}

/// The hex, image and JWT views cannot mask a secret, so m_cover replaces them with a single mask. Returns
/// whether it must be shown: if the value has a secret, or while a worker is still checking that.
bool ValueEditor::fillCover()
{
    // The certificate view may stay visible, because it never shows a private key.
    const bool showsAll = m_viewer.id == hexViewer ||
                          (m_viewer.isRich() && m_document.richContent() != RichContent::Certificate);
    if (!m_masksSecrets || m_showsSecrets || !showsAll)
        return false;
    const SecretFinder finder = m_document.secretFinder(false);
    const auto hasSecret = [finder, value = m_document.bytes()] { return !finder.find(value).empty(); };
    if (!m_hasSecret && finder.canScanOnGuiThread(m_document.bytes()))
        m_hasSecret = hasSecret();
    if (m_hasSecret == false)
        return false;
    m_cover->setBytes(m_hasSecret ? m_document.bytes() : QByteArray());
    // Once the format is known, a large binary value usually leaves this view. The check would delay the
    // next.
    if (!m_hasSecret && !m_analysis->encoding().isAutomatic()) {
        m_findingSecrets = onWorker(this, hasSecret, [this](bool has) {
            m_hasSecret = has;
            showViewerWidget();
            emit statusChanged();
        });
    }
    return true;
}

bool ValueEditor::isWhollyMasked() const
{
    return textEditor() && textEditor()->masks().table().isWholeTextMasked();
}

/// Not in Hex, where it is unclear whether the clipboard has text or digits.
bool ValueEditor::canPasteOverMask() const
{
    return m_editable && !m_document.isLocked() && isWhollyMasked() &&
           (m_viewer.decodes() ? m_reader->isEditable() : m_viewer.id != hexViewer);
}

void ValueEditor::replaceMaskedValue(const QByteArray &text)
{
    if (text.isEmpty() || !canPasteOverMask())
        return;
    const EncodedValue value =
        m_viewer.decodes() ? valueOfText(m_reader->decoded(), text) : EncodedValue{text};
    if (value.error)
        return showRefusal(tr("Nothing was pasted: the text does not fit this value's format. To edit the "
                              "value, choose Show Secret."));
    m_document.keepMasks({text, {{0, text.size()}}}, TextSyntax::Plain,
                         m_viewer.decodes() ? std::optional(value.bytes) : std::nullopt);
    replaceValue(value.bytes);
    showHint(*shownWidget(), tr("The pasted text has replaced the value."));
}

void ValueEditor::explainRefusedEdit(RefusedEditEvent &event)
{
    if (!m_editable)
        return;
    if (isWhollyMasked()) {
        event.answer.clear();
        return m_note->sayMasked();
    }
    updateNote(); // reopen the note that says why editing is refused, in case the user has closed it
    if (m_document.isLocked())
        event.answer = tr("To edit this object, choose Edit Anyway below.");
    else if (m_viewer.isRich() || m_viewer.id == decodedViewer)
        event.answer = tr("This view is read-only. Edit the value in Text or Hex.");
}

} // namespace etcdscope
