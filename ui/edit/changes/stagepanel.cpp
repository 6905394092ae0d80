// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/changes/stagepanel.h"

#include "core/connections/session/link.h"
#include "core/values/content/valuetext.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/changes/changetext.h"
#include "ui/edit/review/stagedreview.h"
#include "ui/edit/values/linecache.h"
#include "ui/edit/values/objecttext.h"
#include "ui/text/keytext.h"
#include "ui/text/pendingtext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/fields/typedtext.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/sheets/effectsheet.h"
#include "ui/workspace/sheets/sheetstack.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

#include <QComboBox>
#include <QCoreApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QList>
#include <QPalette>
#include <QPushButton>

#include <algorithm>
#include <vector>

namespace etcdscope {

StagePanel::StagePanel(Link &link, WriteTarget &target, SheetStack &sheets, QWidget *parent)
    : QWidget(parent)
    , m_keys(link.keys())
    , m_target(target)
    , m_sheets(sheets)
    , m_head(new FrameRow(FrameRow::Kind::Head, this))
    , m_title(new CutLabel(this))
    , m_lines(new LineCache(this))
    , m_list(new GroupedList({{tr("Key")}, {tr("Change"), 32}}, GroupedList::Lines::One,
                             std::bind_front(&StagePanel::cell, this), this))
    , m_hint(makeSentences(QStringLiteral("stageHint"), this))
{
    m_title->setObjectName(QStringLiteral("stageTitle"));
    makeBold(m_title);
    m_head->parts().setContentsMargins(12, 0, 8, 1);
    m_head->parts().addWidget(m_title, 1);
    m_list->setObjectName(QStringLiteral("stageList"));
    m_list->setAccessibleName(tr("Staged changes"));
    connect(m_lines, &LineCache::lineDecoded, m_list, &GroupedList::refresh);
    connect(&m_keys.drafts(), &DraftStore::keptChanged, m_list, &GroupedList::refresh);
    m_list->setHeaderHidden(true);
    m_list->setUniformRowHeights(true);
    m_hint->setContentsMargins(12, 8, 12, 8);
    m_hint->setForegroundRole(QPalette::PlaceholderText);
    m_hint->setText(tr("Choose Stage instead of Save to collect changes here."));
    framePage(*this, {.header = m_head, .content = m_list, .empty = m_hint, .footer = newLine(this)});
}

void StagePanel::addHeadButton(QWidget *button)
{
    m_head->parts().addWidget(button);
}

void StagePanel::setFirstInHead(QWidget &part)
{
    part.setContentsMargins(0, 0, 8, 0);
    m_head->parts().insertWidget(0, &part);
}

void StagePanel::refresh()
{
    m_lines->clear();
    m_all = m_keys.stage().changes();
    m_rows = m_all;
    if (m_keys.stage().counts().changes < m_all.size())
        m_rows.removeIf(std::mem_fn(&StagedChange::isNewName));
    m_list->setVisible(!m_rows.isEmpty());
    m_hint->setVisible(m_rows.isEmpty());
    const int rows = int(std::min<qsizetype>(m_rows.size(), 100)) * listRowHeight(fontMetrics());
    m_list->setMinimumHeight(std::min(rows, 3 * listRowHeight(fontMetrics())));
    setMaximumHeight(m_head->minimumHeight() + 3 +
                     (m_rows.isEmpty() ? 2 * fontMetrics().height() + 16 : rows));
    m_title->setText(m_rows.isEmpty() ? tr("Staged changes")
                                      : tr("%Ln staged change(s)", nullptr, int(m_rows.size())));
    // The rows come last: resizing the list would lay all of them out at once.
    if (constexpr qsizetype many = 20'000; m_rows.size() >= many)
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    std::vector<ListGroup> groups(1); // setRows() would copy the keys
    groups.front().rows.reserve(size_t(m_rows.size()));
    for (const SharedChange &change : std::as_const(m_rows))
        groups.front().rows.push_back(change->write.key);
    m_list->setGroups(std::move(groups));
}

void StagePanel::fill(ReviewPage &review)
{
    review.setTitle(tr("Changes to %1").arg(m_target.text()));
    review.nothing().setContent(
        tr("No staged changes"),
        tr("Review staged edits, new keys, deletions and renames here, then apply them together."));
    review.setItems(m_rows.size(), [this, rows = m_rows](qsizetype row) { return item(rows[row]); });
}

void StagePanel::selectFirstObstacle()
{
    const Stage &stage = m_keys.stage();
    if (stage.changes().isEmpty()) // the rows follow later
        return;
    const auto first = std::ranges::find_if(std::as_const(m_rows), [&](const SharedChange &change) {
        const SharedChange newName = stage.find(change->write.partner);
        return stage.isInConflict(*change) || stage.hasEndedLease(newName ? *newName : *change) ||
               denialOf(*change) != Denial::None;
    });
    if (first != m_rows.cend())
        m_list->select((*first)->write.key);
}

void StagePanel::drop(const QByteArray &key)
{
    if (m_keys.apply().isSending())
        return; // it would be written all the same
    const qsizetype row = placeOf(m_rows, key);
    if (const SharedChange next = m_rows.value(row + 1, m_rows.value(row - 1));
        next && m_list->current() == key)
        m_list->select(next->write.key);
    unstageAndReport(m_keys, m_sheets.message(),
                     [key](const StagedChange &change) { return change.write.key == key; });
}

void StagePanel::unstageAndReport(KeySpace &keys, MessageBar &bar,
                                  const std::function<bool(const StagedChange &)> &test)
{
    const qint64 chosen = std::ranges::count_if(
        keys.stage().changes(), [&test](const SharedChange &change) { return test(*change); });
    const bool hasIndexes = std::ranges::any_of(
        keys.stage().changes(), [](const SharedChange &change) { return !change->indexedRows.isEmpty(); });
    const PendingChanges::Unstaged unstaged = keys.pending().unstage(test);
    QStringList sentences{tr("Unstaged %Ln change(s).", nullptr, int(unstaged.changes))};
    if (unstaged.changes > chosen)
        sentences += hasIndexes ? tr("A row and its index entries are always unstaged together.")
                                : tr("That includes the deletion of a key that has the same value, and may "
                                     "be its last copy.");
    if (unstaged.edits > 0)
        sentences += tr("%Ln value(s) kept as unsaved edits.", nullptr, int(unstaged.edits));
    bar.showMessage(Severity::Note, sentences.join(u' '));
    connect(bar.addButton(tr("Undo"), QStringLiteral("undoUnstage")), &QPushButton::clicked, &keys, [&keys] {
        if (!keys.apply().isActive())
            keys.pending().undoStaging();
    });
}

Denial StagePanel::denialOf(const StagedChange &change) const
{
    return m_keys.stage().denialOf(change, m_target.writableKeys());
}

ListCell StagePanel::cell(const QByteArray &key, int column) const
{
    const SharedChange change = changeOf(m_all, key);
    if (!change)
        return {};
    const ReviewItem item = StagedReview::item(*change, m_all);
    if (column == 0)
        return item.title();
    const Stage &stage = m_keys.stage();
    const QString trouble = stage.isInConflict(*change)         ? tr("conflict")
                            : stage.hasEndedLease(*change)      ? tr("lease ended")
                            : change->isUnsure                  ? tr("outcome unknown")
                            : denialOf(*change) != Denial::None ? tr("permission denied")
                                                                : QString();
    if (trouble.isEmpty()) {
        const ChangeLine line =
            m_lines->line({key, item.before, item.after, m_keys.preferences().rules().ruleOf(key).encoding});
        QString text = ChangeText::effect(item, line);
        if (const WorkKeeper *const keeper = m_keys.workKeeper(); keeper && keeper->withholdsChange(key))
            text = tr("not saved on disk · %1", "a staged change").arg(text);
        return {.text = text, .tone = Tone::Muted};
    }
    return {.text = trouble, .tone = Tone::Warning, .glyph = Glyph::Warning, .isBold = true};
}

ReviewItem StagePanel::item(const SharedChange &change)
{
    ReviewItem item = StagedReview::item(*change, m_all);
    item.encoding = m_keys.preferences().rules().ruleOf(item.key).encoding;
    item.headAct = {tr("Unstage"), "reviewUnstage", [this, key = item.key] { drop(key); }};
    const SharedChange newName = changeOf(m_all, change->write.partner);
    if (newName && newName->isOvertaken) {
        item.alert = ChangeText::conflict(*newName, m_keys.store().features());
    } else if (change->isOvertaken) {
        addConflict(item, change);
    } else if (m_keys.stage().hasEndedLease(newName ? *newName : *change)) {
        item.alert = tr("The lease of this key has ended or belongs to another cluster.");
        item.remedies = {{tr("Choose TTL…"), "reviewChooseTime", [this] { askForTimeToLive(); }}};
    } else if (const Denial denial = denialOf(*change); denial == Denial::Key) {
        item.alert = tr("This user may not write this key.");
    } else if (denial == Denial::Lease) {
        item.alert = PendingText::denialSentence((newName ? newName : change)->write.key, denial);
        item.remedies = {{tr("Stage Without Lease"), "reviewWithoutLease", [this] {
                              m_list->setFocus(Qt::OtherFocusReason); // the button is about to go
                              m_keys.pending().detachDeniedLeases();
                          }}};
    }
    return item;
}

void StagePanel::addConflict(ReviewItem &item, const SharedChange &change)
{
    const Write &write = change->write;
    const StoreFeatures features = m_keys.store().features();
    const Entry base = write.expected.value_or(Entry{.key = write.key});
    const Author author = authorOf(m_keys, base, change->theirs);
    item.alert = author == Author::You || author == Author::Expiry
                     ? PendingText::keyChangedSentence(author, base, change->theirs, features)
                     : ChangeText::conflict(*change, features);
    if (write.isDirectory() || (!change->theirs && write.wanted != Write::Wanted::Value))
        return; // it can only be left out
    if (write.wanted == Write::Wanted::Value && change->theirs)
        item.remedies +=
            {tr("Resolve Conflicts"), "reviewResolve", [this, change] { resolve(change->write); }};
    item.remedies += {!item.after      ? tr("Delete Theirs")
                      : change->theirs ? tr("Accept Mine")
                                       : tr("Recreate"),
                      "reviewKeepMine",
                      [this, change, mine = item.after] { settle(change, mine.value_or(QByteArray())); }};
    item.remedies +=
        {tr("Accept Theirs"), "reviewAcceptTheirs", [this, key = write.key] { acceptTheirs(key); }};
    if (!change->theirs)
        return;
    item.theirs = change->theirs->value;
    const bool bothSetLease = write.expected && write.changesExpiry() && base.lease != change->theirs->lease;
    if (item.before && item.after && !bothSetLease)
        item.takeBoth = [this, change](const QByteArray &value) { settle(change, value); };
}

/// Lets an overtaken change overwrite theirs with `value` when it is applied.
void StagePanel::settle(const SharedChange &change, const QByteArray &value)
{
    const Write &write = change->write;
    if (write.wanted == Write::Wanted::Value && change->theirs) {
        const Encoding encoding = m_keys.preferences().rules().ruleOf(write.key).encoding;
        if (const auto damage = objectDamageOf(change->theirs->value, value, encoding))
            return m_sheets.message().showMessage(Severity::Critical, ObjectText::refusal(*damage));
    }
    m_list->setFocus(Qt::OtherFocusReason); // the button is about to go
    m_keys.pending().resolveStagedConflict(change, value);
}

/// The change is resolved as an edit with the same base. Staging or saving the result settles the conflict.
void StagePanel::resolve(const Write &write)
{
    m_keys.pending().beginEdit({.key = write.key,
                                .base = write.expected.value_or(Entry{.key = write.key}),
                                .isNew = !write.expected,
                                .value = write.value});
    Workspace::lead(this, ToKey{write.key, m_keys.store().api(), ToKey::Show::Conflicts});
}

/// As a discarded edit, the text can be brought back later. What was typed after staging stays.
void StagePanel::acceptTheirs(const QByteArray &key)
{
    const bool hasNewerEdit = m_keys.drafts().contains(key);
    m_list->setFocus(Qt::OtherFocusReason);
    m_keys.pending().unstage([&key](const StagedChange &one) { return one.write.key == key; });
    if (!hasNewerEdit)
        m_keys.pending().discardEdit(key);
}

void StagePanel::askForTimeToLive()
{
    auto *const sheet = new EffectSheet(m_target, QStringLiteral("endedLease"), Sheet::Kind::Form);
    sheet->setWritesNothing();
    sheet->setWords(tr("Replace the ended lease of %1").arg(keysText(m_keys.stage().counts().endedLeases)),
                    tr("Stage"));
    const QComboBox *const choice = sheet->addChoice(
        tr("&Lease"), "endedLeaseChoice", {tr("New lease"), tr("No lease"), tr("Unstage these keys")});
    QLineEdit *const time = sheet->addLine(tr("&TTL"), "endedLeaseTime", QStringLiteral("10 min"));
    sheet->showEffect([sheet, choice, time]() -> EffectSheet::Effect {
        sheet->setShown(time, choice->currentIndex() == 0);
        if (choice->currentIndex() > 0)
            return {choice->currentIndex() == 1 ? tr("The keys will never expire.") : QString()};
        const std::optional<qint64> seconds = readDuration(time->text());
        if (!seconds)
            return {{}, tr("Enter a time such as “90 s” or “2 h”.")};
        return {tr("The keys share one new lease, which expires %1 after you apply and is not kept alive.")
                    .arg(timeLeftText(*seconds * 1'000))};
    });
    connect(sheet, &EffectSheet::confirmed, this, [this, choice, time] {
        m_sheets.closeSheet();
        if (choice->currentIndex() == 2)
            unstageAndReport(m_keys, m_sheets.message(),
                             std::bind_front(&Stage::hasEndedLease, &m_keys.stage()));
        else
            m_keys.pending().replaceEndedLeases(choice->currentIndex() == 0
                                                    ? TimeToLive::of(*readDuration(time->text()))
                                                    : TimeToLive::none());
    });
    m_sheets.present(sheet);
}

} // namespace etcdscope
