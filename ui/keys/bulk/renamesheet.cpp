// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/bulk/renamesheet.h"

#include "core/base/printable.h"
#include "core/edit/writes/guard/writevalidation.h"
#include "ui/keys/bulk/bulktext.h"
#include "ui/keys/bulk/samplerows.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/editor/rowtextview.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/sheets/confirmationfield.h"
#include "ui/workspace/undonote.h"
#include "ui/workspace/writetarget.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>

#include <algorithm>

namespace etcdscope {

namespace {
constexpr int typingPause = 250; // milliseconds until names are looked up
} // namespace

RenameSheet::RenameSheet(KeySpace &keys, WriteTarget &target, QWidget *parent)
    : Sheet(target, QStringLiteral("rename"), Kind::Form, parent)
    , m_keys(keys)
    , m_runner(keys.bulk())
    , m_store(keys.store())
    , m_separator(keys.index().separator())
    , m_message(new MessageBar(this))
    , m_nameLabel(new QLabel(this))
    , m_name(new QLineEdit(this))
    , m_problem(makeSentences(QStringLiteral("renameProblem"), this))
    , m_progress(new QProgressBar(this))
    , m_sample(new RowTextView(this))
    , m_facts(makeSentences(QStringLiteral("renameFacts"), this))
    , m_undoNote(new UndoNote(keys, QStringLiteral("rename"), this))
    , m_skip(new QCheckBox(this))
    , m_consent(new QCheckBox(this))
    , m_confirmation(new ConfirmationField(target, QStringLiteral("rename"), this))
    , m_stage(addStageButton(QStringLiteral("rename")))
{
    setObjectName(QStringLiteral("renameSheet"));
    m_message->setObjectName(QStringLiteral("renameMessage"));
    m_message->setClosable(false);
    m_name->setObjectName(QStringLiteral("renameName"));
    m_name->setFont(monospaceFont());
    m_nameLabel->setBuddy(m_name);
    m_progress->setObjectName(QStringLiteral("renameReading"));
    m_progress->setAccessibleName(tr("Progress"));
    m_progress->setTextVisible(false);
    m_progress->setFixedHeight(8);
    m_sample->setObjectName(QStringLiteral("renameSample"));
    m_sample->setAccessibleName(tr("New key names"));
    m_skip->setObjectName(QStringLiteral("renameSkip"));
    m_consent->setObjectName(QStringLiteral("renameConsent"));

    auto *const field = new FormLayout;
    field->addRow(m_nameLabel, m_name);
    add(m_message);
    add(field);
    add(m_problem);
    addProblemList(QStringLiteral("renameApp"));
    add(m_progress);
    add(betweenLines(m_sample));
    add(m_facts);
    add(m_undoNote);
    add(m_skip);
    add(m_consent);
    add(m_confirmation);
    connect(m_stage, &QPushButton::clicked, this, [this] {
        emit staged(std::bind_front(copyOf, m_preview->plan(), *m_mapping, m_kind == BulkKind::Rename,
                                    m_targets->occupied()));
    });

    m_rest.setSingleShot(true);
    connect(&m_rest, &QTimer::timeout, this, &RenameSheet::lookUp);
    connect(m_name, &QLineEdit::textChanged, this, &RenameSheet::nameChanged);
    connect(this, &Sheet::setAside, this, [this] { m_isSetAside = true; });
    connect(m_skip, &QCheckBox::toggled, this, &RenameSheet::choicesChanged);
    connect(m_consent, &QCheckBox::toggled, this, &RenameSheet::choicesChanged);
    connect(&target, &WriteTarget::textChanged, this, &RenameSheet::showTitle);
    connect(&m_runner, &BulkRunner::historyForgotten, this, [this] {
        if (m_preview)
            read();
    });
}

void RenameSheet::present(const SelectedKeys &selection, BulkKind kind,
                          const std::optional<QByteArray> &pastedAs)
{
    if (m_isSetAside && pastedAs == m_pastedAs && kind == m_kind && selection.isOne() &&
        m_selection.isOne() && selection.only.bytes == m_selection.only.bytes) {
        resume();
        return;
    }
    m_isSetAside = false;
    m_selection = selection;
    m_kind = kind;
    m_pastedAs = pastedAs;
    const bool moves = kind == BulkKind::Rename;
    m_nameLabel->setText(selection.isOne() ? tr("&New name:")
                         : moves           ? tr("Move to fol&der:")
                                           : tr("Copy to fol&der:"));
    m_name->setAccessibleName(selection.isOne() ? tr("New name")
                              : moves           ? tr("Move to folder")
                                                : tr("Copy to folder"));
    m_preview.reset();
    forgetTargets();
    m_name->setText(suggestion());
    read();
}

void RenameSheet::resume()
{
    m_isSetAside = false;
    forgetTargets();
    read();
}

void RenameSheet::presentLastStarted()
{
    present(m_lastStarted.selection, m_lastStarted.kind, m_lastStarted.pastedAs);
    m_name->setText(m_lastStarted.name);
}

QString RenameSheet::typed() const
{
    return m_name->text() == suggestion() ? QString() : tr("The new name “%1” is kept.").arg(m_name->text());
}

QString RenameSheet::forOperation(const QString &rename, const QString &duplicate, const QString &move) const
{
    return m_kind == BulkKind::Duplicate ? duplicate : m_pastedAs ? move : rename;
}

QString RenameSheet::suggestion() const
{
    if (m_pastedAs)
        return printable(*m_pastedAs);
    if (!m_selection.isOne())
        return printable(m_selection.parts.empty() ? QByteArray() : m_selection.parts.front().parent);
    return printable(m_kind == BulkKind::Duplicate ? duplicateName(m_selection.only, m_separator)
                                                   : m_selection.only.bytes);
}

void RenameSheet::read()
{
    dropEarlyEnter();
    m_preview = m_runner.preview(BulkScope(m_selection.parts), m_kind);
    m_preview->setRowFilter(m_selection.filter);
    m_message->dismiss();
    m_confirmation->clear();
    connect(m_preview.get(), &BulkPreview::progressed, this, [this] {
        showTitle();
        if (m_sample->rows().isEmpty())
            showSample();
    });
    connect(m_preview.get(), &BulkPreview::finished, this, &RenameSheet::previewEnded);
    if (const BulkRun *other = m_runner.current())
        connect(other, &Job::finished, m_preview.get(), [this] {
            if (isReady())
                previewEnded();
        });
    m_preview->start();
    nameChanged();
}

void RenameSheet::abandon()
{
    forgetTargets();
    m_preview.reset();
}

void RenameSheet::focusFirst()
{
    m_name->setFocus(Qt::OtherFocusReason);
    // What people change is the last part of a name.
    const QString text = m_name->text();
    const qsizetype end = text.endsWith(QLatin1Char(m_separator)) ? text.size() - 1 : text.size();
    const qsizetype begin = text.lastIndexOf(QLatin1Char(m_separator), end - 1 - text.size()) + 1;
    m_name->setSelection(int(begin), int(end - begin));
}

bool RenameSheet::isReady() const
{
    return m_preview && m_preview->state() == BulkPreview::State::Ready;
}

void RenameSheet::previewEnded()
{
    if (m_preview->state() == BulkPreview::State::Failed) {
        m_message->showMessage(
            Severity::Critical,
            tr("The keys could not be loaded. %1").arg(errorText(m_preview->error().value_or(Error()))));
        connect(m_message->addButton(tr("Retry"), QStringLiteral("renameRetry")), &QPushButton::clicked, this,
                &RenameSheet::read);
    } else if (const QString other = otherRunText(m_runner); !other.isEmpty()) {
        m_message->showMessage(Severity::Warning, other);
    } else {
        m_message->dismiss();
    }
    nameChanged();
}

// --- the new name ---

QByteArray RenameSheet::typedName(QString *problem) const
{
    const TypedKey typed = readTypedKey(m_name->text());
    if (!typed.problem.isEmpty()) {
        *problem = typed.problem;
        return {};
    }
    QByteArray name = typed.bytes;
    const bool isDirectory = !m_selection.isOne() || m_selection.only.isDirectory();
    if (isDirectory)
        name = directoryNamed(name, m_separator); // `/new` for a directory means `/new/`, never `/newkey`
    const bool same = m_selection.isOne() ? name == m_selection.only.bytes
                                          : std::ranges::all_of(m_selection.parts, [&](const BulkPart &part) {
                                                return part.parent == name;
                                            });
    if (same)
        *problem =
            m_selection.isOne() ? tr("The name is unchanged.") : tr("They are already in this folder.");
    return name;
}

void RenameSheet::nameChanged()
{
    QString problem;
    const QByteArray name = typedName(&problem);
    m_mapping.reset();
    if (problem.isEmpty())
        m_mapping = m_selection.isOne() ? BulkMapping::renamed(m_selection.only.bytes, name)
                                        : BulkMapping::into(BulkScope(m_selection.parts), name);
    m_problem->setText(problem);
    m_problem->setVisible(!problem.isEmpty());
    forgetTargets();
    m_skip->setChecked(false);
    m_consent->setChecked(false);
    showSample();
    showTitle();
    showFacts();
    if (m_mapping && isReady())
        m_rest.start(m_name->text() == suggestion() ? 0 : typingPause);
    checkNewNames();
}

void RenameSheet::forgetTargets()
{
    m_rest.stop();
    m_targets.reset();
    m_lookedUp = false;
}

void RenameSheet::lookUp()
{
    m_targets = std::make_unique<BulkTargets>(m_store, m_preview->plan(), *m_mapping);
    connect(m_targets.get(), &BulkTargets::progressed, this, &RenameSheet::showTitle);
    connect(m_targets.get(), &BulkTargets::finished, this, &RenameSheet::lookedUp);
    m_targets->start();
}

void RenameSheet::lookedUp()
{
    m_lookedUp = !m_targets->error();
    if (m_targets->error()) {
        m_message->showMessage(
            Severity::Critical,
            tr("The new names could not be checked. %1").arg(errorText(*m_targets->error())));
        connect(m_message->addButton(tr("Retry"), QStringLiteral("renameRetry")), &QPushButton::clicked, this,
                [this] {
                    m_message->dismiss();
                    nameChanged();
                });
    }
    showSample();
    showTitle();
    showFacts();
    checkNewNames();
}

void RenameSheet::checkNewNames()
{
    AppCheck copy;
    if (m_lookedUp) {
        const auto plan = m_preview->plan();
        QString problem;
        std::vector<KeyRange> ranges{KeyRange::prefix(typedName(&problem))};
        if (m_kind == BulkKind::Rename)
            std::ranges::transform(m_selection.parts, std::back_inserter(ranges), &BulkPart::range);
        const auto make =
            std::bind_front(copyOf, plan, *m_mapping, m_kind == BulkKind::Rename, m_targets->occupied());
        copy = {KeyRanges(std::move(ranges)), [make] { return AppCheck::of(make()).changes(); },
                plan->hasValues() ? qsizetype(plan->size()) : AppCheck::maxCount + 1};
    }
    checkApps(m_keys, copy, [this] { choicesChanged(); });
}

// --- what is shown ---

void RenameSheet::showTitle()
{
    if (!isReady()) {
        const qint64 keys = m_preview ? m_preview->keysRead() : 0;
        title().setText(forOperation(tr("Rename %1 in %2"), tr("Duplicate %1 in %2"), tr("Move %1 in %2"))
                            .arg(nameOf(m_selection), target().text()));
        m_progress->setVisible(m_preview && m_preview->state() == BulkPreview::State::Reading);
        const qint64 expected = m_preview ? m_preview->keysExpected() : 0;
        m_progress->setRange(0, expected > 0 ? 1'000 : 0);
        if (expected > 0)
            m_progress->setValue(int(keys * 1'000 / expected));
        return;
    }
    const QString keys = keysText(m_preview->plan()->size());
    title().setText(
        forOperation(tr("Rename %1 (%2) in %3"), tr("Duplicate %1 (%2) in %3"), tr("Move %1 (%2) in %3"))
            .arg(nameOf(m_selection), keys, target().text()));
    const bool looking = m_targets && !m_lookedUp && !m_targets->error();
    m_progress->setVisible(looking);
    m_progress->setRange(0, int(m_preview->plan()->size()));
    if (looking)
        m_progress->setValue(int(m_targets->checked()));
}

void RenameSheet::showSample()
{
    QList<TextRow> rows;
    const auto plan = m_preview ? m_preview->plan() : nullptr;
    const std::optional<KeyRanges> writable = target().writableKeys();
    const auto isForbidden = [&](quint32 key) {
        return (m_kind == BulkKind::Rename && !writable->contains(plan->key(key))) ||
               (m_mapping && !writable->contains(m_mapping->nameFor(*plan, key)));
    };
    const auto row = [&](quint32 key, RowKind kind, const QString &gutter) {
        rows.append({.text = printable(plan->key(key)), .gutter = {}, .kind = RowKind::Plain});
        if (m_mapping)
            rows.append({.text = QStringLiteral("  → ") + printable(m_mapping->nameFor(*plan, key)),
                         .gutter = gutter,
                         .kind = kind});
    };
    const auto more = [&](qint64 keys) {
        if (keys > 0)
            rows.append(
                {.text = tr("… and %1 more").arg(keysText(keys)), .gutter = {}, .kind = RowKind::Heading});
    };
    if (plan && m_lookedUp && !m_targets->occupied().empty()) {
        const auto &occupied = m_targets->occupied();
        rows.append({.text = tr("These names already exist:"), .gutter = {}, .kind = RowKind::Heading});
        for (size_t i = 0; i < std::min<size_t>(occupied.size(), sampleSize); ++i)
            row(occupied[i], RowKind::Conflict, QStringLiteral("!"));
        more(qint64(occupied.size()) - sampleSize);
    }
    constexpr quint32 maxChecked = 1'000; // this runs at each keystroke
    for (quint32 i = 0, listed = 0;
         plan && writable && i < std::min(plan->size(), maxChecked) && listed < sampleSize; ++i) {
        if (!isForbidden(i))
            continue;
        if (listed++ == 0)
            rows.append(
                {.text = tr("This user may not write these:"), .gutter = {}, .kind = RowKind::Heading});
        row(i, RowKind::Conflict, QStringLiteral("!"));
    }
    if (!rows.isEmpty())
        rows.append({.text = tr("All keys:"), .gutter = {}, .kind = RowKind::Heading});
    for (quint32 i = 0; plan && i < std::min<quint32>(plan->size(), sampleSize); ++i)
        row(i, RowKind::Added, QStringLiteral("+"));
    if (plan)
        more(qint64(plan->size()) - sampleSize);
    showKeySample(*m_sample, rows);
}

QString RenameSheet::duplicatedValueText() const
{
    const KeyRanges ranges = m_selection.ranges();
    const bool isEdited = std::ranges::any_of(
        m_keys.drafts().keys(), [&ranges](const QByteArray &key) { return ranges.contains(key); });
    const StagedChanges &staged = m_keys.stage().changes();
    const bool isStaged = std::ranges::any_of(m_selection.parts, [&staged](const BulkPart &part) {
        const SharedChange first = staged.value(placeOf(staged, part.range.begin));
        return first && part.range.contains(first->write.key);
    });
    QStringList sentences{m_selection.only.isKey() ? tr("The copy gets the saved value.")
                                                   : tr("The copies get the saved values.")};
    if (isEdited)
        sentences += tr("Your unsaved edits are not included.");
    if (isStaged)
        sentences += tr("Your staged changes are not included.");
    return sentences.join(u' ');
}

void RenameSheet::showFacts()
{
    QStringList facts;
    if (m_kind == BulkKind::Duplicate)
        facts += duplicatedValueText();
    if (const QString limit = limitText(m_selection); !limit.isEmpty())
        facts += limit;
    if (isReady()) {
        const auto plan = m_preview->plan();
        const QString at = positionText(m_store.features(), plan->position().value);
        if (plan->size() == 0)
            facts += tr("No keys are left at %1.").arg(at);
        else if (plan->size() > 1 && m_lookedUp && m_targets->steps() == 1)
            facts += tr(
                "If a key changes in the meantime, nothing is written. Existing keys are never overwritten.");
        else if (plan->size() > 1)
            facts += tr("Keys that change in the meantime are skipped. Existing keys are never overwritten.");
        if (!m_preview->fitsJournal()) {
            facts += tr("This cannot be undone or staged: the values are too large to keep.");
            dropEarlyEnter();
        }
        if (plan->hasUnknownLeases())
            facts += tr("Keys keep their leases.");
        else if (plan->leasedKeys() > 0)
            facts += tr("%Ln key(s) with a lease will keep it.", nullptr, int(plan->leasedKeys()));
        if (plan->size() > 1 && m_lookedUp && m_targets->steps() == 1)
            facts += tr("Will be applied in one transaction.");
        else if (plan->size() > 1 && !m_lookedUp && m_mapping && !m_targets)
            facts += tr("Checking new names…");
    }
    m_facts->setText(facts.join(QLatin1Char('\n')));
    m_facts->setVisible(!facts.isEmpty());
    m_undoNote->setWriteSize(isReady() ? m_preview->bytesInJournal() : 0);
    const qint64 occupied = m_lookedUp ? qint64(m_targets->occupied().size()) : 0;
    const int steps = m_lookedUp ? m_targets->steps() : 0;
    m_skip->setText(tr("&Skip %Ln key(s) whose new name is taken", nullptr, int(occupied)));
    m_skip->setVisible(occupied > 0 && m_preview->plan()->size() > 1);
    // On a remote link, the size of the steps follows its speed.
    m_consent->setText(isReady() && m_preview->fitsJournal() && !m_store.linkSpeed().isRemote
                           ? tr("Run in %n step(s). &Other clients may see a partial result.", nullptr, steps)
                           : tr("Run in many steps. &Other clients may see a partial result."));
    m_consent->setVisible(steps > 1);
}

void RenameSheet::choicesChanged()
{
    const qint64 keys = isReady() ? m_preview->plan()->size() : 0;
    const qint64 occupied = m_lookedUp ? qint64(m_targets->occupied().size()) : 0;
    const QString text = keysButtonText(std::max<qint64>(0, keys - occupied));
    confirmButton().setText(hasProblems()
                                ? forOperation(tr("Rename Anyway"), tr("Duplicate Anyway"), tr("Move Anyway"))
                                : forOperation(tr("Rename %1"), tr("Duplicate %1"), tr("Move %1")).arg(text));
    m_stage->setEnabled(isReady() && m_lookedUp && m_preview->fitsJournal() && keys > occupied &&
                        (occupied == 0 || m_skip->isChecked()));
    if (isReady() && m_lookedUp)
        m_confirmation->ask(keys - occupied, QString());
    check();
}

bool RenameSheet::isChecking() const
{
    return m_mapping && m_preview && !m_lookedUp && m_message->isHidden();
}

QString RenameSheet::objection() const
{
    const qint64 keys = isReady() ? m_preview->plan()->size() : 0;
    const qint64 occupied = m_lookedUp ? qint64(m_targets->occupied().size()) : 0;
    if (!m_mapping)
        return m_problem->text();
    if (!isReady() || !m_lookedUp)
        return tr("The keys are still being checked.");
    if (keys == occupied)
        return keys == 0 ? tr("There are no keys.") : tr("All new names already exist.");
    if (occupied > 0 && !m_skip->isChecked())
        return tr("Some new names already exist.");
    if (m_targets->steps() > 1 && !m_consent->isChecked())
        return tr("Confirm first that this may run in several steps.");
    return m_keys.jobs().isRunning(Job::Type::Bulk, &m_keys) ? tr("Another bulk operation is running.")
                                                             : QString();
}

void RenameSheet::confirm()
{
    const auto plan = m_preview->plan();
    const std::vector<quint32> occupied = m_targets->occupied();
    const bool atOnce = m_targets->steps() <= 1;
    QString problem;
    const QByteArray renamed = m_selection.isOne() ? typedName(&problem) : QByteArray();
    const Consent seen = consent();
    m_lastStarted = {m_selection, m_kind, m_pastedAs, m_name->text()};
    abandon();
    m_runner.copy(plan, *m_mapping, m_kind, occupied, atOnce, seen);
    emit started(renamed);
}

} // namespace etcdscope
