// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/storedobject.h"
#include "core/kubernetes/valuemarks.h"
#include "core/values/configfields.h"
#include "core/values/configline.h"
#include "core/values/encryption.h"
#include "core/values/jsonescapes.h"
#include "core/values/nestedjson.h"
#include "core/values/richcontent.h"
#include "core/values/secretrules.h"
#include "core/values/syntaxdetection.h"
#include "ui/text/formatname.h"
#include "ui/values/credentialview.h"
#include "ui/values/formatmenu.h"
#include "ui/values/objecttext.h"
#include "ui/values/valueanalysis.h"
#include "ui/values/valuebar.h"
#include "ui/values/valueeditor.h"
#include "ui/values/valuenote.h"
#include "ui/values/valueproblems.h"
#include "ui/values/valuereader.h"
#include "ui/widgets/editormasks.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/noteline.h"

#include <QByteArrayView>
#include <QMenu>

#include <optional>
#include <utility>

namespace etcdscope {

namespace {

bool hasNoFormat(const Encoding &encoding)
{
    return encoding.isBare("text") || encoding.isBare("binary");
}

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
        if (!m_isBlocked && !m_reader->isModified() && shown != readerEncoding() &&
            (m_reader->isDecoding() ? encoding().format == "kubernetes" : !m_held))
            refillReader();
        if (m_awaitsEncoding)
            showIn(suitableViewer());
        else if (m_viewer.id == textViewer && isRecoded() && !m_held)
            showIn(textViewer);
        else if (m_proposal != m_analysis->proposal())
            updateNote();
        if (shownWidget() == m_cover && !m_hasSecret && !m_findingSecrets.isActive())
            showViewerWidget(); // fillCover() has waited for the format
    });
    connect(m_bar, &ValueBar::formatsRequested, this, [this](QMenu *menu) {
        fillFormatMenu(*menu, encoding(), m_chosen.isAutomatic(),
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
        m_isUnlocked = true;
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
    const bool mayHaveAny = mayHaveNestedJson(m_value) || mayHaveNestedJson(m_reader->decoded().text);
    if (m_isBlocked || formattedEncoding().format != "json" || !(mayHaveAny || m_expandsStrings))
        return;
    menu.addSeparator();
    addChoice(menu, tr("Expand JSON in Strings"), m_expandsStrings && showsFormatted(), [this] {
        flush();
        m_expandsStrings = !m_expandsStrings || !showsFormatted();
        m_filled.remove(decodedViewer);
        showIn(decodedViewer);
    });
}

const Encoding &ValueEditor::encoding() const
{
    return m_analysis->encoding();
}

void ValueEditor::setEncoding(const Encoding &encoding)
{
    if (m_masksSecrets && !masksAlike(encoding.secrets.get(), m_chosen.secrets.get())) {
        flush();
        m_chosen.secrets = encoding.secrets;
        m_showsSecrets = false;
        updateMasks();
    }
    if (encoding == m_chosen) {
        if (std::exchange(m_chosen, encoding).ignoredChecks != encoding.ignoredChecks)
            m_problems->checkNow();
        return;
    }
    flush();
    // Keys that arrive or go disturb neither a value that is not encrypted, nor a text that has no bytes yet.
    if (m_chosen.withKeysOf(encoding) == encoding && (!isEncrypted(m_value) || m_isBlocked)) {
        m_chosen = encoding;
        return;
    }
    m_isBlocked = false;
    m_chosen = encoding;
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
    setEncoding(encoding.withKeysOf(m_chosen));
    emit encodingChosen(encoding);
}

/// A chosen character set counts before the format in it is detected.
const Encoding &ValueEditor::expectedEncoding() const
{
    return encoding().isAutomatic() ? m_chosen : encoding();
}

/// Whether nothing but a character set stands between the bytes and their text.
bool ValueEditor::isRecoded() const
{
    return !isEncrypted(m_value) && expectedEncoding().wrappers.size() == 1 &&
           charsetOf(expectedEncoding()) != Charset::Utf8;
}

void ValueEditor::setSaved(const QByteArray &value)
{
    const QByteArray before = std::exchange(m_saved, value).value_or(m_value);
    if (!before.isSharedWith(value) && before != value)
        analyse();
}

void ValueEditor::analyse()
{
    if (!m_isUnlocked)
        m_isOwned = storedObject(m_saved.value_or(m_value)).has_value();
    m_analysis->look(m_value, m_saved.value_or(m_value), m_chosen);
    m_problems->checkSoon();
    analysed();
}

void ValueEditor::analysed()
{
    if (m_text->isEditable() != (m_editable && !isLocked()))
        updateNote();
    setEditable(m_editable);
    updateDetection();
    emit problemChanged();
}

bool ValueEditor::isLocked() const
{
    return m_isOwned && !m_isUnlocked;
}

Encoding ValueEditor::readerEncoding() const
{
    const Encoding used =
        m_viewer.id == recodedViewer ? Encoding{"text", expectedEncoding().wrappers} : formattedEncoding();
    return used.withKeysOf(m_chosen);
}

/// A text without a format is tried as JSON, so that the reader says where it fails.
Encoding ValueEditor::formattedEncoding() const
{
    // A manifest in JSON is no stored object, and is edited as the JSON that it is.
    if (encoding().format == "kubernetes" && m_detection.format == ValueFormat::Json && !m_isOwned)
        return {"json", encoding().wrappers};
    return (m_chosen.isAutomatic() && hasNoFormat(encoding())) ||
                   (expectedEncoding().isAutomatic() && m_detection.format == ValueFormat::Json)
               ? Encoding{"json"}
               : expectedEncoding();
}

void ValueEditor::refillReader()
{
    m_isBlocked = false;
    m_filled -= {decodedViewer, recodedViewer};
    if (m_viewer.decodes())
        showIn(m_viewer.id);
}

/// A format that the user has chosen goes first.
RichContent ValueEditor::richContent() const
{
    return m_chosen.format.isEmpty() || hasNoFormat(m_chosen) ? m_content : RichContent::None;
}

bool ValueEditor::showsImage() const
{
    return m_viewer.isRich() && m_content == RichContent::Image;
}

ValueViewer ValueEditor::viewerFor(const QByteArray &id) const
{
    if (richContent() != RichContent::None && (id == decodedViewer || id == richViewer))
        return {richViewer, {}};
    const ValueViewer viewer = viewerOf(id == richViewer ? suitableViewer() : id);
    return viewer.id == textViewer && isRecoded() ? ValueViewer{recodedViewer, {}} : viewer;
}

QByteArray ValueEditor::suitableViewer() const
{
    if (isEncrypted(m_value) || (m_chosen.format.isEmpty() && m_content != RichContent::None))
        return decodedViewer;
    const Encoding used = withCharset(encoding(), Charset::Utf8);
    // JSON that is short, or that somebody has laid out already, is shown as it is, unless escapes hide text.
    if (used.isBare("json") || (used.isAutomatic() && m_detection.format == ValueFormat::Json)) {
        const qsizetype lastCharacter = isRecoded() ? 2 : 1; // as in UTF-16
        if (hasOptionalEscapes(m_value))
            return decodedViewer;
        return m_value.size() > 60 && !QByteArrayView(m_value).chopped(lastCharacter).contains('\n')
                   ? decodedViewer
                   : textViewer;
    }
    if (used.isAutomatic())
        return m_detection.format == ValueFormat::Binary ? hexViewer : textViewer;
    const bool isBareText = used.wrappers.isEmpty() && decoderOf(used.format).isText;
    return used.isBare("binary") ? hexViewer : isBareText ? textViewer : decodedViewer;
}

void ValueEditor::takeDecodedEdit(const std::optional<QByteArray> &bytes,
                                  const std::optional<DecodingError> &error)
{
    m_value = bytes.value_or(m_value);
    m_isBlocked = !bytes;
    m_readerError = error;
    commit();
}

void ValueEditor::unblock()
{
    if (m_isBlocked)
        refillReader();
}

std::optional<QByteArray> ValueEditor::blockedText() const
{
    return m_isBlocked ? std::optional(m_reader->bytes()) : std::nullopt;
}

void ValueEditor::resumeText(const QByteArray &text)
{
    m_isUnlocked = true;
    showIn(isRecoded() ? recodedViewer : decodedViewer);
    const ValueText decoded = formattedText(m_value, readerEncoding());
    m_reader->cancel();
    m_reader->present(decoded);
    m_reader->updateBytes(text);
    m_filled = {m_viewer.id};
    const EncodedValue encoded = valueOfText(decoded, text);
    takeDecodedEdit(encoded.error ? std::nullopt : std::optional(encoded.bytes), encoded.error);
}

void ValueEditor::updateNote()
{
    m_proposal = m_analysis->proposal();
    m_objectNote->setText(m_viewer.id == decodedViewer ? ObjectText::remarks(m_reader->decoded())
                                                       : QString());
    if (m_viewer.isRich())
        return m_note->sayOfCredential(showsImage() ? CredentialText() : m_credential->shown());
    if (textEditor() && textEditor()->masks().hasUnrecognizedMask())
        return m_note->sayUnrecognizedMask();
    m_note->update(m_viewer, m_editable && isLocked(), m_proposal, m_chosen.key);
}

void ValueEditor::updateDetection()
{
    // The validator knows more formats than the decoders detect, and also the format of a broken text.
    Encoding named = encoding();
    const TextSyntax checked = m_problems->result().syntax;
    if (m_chosen.format.isEmpty() && checked != TextSyntax::Plain && checked != TextSyntax::Notation &&
        decoderOf(named.format).isText)
        named.format = decoderOfSyntax(checked).id;
    QString name = named.isAutomatic() ? QStringLiteral("…") : formatName(encodingName(named));
    if (m_chosen.isAutomatic() && hasNoFormat(named) && m_detection.content != KnownContent::None)
        name = QString::fromUtf8(contentName(m_detection.content));
    const QByteArray formatted = formattedEncoding().format;
    QString format = formatted == "text" || formatted == "binary" || formatted.isEmpty()
                         ? tr("Content")
                         : formatName(encodingName({formatted}));
    // A chosen character set does not hold for a value that is no text, or that names its own.
    const bool isDetected =
        m_chosen.isAutomatic() ||
        (m_chosen.format.isEmpty() && !encoding().isAutomatic() && encoding().wrappers != m_chosen.wrappers);
    if (richContent() != RichContent::None) {
        name = isDetected ? richFormatName(m_value) : name;
        format = m_content == RichContent::Image         ? tr("Image")
                 : m_content == RichContent::Certificate ? tr("Certificate")
                                                         : QStringLiteral("JWT");
    }
    // Any text is tried as JSON, but that view is offered only for what is meant to be JSON.
    const bool isOnlyTried = formatted == "json" && hasNoFormat(encoding()) && named.format != "json" &&
                             m_detection.format != ValueFormat::Json && richContent() == RichContent::None &&
                             m_viewer.id != decodedViewer;
    m_bar->setEncoding(!isDetected         ? tr("chosen: %1").arg(name)
                       : m_value.isEmpty() ? tr("empty")
                                           : name,
                       isOnlyTried ? QString() : format);
    m_reader->setAccessibleName(m_viewer.id == recodedViewer ? m_text->accessibleName()
                                                             : tr("Value as formatted %1").arg(format));
    if (m_viewer.decodes() && m_reader->isDecoding())
        m_bar->setRemark(tr("formatting…"));
    else if (m_viewer.id != hexViewer && shownText()->isLoading())
        m_bar->setRemark(tr("loading %1 %").arg(shownText()->loadedPercent()));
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
    const bool isJson = used.isBare("json") || m_detection.format == ValueFormat::Json;
    TextSyntax syntax = used.isBare("yaml") ? TextSyntax::Yaml
                        : isJson            ? TextSyntax::Json
                                            : TextSyntax::Plain;
    if (m_chosen.format != "yaml")
        syntax = detectSyntax(m_chosen.key, isInReader ? m_reader->decoded().text : m_value, syntax);
    if (syntax == TextSyntax::Plain && m_saved) // a half-typed line must not take the colours away
        syntax = detectSyntax(m_chosen.key, *m_saved);
    const TextSyntax checked = m_problems->result().syntax;
    const bool isChecked =
        used.wrappers.isEmpty() && checked != TextSyntax::Plain && checked != TextSyntax::Notation;
    text->setSyntax(isChecked ? checked : syntax);
}

} // namespace etcdscope
