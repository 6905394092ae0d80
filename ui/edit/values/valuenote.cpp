// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/valuenote.h"

#include "ui/edit/values/encryptionchooser.h"
#include "ui/edit/values/formatmenu.h"
#include "ui/edit/values/objecttext.h"
#include "ui/edit/values/valuereader.h"
#include "ui/edit/values/viewers/credentialtext.h"
#include "ui/edit/values/viewers/valueviewer.h"
#include "ui/text/decodingtext.h"
#include "ui/text/format.h"
#include "ui/text/textfaultsentence.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/editor/maskview.h"
#include "ui/widgets/messagebar.h"

#include <QMenu>
#include <QPushButton>

#include <utility>

namespace etcdscope {

ValueNote::ValueNote(MessageBar &bar, const CodeEditor &text, const ValueReader &reader, QObject *parent)
    : QObject(parent)
    , m_bar(bar)
    , m_text(text)
    , m_reader(reader)
{
}

void ValueNote::update(const ValueViewer &viewer, bool isLocked, const DecodedValue &stored,
                       const Encoding &chosen)
{
    const bool isText = viewer.id == textViewer;
    const DecodedValue &shown = viewer.decodes() ? m_reader.decoded().value : stored;
    if (shown.encoding.format == "binary" && needsCharset(shown, chosen)) {
        sayNotUtf8(shown.encoding);
    } else if (viewer.decodes() && m_reader.decoded().value.decryptionProblem) {
        sayNotDecrypted(*m_reader.decoded().value.decryptionProblem, chosen.key);
    } else if (viewer.decodes() && m_reader.error()) {
        sayNotDecoded();
    } else if (isLocked) {
        if (say(tr("Read-only: an edit here bypasses the Kubernetes API server.")))
            connect(m_bar.addButton(tr("Edit Anyway"), QStringLiteral("noteUnlock")), &QPushButton::clicked,
                    this, &ValueNote::unlockRequested);
    } else if (isText && m_text.isTruncated()) {
        sayCut(m_text);
    } else if (viewer.decodes() && m_reader.isTruncated()) {
        sayCut(m_reader);
    } else if (isText && m_text.obstacle() != TextObstacle::None) {
        sayObstacle(m_text);
    } else if (viewer.decodes() && m_reader.obstacle() != TextObstacle::None) {
        sayObstacle(m_reader);
    } else if (viewer.decodes() && m_reader.decoded().value.encoding.format == "flatbuffers" &&
               !m_reader.decoded().isEditable) {
        (void)say(tr("Without a schema, field types are guessed and fields cannot be edited."));
    } else if (isText ? m_text.mixesLineEndings() && m_text.isEditable()
                      : viewer.decodes() && m_reader.mixesLineEndings() && m_reader.isEditable()) {
        (void)say(tr("This value mixes line endings. Each line keeps its own."));
    } else {
        m_bar.dismiss();
    }
}

void ValueNote::sayOfCredential(const CredentialText &credential)
{
    m_bar.setMessage(credential.isWarning ? Severity::Warning : Severity::Note, credential.note);
}

/// False when the bar says just that already, with its buttons.
bool ValueNote::say(const QString &text)
{
    if (!m_bar.isHidden() && m_bar.text() == text && m_bar.severity() == Severity::Note)
        return false;
    m_bar.showMessage(Severity::Note, text);
    return true;
}

void ValueNote::offerHex()
{
    connect(m_bar.addButton(tr("Edit as Hex"), QStringLiteral("noteEditHex")), &QPushButton::clicked, this,
            &ValueNote::hexRequested);
}

void ValueNote::offerFile()
{
    connect(m_bar.addButton(tr("Save to File…"), QStringLiteral("noteSaveFile")), &QPushButton::clicked, this,
            &ValueNote::saveToFileRequested);
}

void ValueNote::offerCharsets(const Encoding &used)
{
    QPushButton *const button = m_bar.addButton(tr("Character Set…"), QStringLiteral("noteCharsets"));
    connect(button, &QPushButton::clicked, this, [this, button, used] {
        auto *const menu = new QMenu(&m_bar); // a choice removes the button
        menu->setAttribute(Qt::WA_DeleteOnClose);
        fillCharsetMenu(*menu, used, [this](const Encoding &chosen) { emit encodingChosen(chosen); });
        menu->popup(button->mapToGlobal(QPoint(0, button->height())));
    });
}

void ValueNote::sayNotUtf8(const Encoding &used)
{
    if (std::exchange(m_wrappers, used.wrappers) != used.wrappers)
        m_bar.dismiss(); // the same words can stand for other wrappers
    if (say(tr("This value is not UTF-8. If it is text, choose its character set.")))
        offerCharsets({"binary", used.wrappers});
}

void ValueNote::sayNotDecrypted(DecryptionProblem problem, const QByteArray &key)
{
    if (!say(ObjectText::notDecrypted(m_reader.decoded().value, key)) || !m_offersEncryptionFile)
        return;
    if (const QPushButton *const choose = addEncryptionFileButton(m_bar, problem))
        connect(choose, &QPushButton::clicked, this, &ValueNote::encryptionFileRequested);
}

void ValueNote::sayNotDecoded()
{
    const DecodingError error = m_reader.error().value_or(DecodingError());
    const QString text = DecodingText::notDecoded(error);
    if (error.problem == DecodingProblem::Repetitive) { // no byte is wrong
        if (say(text))
            offerHex();
        return;
    }
    const bool hasPlace = m_reader.decoded().value.layers.size() == 1 &&
                          error.problem != DecodingProblem::NoSchema &&
                          error.problem != DecodingProblem::Encrypted;
    const ValueText &shown = m_reader.decoded();
    if (!say(shown.text.isEmpty()                          ? text
             : shown.value.encoding.format == "kubernetes" ? tr("%1 The readable part is shown.").arg(text)
                                                           : tr("%1 The original text is shown.").arg(text)))
        return;
    if (charsetNamed(error.step))
        offerCharsets(m_reader.decoded().value.encoding);
    if (!hasPlace)
        return;
    connect(m_bar.addButton(tr("Go to Error"), QStringLiteral("noteShowPlace")), &QPushButton::clicked, this,
            [this, error] { emit placeRequested(error); });
}

void ValueNote::sayCut(const CodeEditor &editor)
{
    const QByteArray bytes = editor.bytes();
    const bool mayBeCut = &editor == &m_reader && bytes.size() >= longestText;
    const QString excess =
        bytes.size() > CodeEditor::largestValue
            ? beyondLimitSentence(mayBeCut ? -1 : bytes.size(), CodeEditor::largestValue)
            : tr("It has %1 lines; the limit is %2.")
                  .arg(formatNumber(bytes.count('\n') + 1), formatNumber(CodeEditor::mostLines));
    if (!say(tr("This text is too large to edit, and only its beginning is shown. %1").arg(excess)))
        return;
    offerHex();
    offerFile();
}

void ValueNote::sayObstacle(const CodeEditor &editor)
{
    const QString offset = formatNumber(editor.obstacleOffset());
    const bool isInvalid = editor.obstacle() == TextObstacle::InvalidUtf8;
    const QString text =
        isInvalid ? tr("Byte %1 is not UTF-8, so this value cannot be edited as text.")
                  : tr("Byte %1 starts a special character, so this value cannot be edited as text.");
    if (!say(text.arg(offset)))
        return;
    offerHex();
    if (isInvalid && &editor == &m_text)
        offerCharsets({"binary"});
}

/// Until update(), which comes when everything is loaded.
void ValueNote::sayLoading()
{
    m_bar.showMessage(Severity::Note, tr("The value cannot be edited until it has loaded."));
}

void ValueNote::sayPasteLevelled()
{
    m_bar.showMessage(Severity::Note, tr("Pasted line endings were converted to match the value."));
}

void ValueNote::sayMasked()
{
    if (say(tr("This value is masked. To edit it, choose Show Secret (%1).")
                .arg(MaskView::revealSecretShortcut().toString(QKeySequence::NativeText))))
        connect(m_bar.addButton(tr("Show Secret"), QStringLiteral("noteShowSecret")), &QPushButton::clicked,
                this, &ValueNote::showSecretRequested);
}

void ValueNote::sayUnrecognizedMask()
{
    m_bar.showMessage(Severity::Warning, tr("After this edit, a masked secret is no longer recognized. "
                                            "Once the edit is saved, it is shown in the clear."));
}

void ValueNote::sayPasteRefused(qint64 bytes, qint64 limit)
{
    const QString text = limit == CodeEditor::largestPaste
                             ? tr("The text is too large to paste. %1 Load the value from a file instead.")
                             : tr("Not pasted: with this text, the value is too large to edit. %1");
    m_bar.showMessage(Severity::Warning, text.arg(beyondLimitSentence(bytes, limit)));
}

void ValueNote::sayCharacterRefused(const DecodingError &error)
{
    m_bar.showMessage(Severity::Warning, DecodingText::notInserted(error));
}

} // namespace etcdscope
