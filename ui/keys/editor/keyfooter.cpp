// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/keyfooter.h"

#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "core/values/content/compare/changedlines.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/valuetext.h"
#include "core/values/kubernetes/valuemarks.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/text/storetext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/commandplaces.h"

#include <QAction>
#include <QHBoxLayout>
#include <QMouseEvent>
#include <QPainter>
#include <QPushButton>
#include <QStyle>

namespace etcdscope {

namespace {

constexpr int passingTime = 4'000; // milliseconds
constexpr int draftDotSize = 8;
constexpr qsizetype maxCountedAtOnce = 8 * 1024; // bytes

/// Counts in the text that the user sees. Returns 0 if that is not possible.
qsizetype changedLinesOf(const QByteArray &base, const QByteArray &value, const Encoding &encoding,
                         bool isFormatted)
{
    const Encoding shown{isFormatted ? encoding.format : "text", encoding.wrappers};
    if (shown.isBare("text"))
        return countChangedLines(base, value).value_or(0);
    const std::optional<QByteArray> before = comparedText(base, shown);
    const std::optional<QByteArray> after = comparedText(value, shown);
    return before && after ? countChangedLines(*before, *after).value_or(0) : 0;
}

} // namespace

KeyFooter::KeyFooter(const OpenKey &key, ValueEditor &editor, const CommandPlaces &actions, QWidget *parent)
    : FrameRow(Kind::Actions, parent)
    , m_key(key)
    , m_editor(&editor)
    , m_formats(new QHBoxLayout)
    , m_note(new CutLabel(this))
    , m_status(new CutLabel(this))
    , m_discard(new QPushButton(tr("Discard"), this))
    , m_stage(new QPushButton(tr("Stage"), this))
{
    setObjectName(QStringLiteral("keyFooter"));
    m_note->setObjectName(QStringLiteral("keyNote"));
    m_status->setObjectName(QStringLiteral("keyTextStatus"));
    m_status->setForegroundRole(QPalette::PlaceholderText);
    m_status->setCursor(Qt::PointingHandCursor);
    m_discard->setObjectName(QStringLiteral("revertButton"));
    auto *const save = new QPushButton(tr("Save…"), this);
    save->setObjectName(QStringLiteral("saveButton"));
    setButtonRole(*save, ButtonRole::Main);
    m_stage->setObjectName(QStringLiteral("stageButton"));
    parts().addWidget(m_note, 100); // up to the width of its text; the format gets the rest
    parts().addWidget(m_status, 100);
    parts().addLayout(m_formats, 1);
    parts().addWidget(m_discard);
    parts().addWidget(m_stage);
    parts().addWidget(save);
    follow(*m_discard, *actions.actionAt(CommandPlace::Discard));
    follow(*m_stage, *actions.actionAt(CommandPlace::Stage));
    follow(*save, *actions.actionAt(CommandPlace::Save));

    m_passingTime.setSingleShot(true);
    m_passingTime.setInterval(passingTime);
    connect(&m_passingTime, &QTimer::timeout, this, [this] {
        m_passing.clear();
        updateNote();
    });
    m_statusUpdate.setSingleShot(true); // the cursor also moves in the middle of an edit
    connect(&m_statusUpdate, &QTimer::timeout, this, &KeyFooter::updateStatus);
    connect(&m_key.keys().drafts(), &DraftStore::keptChanged, this, &KeyFooter::updateNote);
    setEditor(editor);
}

void KeyFooter::setEditor(ValueEditor &editor)
{
    m_editor->disconnect(&m_statusUpdate);
    m_editor = &editor;
    connect(m_editor, &ValueEditor::statusChanged, &m_statusUpdate, qOverload<>(&QTimer::start));
    m_statusUpdate.start();
}

void KeyFooter::updateStatus()
{
    const CodeEditor *const text = m_editor->textEditor();
    const bool hasCursor = text && m_editor->isVisibleTo(parentWidget());
    const TextPosition cursor =
        hasCursor ? text->shownPositionAt(text->textCursor().position()) : TextPosition();
    const QString words = tr("Ln %1, Col %2");
    m_status->setText(hasCursor ? words.arg(cursor.line).arg(cursor.column) : QString());
    // There is room for two digits each, so that the format seldom moves while the user types.
    const int widest = fontMetrics().horizontalAdvance(
        words.arg(std::max(cursor.line, 10)).arg(std::max(cursor.column, 10)));
    m_status->setMaximumWidth(hasCursor ? widest + 6 : 1);
}

/// The button triggers the action, is available with it, and says the same reason when it is not.
void KeyFooter::follow(QPushButton &button, QAction &action)
{
    const auto update = [&button, &action] {
        button.setEnabled(action.isEnabled());
        button.setToolTip(action.toolTip());
    };
    button.setAutoDefault(false);
    connect(&button, &QPushButton::clicked, &action, &QAction::trigger);
    connect(&action, &QAction::changed, &button, update);
    update();
}

void KeyFooter::sayPassing(const QString &text)
{
    m_passing = text;
    m_passingTime.start();
    updateNote();
}

void KeyFooter::updateNote()
{
    const bool isEdited = m_key.draft() || m_editor->isHolding() || m_editor->isBlocked();
    m_discard->setVisible(isEdited);
    m_stage->setVisible(isEdited);
    m_note->setText(noteText());
    m_note->setFallback(m_key.draft() && !m_key.isWriting() ? tr("Edited") : m_note->text());
    m_note->setToolTip(plainToolTip(m_note->text()));
    m_note->setContentsMargins(m_key.draft() || m_editor->isBlocked() ? 2 * draftDotSize + 2 : 0, 0, 0, 0);
    m_note->setMaximumWidth(m_note->text().isEmpty() ? 1 : m_note->sizeHint().width() + 12);
    update();
}

/// An unsaved edit has the same dot here as in the tree.
void KeyFooter::paintEvent(QPaintEvent *event)
{
    FrameRow::paintEvent(event);
    if (!m_key.draft() && !m_editor->isBlocked())
        return;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(palette().color(QPalette::Active, QPalette::Highlight));
    const QRect note = m_note->geometry();
    painter.drawEllipse(QStyle::visualRect(
        layoutDirection(), note,
        QRect(note.left(), note.center().y() - draftDotSize / 2 + 1, draftDotSize, draftDotSize)));
}

QString KeyFooter::noteText()
{
    if (m_key.isWriting())
        return tr("Saving…");
    const Draft *draft = m_key.draft();
    if (m_editor->isBlocked())
        return tr("Not saved");
    if (!draft && m_passing.isEmpty() && !m_key.mayWrite())
        return tr("No write permission");
    if (!draft)
        return m_passing;
    if (!m_key.mayWrite())
        return tr("Not saved: no write permission");
    const WorkKeeper *const keeper = m_key.keys().workKeeper();
    if (keeper && keeper->secrets().withholds(*draft))
        return tr("Not saved, kept only in this tab");
    return draft->base.modRevision == 0 ? tr("Not saved: new key") : changedText(*draft);
}

QString KeyFooter::changedText(const Draft &draft)
{
    if (draft.value == draft.base.value) // as long as an external editor has saved nothing
        return tr("Being edited");
    // One typed character changes all of a cipher text, and lengths far before it in a binary format.
    const Encoding &encoding = m_editor->encoding();
    const bool hasLines = QByteArrayList{"text", "json", "yaml"}.contains(encoding.format);
    if (!hasLines || isEncrypted(draft.base.value) || isEncrypted(draft.value))
        return tr("Not saved");
    countLines(draft);
    return m_changed > 0 ? tr("%Ln line(s) changed", nullptr, int(m_changed)) : tr("Not saved");
}

/// Until a worker has counted a large value, the previous number stays.
void KeyFooter::countLines(const Draft &draft)
{
    const bool isFormatted = m_editor->showsFormatted();
    if (!m_measuredBase.isSharedWith(draft.base.value))
        m_changed = 0;
    else if (m_measured.isSharedWith(draft.value) && m_measuredFormatted == isFormatted)
        return;
    m_measuredBase = draft.base.value;
    m_measured = draft.value;
    m_measuredFormatted = isFormatted;
    m_counting.cancel();
    const auto count = [base = m_measuredBase, value = m_measured, encoding = m_editor->encoding(),
                        isFormatted] { return changedLinesOf(base, value, encoding, isFormatted); };
    if (m_measuredBase.size() + m_measured.size() <= maxCountedAtOnce &&
        m_editor->encoding().wrappers.isEmpty()) {
        m_changed = count();
        return;
    }
    m_counting = onWorker(this, count, [this](qsizetype changed) {
        m_changed = changed;
        updateNote();
    });
}

/// A click on the cursor position asks for a line, as in other editors.
void KeyFooter::mousePressEvent(QMouseEvent *event)
{
    if (event->button() == Qt::LeftButton && m_editor->textEditor() && m_editor->isVisible() &&
        m_status->geometry().contains(event->pos()))
        m_editor->run(EditorCommand::GoToLine);
}

} // namespace etcdscope
