// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/key/keyfooter.h"

#include "core/edit/keyspace.h"
#include "core/edit/openkey.h"
#include "core/values/difference.h"
#include "core/values/encryption.h"
#include "ui/keys/keyactions.h"
#include "ui/values/valueeditor.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/format.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/storetext.h"

#include <QAction>
#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int passingTime = 4'000; // milliseconds
constexpr int draftDotSize = 8;

qsizetype changedBytes(const QByteArray &base, const QByteArray &value)
{
    const CommonEnds ends = commonEndsOf(base, value);
    return std::max(base.size(), value.size()) - ends.start - ends.tail;
}

} // namespace

KeyFooter::KeyFooter(const OpenKey &key, ValueEditor &editor, const KeyActions &actions, QWidget *parent)
    : FrameRow(Kind::Actions, parent)
    , m_key(key)
    , m_editor(&editor)
    , m_note(new CutLabel(this))
{
    setObjectName(QStringLiteral("keyFooter"));
    m_note->setObjectName(QStringLiteral("keyNote"));
    auto *const revert = new QPushButton(tr("Discard"), this);
    revert->setObjectName(QStringLiteral("revertButton"));
    auto *const save = new QPushButton(tr("Save…"), this);
    save->setObjectName(QStringLiteral("saveButton"));
    setButtonRole(*save, ButtonRole::Main);
    auto *const stage = new QPushButton(tr("Stage"), this);
    stage->setObjectName(QStringLiteral("stageButton"));
    parts().addWidget(m_note, 1);
    parts().addWidget(revert);
    parts().addWidget(stage);
    parts().addWidget(save);
    follow(*revert, *actions.revert);
    setTabOrder(revert, stage);
    follow(*stage, *actions.stage);
    follow(*save, *actions.save);

    m_passingTime.setSingleShot(true);
    m_passingTime.setInterval(passingTime);
    connect(&m_passingTime, &QTimer::timeout, this, [this] {
        m_passing.clear();
        updateNote();
    });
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
    m_note->setText(noteText());
    m_note->setToolTip(plainToolTip(m_note->text()));
    m_note->setContentsMargins(m_key.draft() || m_editor->isBlocked() ? 2 * draftDotSize + 2 : 0, 0, 0, 0);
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
    if (!m_editor->problem().isEmpty())
        return glyphIcon(Glyph::Error)
            .paint(&painter, QStyle::alignedRect(layoutDirection(), Qt::AlignVCenter, {14, 14}, note));
    painter.drawEllipse(QStyle::visualRect(
        layoutDirection(), note,
        QRect(note.left(), note.center().y() - draftDotSize / 2 + 1, draftDotSize, draftDotSize)));
}

QString KeyFooter::noteText()
{
    if (m_key.isWriting())
        return tr("Saving…");
    const Draft *draft = m_key.draft();
    if (!m_editor->problem().isEmpty() && (draft || m_editor->isBlocked()))
        return m_editor->problem();
    if (!draft && m_passing.isEmpty() && !m_key.mayWrite())
        return tr("This user may not write this key");
    if (!draft)
        return m_passing;
    if (!m_key.mayWrite())
        return tr("Not saved: this user may not write this key");
    const WorkKeeper *const keeper = m_key.keys().workKeeper();
    if (keeper && keeper->secrets().withholds(*draft))
        return tr("Not saved, and kept only in this tab");
    return draft->base.modRevision == 0 ? tr("Not saved: new key") : changedText(*draft);
}

QString KeyFooter::changedText(const Draft &draft)
{
    // One typed character changes all of a cipher text, and lengths far before it in a binary format.
    const Encoding &encoding = m_editor->encoding();
    const bool isEditedAsStored =
        encoding.wrappers.isEmpty() &&
        QByteArrayList{"", "text", "binary", "json", "yaml"}.contains(encoding.format);
    if (!isEditedAsStored || isEncrypted(draft.base.value) || isEncrypted(draft.value))
        return tr("Not saved");
    // Facts change often, and counting takes some ms for 10 MiB.
    if (!m_measuredBase.isSharedWith(draft.base.value) || !m_measured.isSharedWith(draft.value)) {
        m_measuredBase = draft.base.value;
        m_measured = draft.value;
        m_changed = changedBytes(m_measuredBase, m_measured);
    }
    if (m_editor->isHolding() && m_changed == 0)
        return tr("Not saved"); // counted when typing pauses
    return m_changed == 1 ? tr("Not saved: 1 byte changed")
                          : tr("Not saved: %1 bytes changed").arg(formatNumber(m_changed));
}

} // namespace etcdscope
