// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/bulk/deletesheet.h"

#include "core/base/printable.h"
#include "core/coordination/waitingkey.h"
#include "core/edit/writes/bulk/bulkdelete.h"
#include "core/edit/writes/guard/writevalidation.h"
#include "core/keys/query/batchmatcher.h"
#include "core/store/lockrecipe.h"
#include "core/transfer/copiedkeys.h"
#include "core/values/preferences/preferences.h"
#include "ui/keys/bulk/bulktext.h"
#include "ui/keys/bulk/samplerows.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/pendingtext.h"
#include "ui/text/query/querysentences.h"
#include "ui/text/storetext.h"
#include "ui/text/waitertext.h"
#include "ui/widgets/editor/rowtextview.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/sheets/confirmationfield.h"
#include "ui/workspace/undonote.h"
#include "ui/workspace/writetarget.h"

#include <QCheckBox>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>

#include <algorithm>

namespace etcdscope {

DeleteSheet::DeleteSheet(KeySpace &keys, WriteTarget &target, QWidget *parent)
    : Sheet(target, QStringLiteral("bulkDelete"), Kind::Question, parent)
    , m_keys(keys)
    , m_runner(keys.bulk())
    , m_message(new MessageBar(this))
    , m_boundary(makeSentences(QStringLiteral("bulkDeleteBoundary"), this))
    , m_progress(new QProgressBar(this))
    , m_sample(new RowTextView(this))
    , m_facts(makeSentences(QStringLiteral("bulkDeleteFacts"), this))
    , m_undoNote(new UndoNote(keys, QStringLiteral("bulkDelete"), this))
    , m_whole(new QCheckBox(tr("Delete each &directory recursively, in one request"), this))
    , m_confirmation(new ConfirmationField(target, QStringLiteral("bulkDelete"), this))
    , m_stage(addStageButton(QStringLiteral("bulkDelete")))
{
    setButtonRole(confirmButton(), ButtonRole::Danger);
    m_message->setObjectName(QStringLiteral("bulkDeleteMessage"));
    m_message->setClosable(false);
    m_progress->setObjectName(QStringLiteral("bulkDeleteReading"));
    m_progress->setAccessibleName(tr("Keys loaded"));
    m_progress->setTextVisible(false);
    m_progress->setFixedHeight(8);
    m_sample->setObjectName(QStringLiteral("bulkDeleteSample"));
    m_sample->setAccessibleName(tr("Keys to delete"));
    m_whole->setObjectName(QStringLiteral("bulkDeleteWhole"));
    m_whole->hide();
    addProblemList(QStringLiteral("bulkDelete"));
    add(m_message);
    add(m_boundary);
    add(m_progress);
    m_sampleFrame = betweenLines(m_sample);
    add(m_sampleFrame);
    add(m_whole);
    add(m_facts);
    add(m_undoNote);
    add(m_confirmation);
    connect(m_stage, &QPushButton::clicked, this, &DeleteSheet::stage);
    connect(m_whole, &QCheckBox::toggled, this, [this] {
        if (m_preview && m_preview->state() == BulkPreview::State::Ready)
            m_facts->setText(factsText());
    });
    connect(&target, &WriteTarget::textChanged, this, &DeleteSheet::showTitle);
    connect(&m_runner, &BulkRunner::historyForgotten, this, [this] {
        if (m_preview)
            read();
    });
}

void DeleteSheet::present(const SelectedKeys &selection, const QueryText &query)
{
    m_selection = selection;
    m_query = Query(query);
    QString boundary = limitText(selection);
    if (const QString meaning = queryMeaning(m_query); !meaning.isEmpty())
        boundary.prepend(tr("Interpreted as: %1.").arg(meaning) + u' ');
    if (!query.isEmpty())
        boundary = (tr("Only keys that match “%1”.").arg(query.pattern.text) + u' ' + boundary).trimmed();
    if (selection.copied)
        boundary = tr("The copy is finished. Delete the originals to complete the move. Keys that were not "
                      "copied, or have changed since, are kept.");
    m_boundary->setText(boundary);
    m_boundary->setVisible(!boundary.isEmpty());
    read();
}

void DeleteSheet::presentKey(const QByteArray &key, const std::optional<Entry> &seen)
{
    m_preview.reset();
    reset(SingleKey{key});
    m_boundary->hide();
    m_progress->hide();
    showTitle();
    checkApps(m_keys, AppCheck::ofRemoval(KeyRange::single(key)), [this] { nameButton(); });
    if (seen)
        return showKeyFacts(seen);
    refuseKey(tr("Loading…"));
    m_readingKey = m_keys.store().get(key);
    m_readingKey.then(this, [this](Result<ReadResult> result) {
        if (!result && result.error().kind == ErrorKind::PermissionDenied)
            showKeyFacts(std::nullopt);
        else if (!result)
            refuseKey(errorSentence(result.error()));
        else if (!result->entry)
            refuseKey(tr("This key does not exist."));
        else
            showKeyFacts(result->entry);
    });
}

/// Clears what the sheet showed for the previous question.
void DeleteSheet::reset(const std::optional<SingleKey> &single)
{
    m_single = single;
    m_readingKey.cancel();
    m_findingWaiter.cancel();
    setObjectName(single ? QStringLiteral("deleteQuestion") : QStringLiteral("deleteSheet"));
    m_sampleFrame->setVisible(!single);
    m_message->dismiss();
    showKeySample(*m_sample, {});
    m_facts->clear();
    m_undoNote->setWriteSize(0);
    m_whole->hide();
    m_whole->setChecked(false);
    m_confirmation->clear();
}

void DeleteSheet::showKeyFacts(const std::optional<Entry> &entry)
{
    const QByteArray &key = m_single->key;
    m_single->entry = entry;
    m_single->objection.clear();
    QStringList facts{
        entry ? tr("%2, last modified at %1. If the key changes in the meantime, it is not deleted.")
                    .arg(positionText(m_keys.store().features(), entry->modRevision),
                         formatSize(entry->value.size()))
              : unreadText()};
    if (const std::optional<KeyRanges> writable = target().writableKeys();
        writable && !writable->contains(key))
        facts += PendingText::denialSentence(key, Denial::Key);
    const SharedChange change = m_keys.stage().find(key);
    const bool hasStagedEdit = change && change->write.isTyped && !change->isNewName();
    if (m_keys.drafts().contains(key) || hasStagedEdit)
        facts += tr("Your unsaved edit is kept.");
    m_facts->setText(facts.join(QLatin1Char('\n')));
    m_undoNote->setWriteSize(entry ? Journal::bytesFor(key.size(), entry->value.size(), 0) : 0);
    m_undoNote->checkValues(entry ? 1 : 0, [entry](quint32) { return *entry; });
    if (entry && m_keys.leases() && hasShapeOf(LockRecipe::Etcd, key, entry->lease.idIfKnown()))
        refuseIfWaiting(*entry);
    nameButton();
}

void DeleteSheet::refuseIfWaiting(const Entry &entry)
{
    m_single->objection = tr("Loading…");
    m_findingWaiter = findWaitingKey(m_keys.store(), *m_keys.leases(), {entry});
    m_findingWaiter.then(this, [this](const Result<QByteArray> &key) {
        m_single->objection.clear();
        if (!key->isEmpty())
            refuseKey(waiterText(*key));
        nameButton();
    });
}

void DeleteSheet::refuseKey(const QString &reason)
{
    m_single->objection = reason;
    m_facts->setText(reason);
    check();
}

void DeleteSheet::stage()
{
    if (!m_single)
        emit staged([plan = m_preview->plan()] { return deletionOf(*plan); });
    else if (m_keys.pending().put({Write::remove(*m_single->entry)}).leftOut > 0)
        m_facts->setText(tr("Not staged: a staged rename gives this name to another key. Unstage "
                            "it in Changes, or delete this key now."));
    else
        emit cancelled();
}

void DeleteSheet::read()
{
    m_preview = m_runner.preview(BulkScope(m_selection.parts), BulkKind::Delete);
    m_preview->setRowFilter(m_selection.filter);
    m_tally = {};
    if (!m_query.text().isEmpty())
        filterByQuery();
    else if (m_selection.copied)
        m_preview->setFilter([copied = m_selection.copied](const std::shared_ptr<const EntryBatch> &batch) {
            return answered<std::vector<bool>>(copied->unchangedIn(*batch));
        });
    connect(m_preview.get(), &BulkPreview::progressed, this, &DeleteSheet::showProgress);
    connect(m_preview.get(), &BulkPreview::finished, this, &DeleteSheet::showPlan);
    reset(std::nullopt);
    if (const BulkRun *other = m_runner.current())
        connect(other, &Job::finished, m_preview.get(), [this] {
            if (m_preview->state() == BulkPreview::State::Ready)
                showPlan();
        });
    m_preview->start();
    showProgress();
    checkRemoval();
}

/// A query with a mistake matches nothing, also where a field ignores its unfinished end.
void DeleteSheet::filterByQuery()
{
    const auto matcher =
        std::make_shared<BatchMatcher>(m_query, m_keys.preferences().rules(), m_keys.leases());
    connect(m_preview.get(), &BulkPreview::started, this, [this] { m_tally = {}; });
    m_preview->setFilter([this, matcher](const std::shared_ptr<const EntryBatch> &batch) {
        return matcher->match(batch).transform(
            [this, batch](const Result<MatchedBatch> &matched) -> Result<std::vector<bool>> {
                if (!matched)
                    return matched.error();
                m_tally.merge(matched->tally);
                std::vector<bool> taken;
                for (qsizetype i = 0; i < batch->size(); ++i)
                    taken.push_back(matched->verdicts[size_t(i)] == QueryVerdict::Yes && !m_query.mistake() &&
                                    batch->at(i).kind != Entry::Kind::Directory);
                return taken;
            });
    });
}

QString DeleteSheet::subject() const
{
    if (m_selection.copied)
        return tr("the originals", "to be deleted");
    return m_query.text().isEmpty() ? nameOf(m_selection) : tr("the results", "to be deleted");
}

void DeleteSheet::abandon()
{
    m_preview.reset();
}

void DeleteSheet::focusFirst()
{
    backButton().setFocus(Qt::OtherFocusReason);
}

void DeleteSheet::showTitle()
{
    if (m_single) {
        QString name = printable(m_single->key);
        if (name.size() > 200)
            name = name.left(120) + QChar(u'…') + name.right(70);
        title().setText(tr("Delete 1 key from %1?\n\n%2").arg(target().text(), name));
    }
    if (!m_preview)
        return;
    if (isUnread())
        title().setText(tr("Delete %1 from %2?").arg(nameOf(m_selection), target().text()));
    else if (m_preview->state() == BulkPreview::State::Failed)
        title().setText(tr("Delete %1 from %2").arg(subject(), target().text()));
    else if (m_preview->state() == BulkPreview::State::Ready && m_selection.isOne() &&
             m_query.text().isEmpty() && !m_selection.copied && !m_selection.only.bytes.isEmpty())
        title().setText(tr("Delete %1 from %2?").arg(planText(*m_preview->plan()), target().text()) +
                        QLatin1String("\n\n") + nameOf(m_selection));
    else if (m_preview->state() == BulkPreview::State::Ready)
        title().setText(tr("Delete %1 from %2?").arg(planText(*m_preview->plan()), target().text()));
    else
        title().setText(
            tr("Loading %1 in %2… %3").arg(subject(), target().text(), keysText(m_preview->keysRead())));
}

void DeleteSheet::showProgress()
{
    showTitle();
    m_progress->show();
    const qint64 expected = m_preview->keysExpected();
    m_progress->setRange(0, expected > 0 ? 1'000 : 0);
    if (expected > 0)
        m_progress->setValue(int(m_preview->keysRead() * 1'000 / expected));
}

void DeleteSheet::showPlan()
{
    m_progress->hide();
    showTitle();
    if (isUnread()) {
        m_message->showMessage(Severity::Warning, unreadText());
        m_confirmation->ask(1, {});
        checkRemoval();
        return;
    }
    if (m_preview->state() == BulkPreview::State::Failed) {
        m_message->showMessage(
            Severity::Critical,
            tr("The keys could not be loaded. %1").arg(errorText(m_preview->error().value_or(Error()))));
        connect(m_message->addButton(tr("Retry"), QStringLiteral("bulkDeleteRetry")), &QPushButton::clicked,
                this, &DeleteSheet::read);
        nameButton();
        return;
    }
    const auto plan = m_preview->plan();
    m_terms = {.allOrNothing =
                   plan->size() > 1 && BulkDelete::fitsOneTransaction(plan, m_keys.store().features())};
    QList<TextRow> rows = findForbiddenKeys();
    const quint32 sampled = std::min<quint32>(plan->size(), sampleSize);
    for (quint32 i = 0; i < sampled; ++i) {
        if (!m_terms.writable || m_terms.writable->contains(plan->key(i)))
            rows.append(
                {.text = printable(plan->key(i)), .gutter = QStringLiteral("−"), .kind = RowKind::Removed});
    }
    const qint64 unlisted = plan->size() - (m_terms.writable ? m_forbidden : 0) -
                            std::ranges::count(rows, RowKind::Removed, &TextRow::kind);
    if (unlisted > 0)
        rows.append(
            {.text = tr("… and %1 more").arg(keysText(unlisted)), .gutter = {}, .kind = RowKind::Heading});
    if (plan->size() > sampleSize && m_boundary->text().isEmpty()) { // otherwise the list shows it
        m_boundary->setText(boundaryText(m_selection));
        m_boundary->setVisible(!m_boundary->text().isEmpty());
    }
    showKeySample(*m_sample, rows);
    m_facts->setText(factsText());
    m_undoNote->setWriteSize(m_preview->bytesInJournal());
    m_undoNote->checkValues(plan->hasValues() ? plan->size() : 0,
                            [plan](quint32 i) { return plan->entry(i); });
    m_whole->setVisible(!m_keys.store().features().transactions && plan->directories() > 0 &&
                        !plan->isFiltered() && !m_terms.writable);
    m_confirmation->ask(plan->size(),
                        m_selection.only.isDirectory() ? printable(m_selection.only.bytes) : QString());
    if (const QString other = otherRunText(m_runner); !other.isEmpty())
        m_message->showMessage(Severity::Warning, other);
    else
        m_message->dismiss();
    checkRemoval();
}

/// Returns the rows that name the keys that the user may not write. These keys are skipped, unless there are
/// no others: then the cluster decides, because the user's roles may have changed.
QList<TextRow> DeleteSheet::findForbiddenKeys()
{
    const BulkPlan &plan = *m_preview->plan();
    const std::optional<KeyRanges> writable = target().writableKeys();
    QList<TextRow> rows{{.text = tr("Skipped, because this user may not write them:"),
                         .gutter = {},
                         .kind = RowKind::Heading}};
    m_forbidden = 0;
    for (const auto &[first, last] : BulkDelete::keysOutside(plan, writable.value_or(KeyRange::all()))) {
        m_forbidden += last - first;
        for (quint32 i = first; i < last && rows.size() <= sampleSize; ++i)
            rows.append(
                {.text = printable(plan.key(i)), .gutter = QStringLiteral("!"), .kind = RowKind::Conflict});
    }
    if (m_forbidden == 0 || m_forbidden == plan.size())
        return {};
    m_terms.writable = writable;
    if (m_forbidden > sampleSize)
        rows.append({.text = tr("… and %1 more").arg(keysText(m_forbidden - sampleSize)),
                     .gutter = {},
                     .kind = RowKind::Heading});
    rows.append({.text = tr("Deleted:"), .gutter = {}, .kind = RowKind::Heading});
    return rows;
}

void DeleteSheet::checkRemoval()
{
    const auto plan = m_preview->plan();
    const bool isKnown = m_preview->state() == BulkPreview::State::Ready || isUnread();
    AppCheck removal = AppCheck::ofRemoval(isKnown ? m_selection.ranges() : KeyRanges());
    if (plan->isFiltered()) {
        removal.changes = [plan] { return AppCheck::of(deletionOf(*plan)).changes(); };
        removal.count = plan->size();
    }
    checkApps(m_keys, removal, [this] { nameButton(); });
}

QString DeleteSheet::factsText() const
{
    const auto plan = m_preview->plan();
    const StoreFeatures features = m_keys.store().features();
    const QString at = positionText(features, plan->position().value);
    if (m_query.mistake())
        return queryMistakeSentence(m_query);
    QStringList facts;
    if (const QString skipped = querySkippedSentence(m_tally); !skipped.isEmpty())
        facts += skipped;
    if (plan->size() == 0)
        return (facts
                << (plan->isFiltered() ? tr("No key matches at %1.") : tr("No keys are left at %1.")).arg(at))
            .join(QLatin1Char('\n'));
    if (m_forbidden > 0)
        facts += tr("This user may not write %Ln of the keys.", nullptr, int(m_forbidden));
    if (m_whole->isChecked())
        facts += tr("Everything in the directories is deleted, even if it changed after %1. This includes "
                    "hidden keys (names starting with “_”), which cannot be restored.")
                     .arg(at);
    else if (m_terms.allOrNothing)
        facts += tr("The keys are deleted in one transaction, and only if none has changed meanwhile.");
    else if (plan->size() > 1)
        facts += tr("Keys that change in the meantime are skipped.");
    if (plan->hasUnknownLeases())
        facts += tr("Some of the keys may have a lease. The leases are not revoked.");
    else if (plan->leasedKeys() > 0)
        facts += tr("%Ln key(s) have a lease, which is not revoked.", nullptr, int(plan->leasedKeys()));
    facts += !m_preview->fitsJournal()
                 ? tr("This cannot be undone or staged: the values are too large to keep.")
             : m_runner.journal().log() ? tr("You can undo this in Changes.")
                                        : tr("You can undo this in Changes until this tab is closed.");
    if (m_whole->isChecked()) {
        facts += tr("Each directory is deleted atomically.");
    } else if (!features.transactions) {
        if (plan->size() > 1)
            facts += tr("Keys are deleted one by one. Other clients may see a partial result.");
        if (plan->directories() > 0)
            facts += tr("Directories are deleted last. A directory with hidden keys (names starting with "
                        "“_”) or new keys is kept.");
    } else if (plan->size() > 1 && !m_terms.allOrNothing) {
        facts += plan->isFiltered() || plan->size() > BulkDelete::mostInRange
                     ? tr("Keys are deleted in batches. Other clients may see a partial result.")
                     : tr("Keys may be deleted in batches. Other clients may then see a partial result.");
    }
    return facts.join(QLatin1Char('\n'));
}

/// The preview was refused because this user may not read the key. To delete it is another right.
bool DeleteSheet::isUnread() const
{
    return m_preview && m_preview->state() == BulkPreview::State::Failed && m_selection.only.isKey() &&
           m_query.text().isEmpty() && m_preview->error() &&
           m_preview->error()->kind == ErrorKind::PermissionDenied;
}

void DeleteSheet::nameButton()
{
    const bool isReady = m_preview && m_preview->state() == BulkPreview::State::Ready;
    m_stage->setEnabled(m_single ? m_single->entry && m_single->objection.isEmpty()
                                 : isReady && m_preview->fitsJournal() && m_preview->plan()->size() > 0);
    confirmButton().setText(hasProblems() ? tr("Delete Anyway")
                            : isReady && m_terms.writable
                                ? tr("Delete %1").arg(keysButtonText(m_preview->plan()->size() - m_forbidden))
                            : isReady ? tr("Delete %1").arg(planButtonText(*m_preview->plan()))
                                      : tr("Delete"));
    check();
}

QString DeleteSheet::objection() const
{
    if (m_single)
        return m_single->objection;
    if (isUnread())
        return {};
    if (!m_preview || m_preview->state() != BulkPreview::State::Ready)
        return tr("The keys are still being checked.");
    if (m_preview->plan()->size() == 0)
        return tr("There are no keys.");
    return m_keys.jobs().isRunning(Job::Type::Bulk, &m_keys) ? tr("Another bulk operation is running.")
                                                             : QString();
}

void DeleteSheet::confirm()
{
    if (m_single) {
        emit keyConfirmed(m_single->key, m_single->entry);
        return;
    }
    if (m_selection.copied && m_selection.copied->isEmpty()) {
        confirmButton().setEnabled(false);
        m_stage->setEnabled(false);
        return m_message->showMessage(Severity::Warning,
                                      tr("The copy was undone, so the originals are kept."));
    }
    if (isUnread()) {
        m_preview.reset();
        emit keyConfirmed(m_selection.only.bytes, std::nullopt);
        return;
    }
    const auto plan = m_preview->plan();
    m_preview.reset();
    m_runner.remove(plan, m_whole->isChecked(), consent(), m_terms);
    emit started();
}

} // namespace etcdscope
