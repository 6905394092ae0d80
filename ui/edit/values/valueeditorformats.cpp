// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/configfields.h"
#include "core/values/content/configline.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/json/jsonescapes.h"
#include "core/values/content/json/nestedjson.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/content/syntaxdetection.h"
#include "core/values/content/viewers/richcontent.h"
#include "core/values/kubernetes/valuemarks.h"
#include "ui/edit/values/formatmenu.h"
#include "ui/edit/values/objecttext.h"
#include "ui/edit/values/valueanalysis.h"
#include "ui/edit/values/valuebar.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/edit/values/valuenote.h"
#include "ui/edit/values/valueproblems.h"
#include "ui/edit/values/valuereader.h"
#include "ui/edit/values/viewers/credentialview.h"
#include "ui/text/formatname.h"
#include "ui/widgets/editor/editormasks.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/noteline.h"

#include <QByteArrayView>
#include <QMenu>

#include <optional>

namespace etcdscope {

namespace {

bool masksAlike(const SecretRules *one, const SecretRules *other)
{
    if (!one || !other)
        return one == other;
    return one->revealsAll() == other->revealsAll() && one->patterns() == other->patterns();
}

} // namespace

void ValueEditor::connectFormats()
{
    connect(m_analysis, &ValueAnalysis::changed, this, [this] {
        analysed();
        const Encoding &shown = m_reader->decoded().value.encoding;
        if (!isBlocked() && !m_reader->isModified() && shown != readerEncoding() &&
            (m_reader->isDecoding() ? encoding().format == "kubernetes" : !m_held))
            refillReader();
        if (m_awaitsEncoding)
            showIn(suitableViewer());
        else if (m_viewer.id == textViewer && m_document.isRecoded() && !m_held)
            showIn(textViewer);
        else if (encoding().isBare("binary"))
            updateNote();
        if (shownWidget() == m_cover && !m_hasSecret && !m_findingSecrets.isActive())
            showViewerWidget(); // fillCover() has waited for the format
    });
    connect(m_bar, &ValueBar::formatsRequested, this, [this](QMenu *menu) {
        fillFormatMenu(*menu, encoding(), chosenEncoding().isAutomatic(),
                       [this](const Encoding &chosen) { chooseEncoding(chosen); });
        offerTextLayout(*menu);
        offerNestedJson(*menu);
        emit formatsRequested(menu);
    });
    connect(m_note, &ValueNote::encodingChosen, this, [this](const Encoding &chosen) {
        chooseEncoding(chosen);
        focusViewer();
    });
    connect(m_note, &ValueNote::encryptionFileRequested, this, &ValueEditor::encryptionFileRequested);
    connect(m_note, &ValueNote::unlockRequested, this, [this] {
        m_document.unlock();
        focusViewer();
        analysed();
        updateNote();
    });
}

void ValueEditor::offerTextLayout(QMenu &menu)
{
    const CodeEditor *const text = textEditor();
    if (!text || !text->canEditValue() || m_viewer.isRich() || isWhollyMasked())
        return;
    // The line endings of a formatted text say nothing about the stored value.
    if (!showsFormatted() && text->lineCount() > 1) {
        const bool isMixed = text->mixesLineEndings();
        QMenu *const endings =
            menu.addMenu(isMixed ? tr("Mixed Line Endings")
                                 : tr("Line Endings: %1").arg(lineEndingName(text->lineEnding())));
        for (const LineEnding ending : {LineEnding::Lf, LineEnding::CrLf, LineEnding::Cr}) {
            addChoice(*endings, lineEndingName(ending), !isMixed && ending == text->lineEnding(),
                      [this, ending] { convertLineEndings(ending); })
                ->setEnabled(!text->isReadOnly());
        }
    }
    const Indentation indentation = text->indentation();
    menu.addAction(indentation.usesTabs ? tr("Indent: tabs") : tr("Spaces: %1").arg(indentation.width))
        ->setEnabled(false);
}

void ValueEditor::offerNestedJson(QMenu &menu)
{
    const bool mayHaveAny =
        mayHaveNestedJson(m_document.bytes()) || mayHaveNestedJson(m_reader->decoded().text);
    if (isBlocked() || m_document.formattedEncoding().format != "json" || !(mayHaveAny || m_expandsStrings))
        return;
    menu.addSeparator();
    addChoice(menu, tr("Expand JSON in Strings"), m_expandsStrings && showsFormatted(), [this] {
        flush();
        m_expandsStrings = !m_expandsStrings || !showsFormatted();
        m_filled.remove(decodedViewer);
        showIn(decodedViewer);
    });
}

void ValueEditor::setEncoding(const Encoding &encoding)
{
    if (m_masksSecrets && !masksAlike(encoding.secrets.get(), chosenEncoding().secrets.get())) {
        flush();
        Encoding masked = chosenEncoding();
        masked.secrets = encoding.secrets;
        m_document.chooseEncoding(masked);
        m_showsSecrets = false;
        updateMasks();
    }
    if (encoding == chosenEncoding()) {
        const bool hasOtherChecks = chosenEncoding().ignoredChecks != encoding.ignoredChecks;
        m_document.chooseEncoding(encoding);
        if (hasOtherChecks)
            m_problems->checkNow();
        return;
    }
    flush();
    // Keys that arrive or go disturb neither a value that is not encrypted, nor a text that has no bytes yet.
    if (chosenEncoding().withKeysOf(encoding) == encoding &&
        (!isEncrypted(m_document.bytes()) || isBlocked())) {
        m_document.chooseEncoding(encoding);
        return;
    }
    m_document.unblock();
    m_document.chooseEncoding(encoding);
    updateSecretFinders();
    if (m_filled.contains(textViewer))
        m_text->masks().reapplyMasks(); // the new format may have secrets
    m_analysis->forget();
    analyse();
    m_filled -= {decodedViewer, recodedViewer};
    const bool isText = hasNoFormat(withCharset(encoding, Charset::Utf8)) ||
                        isConfigSyntax(decoderOf(encoding.format).syntax);
    showIn(encoding.format.isEmpty() || isText ? suitableViewer() : decodedViewer);
    m_awaitsEncoding = m_analysis->encoding().isAutomatic();
}

void ValueEditor::offerEncryptionFile()
{
    m_note->setOffersEncryptionFile(true);
}

void ValueEditor::chooseEncoding(const Encoding &encoding)
{
    setEncoding(encoding.withKeysOf(chosenEncoding()));
    emit encodingChosen(encoding);
}

void ValueEditor::setSaved(const QByteArray &value)
{
    if (m_document.setSaved(value))
        analyse();
}

void ValueEditor::analyse()
{
    m_analysis->look(m_document.bytes(), m_document.saved(), chosenEncoding());
    m_problems->checkSoon();
    analysed();
}

void ValueEditor::analysed()
{
    m_document.setDetectedEncoding(m_analysis->encoding());
    if (m_text->isEditable() != (m_editable && !m_document.isLocked()))
        updateNote();
    setEditable(m_editable);
    updateDetection();
    emit problemChanged();
}

Encoding ValueEditor::readerEncoding() const
{
    const Encoding used = m_viewer.id == recodedViewer
                              ? Encoding{"text", m_document.expectedEncoding().wrappers}
                              : m_document.formattedEncoding();
    return used.withKeysOf(chosenEncoding());
}

void ValueEditor::refillReader()
{
    m_document.unblock();
    m_filled -= {decodedViewer, recodedViewer};
    if (m_viewer.decodes())
        showIn(m_viewer.id);
}

bool ValueEditor::showsImage() const
{
    return m_viewer.isRich() && m_document.richContent() == RichContent::Image;
}

ValueViewer ValueEditor::viewerFor(const QByteArray &id) const
{
    if (m_document.richContent() != RichContent::None && (id == decodedViewer || id == richViewer))
        return {richViewer, {}};
    const ValueViewer viewer = viewerOf(id == richViewer ? suitableViewer() : id);
    return viewer.id == textViewer && m_document.isRecoded() ? ValueViewer{recodedViewer, {}} : viewer;
}

QByteArray ValueEditor::suitableViewer() const
{
    if (isEncrypted(m_document.bytes()) ||
        (chosenEncoding().format.isEmpty() && m_document.richContent() != RichContent::None))
        return decodedViewer;
    const Encoding used = withCharset(encoding(), Charset::Utf8);
    // JSON that is short, or that somebody has laid out already, is shown as it is, unless escapes hide text.
    if (used.isBare("json") || (used.isAutomatic() && m_document.detection().format == ValueFormat::Json)) {
        const qsizetype lastCharacter = m_document.isRecoded() ? 2 : 1; // as in UTF-16
        if (hasOptionalEscapes(m_document.bytes()))
            return decodedViewer;
        return m_document.bytes().size() > 60 &&
                       !QByteArrayView(m_document.bytes()).chopped(lastCharacter).contains('\n')
                   ? decodedViewer
                   : textViewer;
    }
    if (used.isAutomatic())
        return m_document.detection().format == ValueFormat::Binary ? hexViewer : textViewer;
    const bool isBareText = used.wrappers.isEmpty() && decoderOf(used.format).isText;
    return used.isBare("binary") ? hexViewer : isBareText ? textViewer : decodedViewer;
}

void ValueEditor::unblock()
{
    if (isBlocked())
        refillReader();
}

std::optional<QByteArray> ValueEditor::blockedText() const
{
    return isBlocked() ? std::optional(m_reader->bytes()) : std::nullopt;
}

void ValueEditor::resumeText(const QByteArray &text)
{
    m_document.unlock();
    showIn(m_document.isRecoded() ? recodedViewer : decodedViewer);
    const ValueText decoded = formattedText(m_document.bytes(), readerEncoding());
    m_reader->cancel();
    m_reader->present(decoded);
    m_reader->updateBytes(text);
    m_filled = {m_viewer.id};
    const EncodedValue encoded = valueOfText(decoded, text);
    commit(encoded.error ? std::nullopt : std::optional(encoded.bytes), encoded.error);
}

void ValueEditor::updateNote()
{
    m_objectNote->setText(m_viewer.id == decodedViewer ? ObjectText::remarks(m_reader->decoded())
                                                       : QString());
    if (m_viewer.isRich())
        return m_note->sayOfCredential(showsImage() ? CredentialText() : m_credential->shown());
    if (textEditor() && textEditor()->masks().hasUnrecognizedMask())
        return m_note->sayUnrecognizedMask();
    m_note->update(m_viewer, m_editable && m_document.isLocked(), {encoding(), {m_document.bytes()}},
                   chosenEncoding());
}

void ValueEditor::updateDetection()
{
    // The validator knows more formats than the decoders detect, and also the format of a broken text.
    Encoding named = encoding();
    const TextSyntax checked = m_problems->result().syntax;
    if (chosenEncoding().format.isEmpty() && checked != TextSyntax::Plain &&
        checked != TextSyntax::Notation && decoderOf(named.format).isText)
        named.format = decoderOfSyntax(checked).id;
    QString name = named.isAutomatic() ? QStringLiteral("…") : formatName(encodingName(named));
    if (chosenEncoding().isAutomatic() && hasNoFormat(named) && !m_document.detection().content.isEmpty())
        name = m_document.detection().content;
    const QByteArray formatted = m_document.formattedEncoding().format;
    QString format = formatted == "text" || formatted == "binary" || formatted.isEmpty()
                         ? tr("Content")
                         : formatName(encodingName({formatted}));
    // A chosen character set does not hold for a value that is no text, or that names its own.
    const bool isDetected =
        chosenEncoding().isAutomatic() || (chosenEncoding().format.isEmpty() && !encoding().isAutomatic() &&
                                           encoding().wrappers != chosenEncoding().wrappers);
    if (m_document.richContent() != RichContent::None) {
        name = isDetected ? richFormatName(m_document.bytes()) : name;
        format = m_document.richContent() == RichContent::Image         ? tr("Image")
                 : m_document.richContent() == RichContent::Certificate ? tr("Certificate")
                                                                        : QStringLiteral("JWT");
    }
    // Any text is tried as JSON, but that view is offered only for what is meant to be JSON.
    const bool isOnlyTried = formatted == "json" && hasNoFormat(encoding()) && named.format != "json" &&
                             m_document.detection().format != ValueFormat::Json &&
                             m_document.richContent() == RichContent::None && m_viewer.id != decodedViewer;
    m_bar->setEncoding(!isDetected                    ? tr("Read as %1").arg(name)
                       : m_document.bytes().isEmpty() ? tr("Format")
                                                      : name,
                       isOnlyTried ? QString() : format);
    m_reader->setAccessibleName(m_viewer.id == recodedViewer ? m_text->accessibleName()
                                                             : tr("Value as formatted %1").arg(format));
    if (m_viewer.decodes() && m_reader->isDecoding())
        m_bar->setRemark(tr("formatting…"));
    else if (m_viewer.id != hexViewer && shownText()->isLoading())
        m_bar->setRemark(tr("loading %1 %").arg(shownText()->loadedPercent()));
    else if (m_document.bytes().startsWith("\xef\xbb\xbf")) // it is invisible, and many parsers reject it
        m_bar->setRemark(tr("Begins with a byte order mark"));
    else
        m_bar->setRemark(m_reader->decoded().subject);
    updateText();
    emit statusChanged();
}

/// Gives the text that is shown as it is stored the colours of its format.
void ValueEditor::updateText()
{
    const bool isInReader = m_viewer.id == recodedViewer;
    CodeEditor *const text = isInReader ? m_reader : m_text;
    const Encoding used = isInReader ? withCharset(encoding(), Charset::Utf8) : encoding();
    const bool isJson = used.isBare("json") || m_document.detection().format == ValueFormat::Json;
    TextSyntax syntax = used.isBare("yaml") ? TextSyntax::Yaml
                        : isJson            ? TextSyntax::Json
                                            : TextSyntax::Plain;
    if (chosenEncoding().format != "yaml")
        syntax = detectSyntax(chosenEncoding().key,
                              isInReader ? m_reader->decoded().text : m_document.bytes(), syntax);
    if (syntax == TextSyntax::Plain &&
        !m_document.saved().isSharedWith(
            m_document.bytes())) // a half-typed line must not take the colours away
        syntax = detectSyntax(chosenEncoding().key, m_document.saved());
    const TextSyntax checked = m_problems->result().syntax;
    const bool isChecked =
        used.wrappers.isEmpty() && checked != TextSyntax::Plain && checked != TextSyntax::Notation;
    text->setSyntax(isChecked ? checked : syntax);
}

} // namespace etcdscope
