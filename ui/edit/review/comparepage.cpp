// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/review/comparepage.h"

#include "core/base/async/onworker.h"
#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/valuetext.h"
#include "core/values/kubernetes/secretmarks.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/values/diff/diffcopier.h"
#include "ui/edit/values/diff/reviewrows.h"
#include "ui/edit/values/secretbutton.h"
#include "ui/text/decodingtext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/pendingtext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/editor/diffrows.h"
#include "ui/widgets/editor/rowtextview.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/listandpage.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/clocktext.h"
#include "ui/workspace/pageframe.h"

#include <QComboBox>
#include <QFrame>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QShowEvent>
#include <QSizePolicy>
#include <QTextBlock>
#include <QTimer>
#include <QVBoxLayout>

#include <algorithm>

namespace etcdscope {

namespace {

struct KeyComparison
{
    QString summary;
    ReviewRows rows = {};
    bool hasSecret = false;
};

/// Makes the right side red and the left side green.
void swapColours(ReviewRows &rows)
{
    for (QList<TextRow> *const side : {&rows.left, &rows.right}) {
        for (TextRow &row : *side) {
            if (row.kind != RowKind::Added && row.kind != RowKind::Removed)
                continue;
            row.kind = side == &rows.left ? RowKind::Added : RowKind::Removed;
            row.text[0] = side == &rows.left ? u'+' : u'-';
        }
    }
}

KeyComparison compareValues(const ValuePair &pair, bool showsSecret, bool isRightOlder, const StopToken &stop)
{
    constexpr qsizetype mostRows = 2'000;
    const auto &values = pair.values;
    const Difference plain = pair.difference();
    if (stop.isStopped())
        return {};
    const std::optional<Difference> covered = maskedDifference(plain, pair);
    if (stop.isStopped())
        return {};
    const Difference difference = covered && !showsSecret ? *covered : plain;
    KeyComparison compared{
        values[0] == values[1] ? ComparePage::tr("The values are identical, byte for byte.")
        : difference.isEmpty() ? ComparePage::tr("Same decoded values, different bytes.")
                               : (difference.binary ? ComparePage::tr("Bytes that differ: %1 left, %2 right")
                                                    : ComparePage::tr("Lines that differ: %1 left, %2 right"))
                                     .arg(formatNumber(difference.removed), formatNumber(difference.added))};
    compared.hasSecret = covered.has_value();
    compared.rows.left =
        unifiedRows(difference, difference.leftLines.size() < mostRows / 2 ? mostRows : 3, mostRows);
    for (const LineSpan &line :
         difference.isEmpty() ? difference.leftLines.mid(0, mostRows) : QList<LineSpan>())
        compared.rows.left += TextRow{
            QString::fromUtf8(difference.left.sliced(line.offset, std::min<qsizetype>(line.length, 1'000)))
                .remove(u'\n')
                .remove(u'\r'),
            {}};
    compared.rows.splitSides();
    if (isRightOlder)
        swapColours(compared.rows);
    return compared;
}

} // namespace

ComparePage::ComparePage(QWidget *parent)
    : QWidget(parent)
    , m_summary(new CutLabel(this))
    , m_secret(new SecretButton(QStringLiteral("compare"), this))
    , m_message(new MessageBar(this))
{
    m_message->setObjectName(QStringLiteral("compareMessage"));
    m_summary->setObjectName(QStringLiteral("compareSummary"));
    makeBold(m_summary);
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    auto *const close = new QPushButton(tr("Close"), this);
    close->setObjectName(QStringLiteral("compareClose"));
    connect(close, &QPushButton::clicked, this, &ComparePage::left);
    head->parts().addWidget(m_summary, 1);
    head->parts().addWidget(m_secret);
    connect(m_secret, &SecretButton::maskingChanged, this, &ComparePage::compare);
    head->parts().addWidget(close);
    auto *const content = new QWidget(this);
    auto *const sides = new QHBoxLayout(content);
    sides->setContentsMargins(12, 6, 12, 6);
    sides->addLayout(build(m_sides[0], QStringLiteral("compareLeft"),
                           {tr("Left cluster"), tr("Left key"), tr("Left value"), tr("Left revision")}),
                     1);
    sides->addLayout(build(m_sides[1], QStringLiteral("compareRight"),
                           {tr("Right cluster"), tr("Right key"), tr("Right value"), tr("Right revision")}),
                     1);
    framePage(*this, {.header = head, .content = content, .notes = {m_message}, .footer = buildFooter()});
    orderTabsByLayout(*this);
    setFirstFocus(*this, m_sides[1].key);
    for (const size_t i : {0, 1})
        connect(m_sides[i].rows->verticalScrollBar(), &QScrollBar::valueChanged,
                m_sides[1 - i].rows->verticalScrollBar(), &QScrollBar::setValue);
    DiffCopier::addCopyActionsTo({this, m_sides[0].rows, m_sides[1].rows}, [this] {
        const size_t older = isRightOlder() ? 1 : 0;
        return ComparedValues{{m_sides[older].value(), m_sides[1 - older].value()},
                              {m_pair.encodings[older], m_pair.encodings[1 - older]}};
    });
    auto *const clock = new QTimer(this);
    connect(clock, &QTimer::timeout, this, [this] {
        for (Side &side : m_sides) {
            if (isVisible() && indexedRevision(side) != side.indexed)
                read(side);
            else if (isVisible() && stagedOf(side) != side.staged)
                compare();
        }
    });
    clock->start(500);
}

QLayout *ComparePage::build(Side &side, const QString &name, const QStringList &words)
{
    auto *const column = new QVBoxLayout;
    const auto add = [&](QWidget *part, const char *suffix, const QString &word) {
        part->setObjectName(name + QLatin1String(suffix));
        part->setAccessibleName(word);
        column->addWidget(part, part == side.rows);
    };
    add(side.source = new QComboBox(this), "Cluster", words[0]);
    add(side.revision = new QLineEdit(this), "Revision", words[3]);
    side.revision->setPlaceholderText(tr("Revision: latest"));
    side.revision->setToolTip(plainToolTip(revisionFieldHint()));
    add(side.key = new QLineEdit(this), "Key", words[1]);
    add(side.facts = new CutLabel(this), "Facts", {});
    add(side.rows = new RowTextView(this), "Rows", words[2]);
    side.source->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    side.key->setFont(monospaceFont());
    side.rows->setFrameShape(QFrame::StyledPanel);
    const auto readOther = [this, &side] {
        side.isRead = false;
        m_chosen = {};
        m_wantsChange = true;
        m_taking.cancel();
        m_message->dismiss();
        read(side);
        updateTaking();
    };
    connect(side.source, &QComboBox::currentIndexChanged, this, readOther);
    connect(side.key, &QLineEdit::textChanged, this, readOther);
    connect(side.revision, &QLineEdit::textChanged, this, readOther);
    connect(side.rows, &RowTextView::changeRequested, this,
            [this](bool forward) { goToChange(forward ? m_chosen.end() : m_chosen.first - 1); });
    return column;
}

void ComparePage::present(const QList<Source> &sources, const QByteArray &leftKey, const QByteArray &rightKey,
                          qint64 leftRevision, qint64 rightRevision)
{
    m_sources = sources;
    for (Side &side : m_sides) {
        const qint64 revision = &side == m_sides.data() ? leftRevision : rightRevision;
        side.source->clear();
        side.revision->setText(revision > 0 ? QString::number(revision) : QString());
        side.key->setText(printable(&side == &m_sides[0] ? leftKey : rightKey));
        for (const Source &source : sources)
            side.source->addItem(source.name);
    }
    m_sides[1].source->setCurrentIndex(leftKey == rightKey && leftRevision == 0 && sources.size() > 1 &&
                                       sources[0].keys->store().api() == sources[1].keys->store().api());
    m_sides[1].key->selectAll();
    ListAndPage::setFullWidth(*this);
}

void ComparePage::setRightSource(int index)
{
    m_sides[1].source->setCurrentIndex(index);
}

KeySpace *ComparePage::keysOf(const Side &side) const
{
    return m_sources.value(side.source->currentIndex()).keys;
}

qint64 ComparePage::indexedRevision(const Side &side) const
{
    KeySpace *const keys = keysOf(side);
    if (!keys || keys->feed().state() == LiveFeed::State::Reconnecting)
        return keys ? -1 : -2;
    const auto row = keys->index().find(readTypedKey(side.key->text()).bytes);
    return row && !keys->index().row(*row).isGoing ? keys->index().row(*row).modRevision : 0;
}

void ComparePage::read(Side &side)
{
    const auto take = [this, &side](const std::optional<Entry> &entry, const QString &facts,
                                    bool isRead = false) {
        side.entry = entry;
        side.storedFacts = facts;
        side.isRead = isRead;
        compare();
    };
    m_secret->hideValues();
    side.reading.cancel();
    side.indexed = indexedRevision(side);
    KeySpace *const keys = keysOf(side);
    const QByteArray key = readTypedKey(side.key->text()).bytes;
    side.revision->setVisible(keys && keys->store().features().history);
    if (!keys || key.isEmpty() || !isVisible())
        return take({}, keys ? tr("Enter a key.") : tr("This connection was closed."));
    const TypedRevision at =
        side.isPast() ? side.revisionReader.read(side.revision->text(), *keys) : TypedRevision();
    if (side.isPast() && at.revision == 0)
        return take({},
                    at.isTime
                        ? at.note
                        : tr("Enter the revision as a number or a time, or leave it empty for the latest."));
    side.facts->setText(tr("loading…"));
    side.reading = keys->store().get(key, {.at = {at.revision}});
    side.reading.then(this, [this, &side, take,
                             features = keys->store().features()](const Result<ReadResult> &result) {
        const KeySpace *const source = keysOf(side);
        if (result && result->entry)
            take(result->entry,
                 tr("%1, %2").arg(withRevisionTime(positionText(features, result->entry->modRevision),
                                                   source ? &source->feed().clock() : nullptr,
                                                   result->entry->modRevision),
                                  formatExactSize(result->entry->value.size())),
                 result->entry->kind != Entry::Kind::Directory);
        else
            take({},
                 result ? side.isPast() ? tr("This key did not exist then.") : tr("This key does not exist.")
                        : errorSentence(result.error()),
                 bool(result));
    });
}

bool ComparePage::isRightOlder() const
{
    const auto isSnapshot = [this](const Side &side) {
        return side.isPast() || (keysOf(side) && !keysOf(side)->store().features().changes);
    };
    return isSnapshot(m_sides[1]) && !isSnapshot(m_sides[0]);
}

void ComparePage::compare()
{
    m_taking.cancel();
    m_isStale = m_comparing.isActive();
    if (m_isStale)
        return;
    m_pair = {};
    for (const size_t i : {0, 1}) {
        Side &side = m_sides[i];
        side.staged = stagedOf(side);
        side.facts->setText(side.showsStaged() ? tr("%1 · shown with its staged change").arg(side.storedFacts)
                                               : side.storedFacts);
        if (side.value() && keysOf(side)) {
            m_pair.values[i] = *side.value();
            m_pair.encodings[i] = keysOf(side)
                                      ->preferences()
                                      .rules()
                                      .ruleOf(side.entry ? side.entry->key : keyOf(side))
                                      .encoding;
        }
    }
    m_comparing = onWorker(
        this,
        [pair = m_pair, shows = m_secret->showsValues(), isRightOlder = isRightOlder()](
            const StopToken &stop) { return compareValues(pair, shows, isRightOlder, stop); },
        [this](const KeyComparison &compared) {
            if (m_isStale)
                return compare();
            m_secret->setVisible(compared.hasSecret);
            const bool isOneKey = keysOf(m_sides[0]) == keysOf(m_sides[1]) &&
                                  m_sides[0].key->text() == m_sides[1].key->text() &&
                                  m_sides[0].revision->text() == m_sides[1].revision->text();
            m_summary->setText(!m_sides[0].value() || !m_sides[1].value() ? tr("Compare two keys")
                               : isOneKey ? tr("Enter another key or revision to compare.")
                                          : compared.summary);
            const int scroll = m_sides[0].rows->verticalScrollBar()->value();
            m_changes.clear();
            m_sides[0].rows->setRows(compared.rows.left);
            m_sides[1].rows->setRows(compared.rows.right);
            findChanges();
            goToChange(std::min(m_chosen.first, m_changes.size() - 1));
            updateTaking();
            if (!std::exchange(m_wantsChange, !m_sides[0].isRead || !m_sides[1].isRead))
                m_sides[0].rows->verticalScrollBar()->setValue(scroll);
        });
    updateTaking();
}

void ComparePage::showEvent(QShowEvent *)
{
    for (Side &side : m_sides)
        read(side);
}

void ComparePage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape)
        emit left();
    else
        QWidget::keyPressEvent(event);
}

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
    if (!hasBothSides || m_comparing.isActive() || !sidesDiffer)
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
