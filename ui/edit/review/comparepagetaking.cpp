// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/review/comparepage.h"

#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/kubernetes/secretmarks.h"
#include "ui/edit/values/secretbutton.h"
#include "ui/text/decodingtext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/pendingtext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/editor/rowtextview.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QTextBlock>

#include <algorithm>

namespace etcdscope {

QWidget *ComparePage::buildFooter()
{
    auto *const footer = new FrameRow(FrameRow::Kind::Actions, this);
    m_position = new CutLabel(this);
    m_position->setObjectName(QStringLiteral("comparePosition"));
    footer->parts().addWidget(m_position, 1);
    const auto add = [this, footer](const QString &text, const char *name, const std::function<void()> &act) {
        auto *const button = new QPushButton(text, this);
        button->setObjectName(QLatin1String(name));
        footer->parts().addWidget(button);
        connect(button, &QPushButton::clicked, this, act);
        return button;
    };
    m_previous = add(tr("Previous"), "comparePrevious", [this] { goToChange(m_chosen.first - 1); });
    m_previous->setShortcut(Qt::SHIFT | Qt::Key_F7);
    m_next = add(tr("Next"), "compareNext", [this] { goToChange(m_chosen.end()); });
    m_next->setShortcut(Qt::Key_F7);
    m_sides[0].take = add({}, "compareToLeft", [this] { takeTo(0); });
    m_sides[1].take = add({}, "compareToRight", [this] { takeTo(1); });
    for (const Side &side : m_sides)
        connect(side.rows, &RowTextView::cursorPositionChanged, this,
                [this, &side] { chooseAtCursor(*side.rows); });
    updateTaking();
    return footer;
}

void ComparePage::findChanges()
{
    const QList<TextRow> &rows = m_sides[0].rows->rows();
    bool isInside = false; // whether the last row that was not a heading belongs to a change
    for (qsizetype row = 0; row < rows.size(); ++row) {
        if (rows[row].kind == RowKind::Heading)
            continue;
        if (rows[row].kind != RowKind::Plain && !isInside)
            m_changes += LineRange{row, 0};
        isInside = rows[row].kind != RowKind::Plain;
        if (isInside)
            m_changes.last().count = row + 1 - m_changes.last().first;
    }
}

void ComparePage::goToChange(qsizetype change)
{
    if (m_changes.isEmpty())
        return;
    change = (change + m_changes.size()) % m_changes.size();
    for (const Side &side : m_sides)
        side.rows->goToRow(int(m_changes[change].first));
    m_chosen = {change, 1};
    updateTaking();
}

void ComparePage::chooseAtCursor(const RowTextView &rows)
{
    const auto rowAt = [&rows](int position) { return rows.document()->findBlock(position).blockNumber(); };
    const QTextCursor cursor = rows.textCursor();
    const auto first =
        std::ranges::upper_bound(m_changes, rowAt(cursor.selectionStart()), {}, &LineRange::end);
    const auto end = std::ranges::upper_bound(m_changes, rowAt(cursor.selectionEnd()), {}, &LineRange::first);
    if (first < end)
        m_chosen = {first - m_changes.begin(), end - first};
    updateTaking();
}

QByteArray ComparePage::keyOf(const Side &side)
{
    return readTypedKey(side.key->text()).bytes;
}

SharedChange ComparePage::stagedOf(const Side &side) const
{
    return keysOf(side) && !side.isPast() ? keysOf(side)->stage().find(keyOf(side)) : nullptr;
}

bool ComparePage::Side::isPast() const
{
    return !revision->isHidden() && !revision->text().trimmed().isEmpty();
}

bool ComparePage::Side::showsStaged() const
{
    return isRead && staged && staged->write.partner.isEmpty() &&
           staged->write.expected.value_or(Entry()).modRevision == entry.value_or(Entry()).modRevision;
}

std::optional<QByteArray> ComparePage::Side::value() const
{
    if (showsStaged())
        return staged->write.valueAfter();
    return entry ? std::optional(entry->value) : std::nullopt;
}

QString ComparePage::objectionTo(size_t target) const
{
    const Side &to = m_sides[target];
    const Side &from = m_sides[1 - target];
    const bool hasBothSides = to.isRead && from.isRead && keysOf(to) && keysOf(from);
    const bool sidesDiffer = !m_changes.isEmpty() || to.value().has_value() != from.value().has_value();
    if (!hasBothSides || m_isComparing || !sidesDiffer)
        return tr("There is no change to copy.");
    if (!keysOf(to)->store().features().changes)
        return unchangeableText();
    if (to.isPast())
        return tr("A past revision cannot be changed.");
    if (keysOf(to)->drafts().contains(keyOf(to)))
        return tr("Save or discard your edit first.");
    if (to.staged != stagedOf(to) || (to.staged && !to.showsStaged()))
        return tr("Apply or unstage the staged change of this key first.");
    // Refuse to copy a deletion from a damaged file: the missing key may be lost rather than deleted.
    if (!from.value())
        return absenceText(keysOf(from)->store().features().completeness);
    return !m_secret->isHidden() && !m_secret->showsValues() ? tr("Choose Show Values first.") : QString();
}

void ComparePage::updateTaking()
{
    const QString count = formatNumber(m_changes.size());
    m_position->setText(m_changes.isEmpty() ? QString()
                        : m_chosen.count > 1
                            ? tr("%1 of %2 changes").arg(formatNumber(m_chosen.count), count)
                            : tr("Change %1 of %2").arg(formatNumber(m_chosen.first + 1), count));
    m_previous->setEnabled(!m_changes.isEmpty());
    m_next->setEnabled(!m_changes.isEmpty());
    const std::array copies{tr("Copy to Left"), tr("Copy to Right")};
    const std::array deletions{tr("Stage Deletion on Left"), tr("Stage Deletion on Right")};
    for (const size_t i : {0, 1}) {
        const Side &side = m_sides[i];
        const bool deletes = side.value() && m_sides[1 - i].isRead && !m_sides[1 - i].value();
        const QString objection = objectionTo(i);
        side.take->setText(deletes ? deletions[i] : copies[i]);
        side.take->setEnabled(objection.isEmpty());
        side.take->setToolTip(plainToolTip(
            objection.isEmpty() ? tr("Stages this in Changes. Nothing is written yet.") : objection));
        const qsizetype first = m_changes.value(m_chosen.first).first;
        side.rows->setMarkedRows(int(first), int(m_changes.value(m_chosen.end() - 1).end()));
    }
}

void ComparePage::takeTo(size_t target)
{
    if (const QString objection = objectionTo(target); !objection.isEmpty())
        return m_message->showMessage(Severity::Note, objection);
    if (!m_sides[1 - target].value())
        return stageIn(m_sides[target], std::nullopt);
    m_taking = onWorker(
        this,
        [pair = m_pair, target, chosen = m_chosen] {
            const auto isSecret = [&pair](size_t side) {
                return maskedSecret(pair.values[side], withoutSecretRules(pair.encodings[side])).has_value();
            };
            return std::pair(pair.copyChangesTo(target, chosen), isSecret(0) || isSecret(1));
        },
        [this, target](const std::pair<std::optional<EncodedValue>, bool> &result) {
            const auto &[taken, hasSecretObject] = result;
            const Side &to = m_sides[target];
            QString refusal = objectionTo(target);
            if (!taken)
                refusal = tr("Changes cannot be copied in this format.");
            else if (taken->error)
                refusal = tr("Nothing was staged. %1. Select several changes to copy them together.")
                              .arg(DecodingText::damage(*taken->error));
            // Outside a Secret, the staged data would not be recognized, and would be stored on disk.
            else if (hasSecretObject && !isAnySecret(keyOf(to), taken->bytes))
                refusal = tr("The data of a Secret can only be copied to another Secret.");
            else if (refusal.isEmpty())
                refusal = valueProblem(keysOf(to)->store().features(), taken->bytes);
            refusal.isEmpty() ? stageIn(to, taken->bytes)
                              : m_message->showMessage(Severity::Critical, refusal);
        });
}

void ComparePage::stageIn(const Side &side, const std::optional<QByteArray> &value)
{
    const Source source = m_sources.value(side.source->currentIndex());
    PendingChanges &pending = source.keys->pending();
    PendingChanges::Put put;
    if (value) {
        const std::optional<Entry> &other = m_sides[&side == m_sides.data() ? 1 : 0].entry;
        Write write = side.entry ? Write::save(*side.entry, *value) : Write::create(keyOf(side), *value);
        write.isVerbatim = !side.entry && other && other->value == *value;
        put = pending.put({write}, side.staged ? StagedChanges{side.staged} : StagedChanges());
    } else if (side.entry) {
        put = pending.put({Write::remove(*side.entry)});
    } else {
        pending.discardStaged([&side](const StagedChange &change) { return &change == side.staged.get(); });
    }
    if (!put.blockedKey.isEmpty() || put.leftOut > 0)
        return m_message->showMessage(Severity::Warning, PendingText::stagingBlockedSentence(keyOf(side)));
    m_message->showMessage(Severity::Note, tr("Staged in %1: %2").arg(source.name, shortName(keyOf(side))));
    connect(m_message->addButton(tr("Review and Apply"), QStringLiteral("compareReview")),
            &QPushButton::clicked, source.keys, source.showStage);
    side.rows->setFocus(Qt::OtherFocusReason); // the clicked button is disabled during compare()
    m_wantsChange = true;
    compare();
}

} // namespace etcdscope
