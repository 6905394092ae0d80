// SPDX-License-Identifier: Apache-2.0
#include "ui/values/valuenote.h"

#include "ui/values/credentialtext.h"
#include "ui/values/decodingtext.h"
#include "ui/values/valuereader.h"
#include "ui/values/valueviewer.h"
#include "ui/widgets/codeeditor.h"
#include "ui/widgets/format.h"
#include "ui/widgets/messagebar.h"

#include <QPushButton>

namespace etcdscope {

ValueNote::ValueNote(MessageBar &bar, const CodeEditor &text, const ValueReader &reader, QObject *parent)
    : QObject(parent)
    , m_bar(bar)
    , m_text(text)
    , m_reader(reader)
{
}

void ValueNote::update(const ValueViewer &viewer, qint64 size, bool isLocked)
{
    const bool isText = viewer.id == textViewer;
    if (viewer.decodes() && m_reader.error()) {
        sayNotDecoded();
    } else if (isLocked) {
        if (say(tr(
                "Read-only: the Kubernetes API server owns this object. An edit here bypasses its checks.")))
            connect(m_bar.addButton(tr("Edit Anyway"), QStringLiteral("noteUnlock")), &QPushButton::clicked,
                    this, &ValueNote::unlockRequested);
    } else if (isText && m_text.isTruncated()) {
        sayCut(size);
    } else if (viewer.decodes() && m_reader.isTruncated()) {
        if (say(tr("The formatted value is too large. Only the beginning is shown.")))
            offerFile();
    } else if (isText && m_text.obstacle() != TextObstacle::None) {
        sayObstacle(m_text);
    } else if (viewer.decodes() && m_reader.obstacle() != TextObstacle::None) {
        sayObstacle(m_reader);
    } else if (viewer.decodes() && m_reader.decoded().value.encoding.format == "flatbuffers" &&
               !m_reader.decoded().isEditable) {
        (void)say(tr("Without a schema, the types of the fields are guessed, and they cannot be edited."));
    } else {
        m_bar.dismiss();
    }
}

void ValueNote::sayOfCredential(const CredentialText &credential)
{
    if (credential.note.isEmpty())
        m_bar.dismiss();
    else if (m_bar.isHidden() || m_bar.text() != credential.note)
        m_bar.showMessage(credential.isWarning ? MessageBar::Severity::Warning
                                               : MessageBar::Severity::Information,
                          credential.note);
}

/// False when the bar says just that already, with its buttons.
bool ValueNote::say(const QString &text)
{
    if (!m_bar.isHidden() && m_bar.text() == text && m_bar.severity() == MessageBar::Severity::Information)
        return false;
    m_bar.showMessage(MessageBar::Severity::Information, text);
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
    if (!say(m_reader.decoded().text.isEmpty() ? text : tr("%1 The original text is shown.").arg(text)) ||
        !hasPlace)
        return;
    connect(m_bar.addButton(tr("Go to Error"), QStringLiteral("noteShowPlace")), &QPushButton::clicked, this,
            [this, error] { emit placeRequested(error); });
}

void ValueNote::sayCut(qint64 size)
{
    const QString text =
        size > CodeEditor::largestValue
            ? tr("Too large to edit as text. Only the beginning of %1 is shown.").arg(formatSize(size))
            : tr("Values with more than %1 lines cannot be edited as text. Only the beginning of %2 is "
                 "shown.")
                  .arg(formatNumber(CodeEditor::mostLines), formatSize(size));
    if (!say(text))
        return;
    offerHex();
    offerFile();
}

void ValueNote::sayObstacle(const CodeEditor &editor)
{
    const QString offset = formatNumber(editor.obstacleOffset());
    QString text;
    switch (editor.obstacle()) {
    case TextObstacle::InvalidUtf8:
        text = tr("Byte %1 is not UTF-8, so this value cannot be edited as text.").arg(offset);
        break;
    case TextObstacle::MixedLineEndings:
        text =
            tr("This value mixes line endings (from byte %1), so it cannot be edited as text.").arg(offset);
        break;
    default:
        text = tr("Byte %1 starts a special character, so this value cannot be edited as text.").arg(offset);
        break;
    }
    if (say(text))
        offerHex();
}

/// Until update(), which comes when everything is loaded.
void ValueNote::sayLoading()
{
    m_bar.showMessage(MessageBar::Severity::Information,
                      tr("The value is still loading. You can edit it once everything is here."));
}

void ValueNote::sayPasteLevelled()
{
    m_bar.showMessage(MessageBar::Severity::Information,
                      tr("The line endings of the pasted text were changed to match the value."));
}

void ValueNote::sayPasteRefused(qint64 bytes)
{
    m_bar.showMessage(
        MessageBar::Severity::Warning,
        tr("%1 is too much to paste as text. Load the value from a file instead.").arg(formatSize(bytes)));
}

} // namespace etcdscope
