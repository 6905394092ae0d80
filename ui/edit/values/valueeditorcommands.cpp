// SPDX-License-Identifier: Apache-2.0
// The commands of ValueEditor.
#include "ui/edit/values/valueeditor.h"

#include "core/base/async/onworker.h"
#include "core/values/content/json/jsonformat.h"
#include "ui/edit/values/gotolinebar.h"
#include "ui/edit/values/valuebar.h"
#include "ui/edit/values/valueproblems.h"
#include "ui/edit/values/valuereader.h"
#include "ui/text/decodingtext.h"
#include "ui/widgets/messagebar.h"

#include <QBoxLayout>

#include <algorithm>

namespace etcdscope {

namespace {

// Up to this many bytes, formatting JSON or converting line endings edits the text in place. A longer text is
// reloaded piece by piece.
constexpr qsizetype maxRewrittenAtOnce = 128 * 1024;

} // namespace

CodeEditor *ValueEditor::textEditor() const
{
    return qobject_cast<CodeEditor *>(shownWidget());
}

QString ValueEditor::whyUnavailable(EditorCommand command) const
{
    if (changesOptions(command))
        return {};
    if (command == EditorCommand::GoToError)
        return m_document.problems().isEmpty() ? tr("No problems were found in this value.") : QString();
    if (!textEditor())
        return tr("The value is not shown as text.");
    if (editsText(command) && m_editable && isWhollyMasked())
        return tr("Show the secret first.");
    return editsText(command) && textEditor()->isReadOnly() ? tr("This text is read-only.") : QString();
}

void ValueEditor::run(EditorCommand command)
{
    flush();
    if (!m_problems->isCurrent())
        m_problems->checkNow();
    if (const QString reason = whyUnavailable(command); !reason.isEmpty())
        return showRefusal(reason);
    if (command == EditorCommand::GoToLine)
        return askForLine();
    focusViewer();
    if (command == EditorCommand::GoToError)
        goToProblem();
    else if (command == EditorCommand::FormatJson || command == EditorCommand::MinifyJson)
        rewriteJson(command);
    else
        shownText()->run(command);
}

/// Shows why a command cannot run. The message stays until the next edit.
void ValueEditor::showRefusal(const QString &reason)
{
    m_noteBar->showMessage(Severity::Note, reason);
    connect(this, &ValueEditor::edited, this, &ValueEditor::updateNote, Qt::SingleShotConnection);
}

void ValueEditor::askForLine()
{
    if (!m_lineBar) {
        m_lineBar = new GoToLineBar(this);
        static_cast<QBoxLayout *>(layout())->insertWidget(1, m_lineBar);
        connect(m_lineBar, &GoToLineBar::chosen, this, [this](int line, int column) {
            CodeEditor *const text = shownText();
            text->goTo(text->isLoading() ? line : std::min(line, text->lineCount()), column);
        });
        connect(m_lineBar, &GoToLineBar::closeRequested, this, [this] {
            focusViewer();
            m_lineBar->hide();
        });
    }
    m_lineBar->open(shownText()->lineCount());
}

void ValueEditor::convertLineEndings(LineEnding ending)
{
    flush();
    CodeEditor *const text = textEditor();
    if (!text || text->isReadOnly())
        return;
    const QByteArray converted = toBytes(toTextForm(text->bytes()).text, ending);
    if (converted == text->bytes())
        return;
    if (text == m_text && converted.size() > maxRewrittenAtOnce)
        replaceValue(converted);
    else
        text->rewrite(converted);
}

/// Formats or minifies the JSON in the document. Changing only the formatted view's text would not be saved.
void ValueEditor::rewriteJson(EditorCommand command)
{
    if (isBlocked())
        return goToProblem();
    const auto work =
        [value = m_document.bytes(), used = m_document.expectedEncoding().withKeysOf(chosenEncoding()),
         style = command == EditorCommand::FormatJson ? JsonLayout::Indented : JsonLayout::Minified,
         indent = shownText()->indentation().unit().toUtf8()] {
            return formatJson(value, used, style, indent);
        };
    if (m_document.bytes().size() <= maxRewrittenAtOnce && m_document.expectedEncoding().wrappers.isEmpty())
        return takeRewrittenJson(work());
    m_bar->setRemark(tr("formatting…"));
    // Typing or opening another value cancels m_committing, so a late result cannot overwrite either.
    m_committing = onWorker(this, work, [this](const EncodedValue &json) { takeRewrittenJson(json); });
}

void ValueEditor::takeRewrittenJson(const EncodedValue &json)
{
    updateDetection();
    if (json.error)
        return m_document.problems().value(0).error.line > 0
                   ? goToProblem()
                   : showRefusal(DecodingText::notDecoded(*json.error));
    // Do not change a hidden editor: the user may be confirming a diff of its current value.
    if (json.bytes == m_document.bytes() || !m_editable || !isVisible())
        return;
    const bool isStoredAsText = m_document.isRecoded() || detectValue(json.bytes).format == ValueFormat::Json;
    if (m_viewer.id == textViewer &&
        std::max(m_document.bytes().size(), json.bytes.size()) <= maxRewrittenAtOnce)
        return m_text->rewrite(json.bytes);
    replaceValue(json.bytes);
    if (isStoredAsText && m_viewer.id == decodedViewer)
        chooseViewer(textViewer);
}

} // namespace etcdscope
