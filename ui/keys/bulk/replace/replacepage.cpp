// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/bulk/replace/replacepage.h"

#include "core/base/async/chained.h"
#include "core/base/async/onworker.h"
#include "core/base/printable.h"
#include "core/connections/session/link.h"
#include "core/connections/session/sessionrights.h"
#include "core/edit/writes/guard/writevalidation.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/stage/staging.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/values/valuefinder.h"
#include "ui/keys/bulk/replace/replacediff.h"
#include "ui/keys/bulk/replace/replacelist.h"
#include "ui/text/decodingtext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/pendingtext.h"
#include "ui/text/query/rightstext.h"
#include "ui/text/query/searchtext.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/fields/patternfield.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/fields/prefixfield.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/problemlist.h"
#include "ui/workspace/sheets/formkeys.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QKeyEvent>
#include <QPushButton>
#include <QSplitter>
#include <QToolButton>

#include <algorithm>
#include <deque>
#include <utility>

namespace etcdscope {

namespace {

struct ReplacedKeys
{
    StagedChanges changes = {};
    QString refusal = {}; ///< why one of the keys cannot be staged
};

ReplacedKeys replaceChecked(const std::deque<KeyMatches> &keys,
                            const std::shared_ptr<const SecretRules> &secrets = {})
{
    ReplacedKeys result;
    for (const KeyMatches &key : keys) {
        const EncodedValue value = key.replacedValue(secrets);
        if (value.error)
            return {.refusal = ReplacePage::tr("Nothing was staged. %1: %2")
                                   .arg(printable(key.write.key), DecodingText::damage(*value.error))};
        StagedChange change{key.write};
        change.write.value = value.bytes;
        change.write.isTypedInForm = true;
        if (value.bytes != key.write.value)
            result.changes.append(sharedChange(std::move(change)));
    }
    if (result.changes.isEmpty())
        result.refusal = ReplacePage::tr("The replacement changes nothing.");
    return result;
}

} // namespace

ReplacePage::ReplacePage(Link &link, QWidget *parent)
    : QWidget(parent)
    , m_link(link)
    , m_keys(link.keys())
    , m_text(new PatternField(QStringLiteral("replaceText"), tr("Find in values"), this))
    , m_replacement(new PatternField(QStringLiteral("replaceWith"), tr("Replace with"), this))
    , m_prefix(new PrefixField(QStringLiteral("replacePrefix"), &m_keys, this))
    , m_limited(new QCheckBox(this))
    , m_note(makeSentences(QStringLiteral("replaceProblem"), this))
    , m_summary(new CutLabel(this))
    , m_showSkipped(new QToolButton(this))
    , m_stop(new QToolButton(this))
    , m_matches(new ReplaceList(QStringLiteral("replaceMatches"), tr("Matches"), this))
    , m_skipped(new ReplaceList(QStringLiteral("replaceSkipped"), tr("Skipped keys"), this))
    , m_all(new QCheckBox(this))
    , m_cancel(new QPushButton(tr("Cancel"), this))
    , m_stage(new QPushButton(this))
    , m_diff(new ReplaceDiff(m_keys.index().separator(), this))
    , m_problems(new ProblemList(QStringLiteral("replaceValue"), this))
{
    setObjectName(QStringLiteral("replacePage"));
    m_text->pairWith(*m_replacement, QStringLiteral("replace"));
    m_prefix->setAccessibleName(tr("Key prefix"));
    m_prefix->setPlaceholderText(tr("All keys"));
    m_limited->setObjectName(QStringLiteral("replaceLimited"));
    m_summary->setObjectName(QStringLiteral("replaceSummary"));
    m_showSkipped->setObjectName(QStringLiteral("replaceShowSkipped"));
    m_showSkipped->setCheckable(true);
    m_stop->setObjectName(QStringLiteral("replaceStop"));
    m_stop->setText(tr("Stop"));
    m_all->setObjectName(QStringLiteral("replaceSelectAll"));
    m_cancel->setObjectName(QStringLiteral("replaceCancel"));
    m_stage->setObjectName(QStringLiteral("replaceStage"));
    m_problems->enableIgnoreMenu(m_keys.preferences(), m_keys.index().separator());
    m_problems->setContentsMargins(8, 6, 8, 6);
    setButtonRole(*m_stage, ButtonRole::Main);
    addStageKey(*this, *m_stage);
    buildLayout();
    connectParts();
    updateStatus();
}

QLayout *ReplacePage::buildFields()
{
    auto *const fields = new QGridLayout;
    fields->setContentsMargins(8, 7, 8, 0);
    fields->setSpacing(6);
    fields->addWidget(m_text, 0, 0);
    fields->addWidget(plainLabel(tr("in", "before a key prefix"), this), 0, 1);
    fields->addWidget(m_prefix, 0, 2);
    fields->addWidget(m_replacement, 1, 0);
    fields->addWidget(m_limited, 1, 1, 1, 2);
    fields->addWidget(m_prefix->note(), 2, 0, 1, 3);
    fields->addWidget(m_note, 3, 0, 1, 3);
    fields->setColumnStretch(0, 2);
    fields->setColumnStretch(2, 1);
    return fields;
}

void ReplacePage::buildLayout()
{
    auto *const status = new FrameRow(FrameRow::Kind::Head, this);
    status->parts().addWidget(m_summary, 1);
    status->parts().addWidget(m_showSkipped);
    status->parts().addWidget(m_stop);
    auto *const buttons = new FrameRow(FrameRow::Kind::Actions, this);
    buttons->parts().addWidget(m_all);
    buttons->parts().addStretch(1);
    buttons->parts().addWidget(m_cancel);
    buttons->parts().addWidget(m_stage);
    placeCancel(*m_cancel);
    auto *const fields = new QWidget(this);
    fields->setLayout(buildFields());
    QWidget *const lists = newPane({.header = status, .content = m_matches, .empty = m_skipped}, this);
    QWidget *const left = newPane(
        {.content = stacked({fields, lists}, lists, this), .notes = {m_problems}, .footer = buttons}, this);
    left->setAutoFillBackground(true);
    left->setBackgroundRole(QPalette::Window);
    m_skipped->hide();
    auto *const splitter = new QSplitter(this);
    splitter->setObjectName(QStringLiteral("replaceSplitter"));
    stackWhenNarrow(*splitter);
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(left);
    splitter->addWidget(m_diff);
    splitter->setSizes({560, 660});
    framePage(*this, {.content = splitter});
    orderTabsByLayout(*this);
    setFirstFocus(*this, m_text);
}

void ReplacePage::connectParts()
{
    m_pause.setSingleShot(true);
    m_pause.setInterval(250);
    m_progress.setInterval(100);
    connect(&m_pause, &QTimer::timeout, this, &ReplacePage::search);
    connect(&m_progress, &QTimer::timeout, this, &ReplacePage::updateStatus);
    for (const PatternField *const field : {m_text, m_replacement})
        connect(field, &PatternField::changed, this, &ReplacePage::discardScanAndScheduleSearch);
    connect(m_prefix, &PrefixField::changed, this, &ReplacePage::discardScanAndScheduleSearch);
    connect(m_text, &QLineEdit::textChanged, this, [this] {
        m_matches->replaceModel().clear();
        m_matches->replaceModel().forgetUncheckedMatches();
    });
    connect(m_limited, &QCheckBox::toggled, this, &ReplacePage::discardScanAndScheduleSearch);
    connect(&m_keys.stage(), &Stage::changed, this, &ReplacePage::discardScanAndScheduleSearch);
    connect(&m_keys.drafts(), &DraftStore::changed, this, &ReplacePage::discardScanAndScheduleSearch);
    connect(&m_keys, &KeySpace::closing, this, [this] {
        m_scan.reset();
        cancelStaging();
    });
    connect(&m_keys.preferences(), &Preferences::changed, this, &ReplacePage::validateCheckedReplacements);
    const auto takeSecrets = [this] {
        m_matches->replaceModel().setSecrets(m_keys.preferences().rules().secrets());
    };
    connect(&m_keys.preferences(), &Preferences::changed, this, takeSecrets);
    takeSecrets();
    connect(&m_matches->replaceModel(), &ReplaceModel::dataChanged, this,
            &ReplacePage::validateCheckedReplacements);
    // Expanding or collapsing a key shifts the rows, so restart a validation that is still collecting them.
    for (const auto signal : {&ReplaceModel::rowsInserted, &ReplaceModel::rowsRemoved})
        connect(&m_matches->replaceModel(), signal, this, [this] {
            if (m_collectingToValidate.isActive())
                validateCheckedReplacements();
        });
    for (const ReplaceList *const list : {m_matches, m_skipped})
        connect(list->selectionModel(), &QItemSelectionModel::currentChanged, this,
                &ReplacePage::showCurrent);
    connect(&m_matches->replaceModel(), &ReplaceModel::dataChanged, this, [this] {
        updateStatus();
        showCurrent();
    });
    connect(m_showSkipped, &QToolButton::toggled, this, [this](bool showsSkipped) {
        m_matches->setVisible(!showsSkipped);
        m_skipped->setVisible(showsSkipped);
        showCurrent();
    });
    connect(m_all, &QCheckBox::clicked, this, [this] {
        ReplaceModel &model = m_matches->replaceModel();
        model.setAllChecked(model.counts().checkedMatches < model.counts().matches);
    });
    connect(m_stop, &QToolButton::clicked, this, [this] { m_scan->stop(); });
    connect(m_cancel, &QPushButton::clicked, this, &ReplacePage::cancelled);
    connect(m_stage, &QPushButton::clicked, this, &ReplacePage::stage);
    connect(m_diff, &ReplaceDiff::openRequested, this, &ReplacePage::openRequested);
}

void ReplacePage::setScope(const QByteArray &prefix, const std::optional<ReplaceScope> &limit)
{
    m_limit = limit.value_or(ReplaceScope());
    const KeyPattern &pattern = m_limit.query.pattern;
    m_prefix->setBytes(prefix);
    m_limited->setText(pattern.text.isEmpty() ? tr("Only selected keys") : tr("Only search results"));
    m_limited->setToolTip(plainToolTip(pattern.text));
    m_limited->setChecked(limit.has_value());
    m_limited->setVisible(limit.has_value());
    // Fill in the text to find from the query, unless it is words or wildcards, which name no single text.
    const bool isOneText =
        pattern.kind != KeyPattern::Kind::Wildcard && pattern.kind != KeyPattern::Kind::Words;
    if (isOneText && m_limit.query.inValues && Query(m_limit.query).kind() == Query::Kind::Plain)
        m_text->setSearch({.text = pattern.text,
                           .replacement = m_replacement->text(),
                           .matchCase = pattern.matchCase,
                           .isRegex = pattern.kind == KeyPattern::Kind::RegularExpression});
    discardScanAndScheduleSearch();
}

void ReplacePage::focusSearch()
{
    m_text->orderTabs();
    m_text->setFocus(Qt::ShortcutFocusReason);
    m_text->selectAll();
}

void ReplacePage::showEvent(QShowEvent *event)
{
    if (!event->spontaneous())
        discardScanAndScheduleSearch();
}

void ReplacePage::hideEvent(QHideEvent *event)
{
    if (event->spontaneous())
        return;
    m_pause.stop();
    m_progress.stop();
    m_scan.reset();
    cancelStaging();
    m_matches->replaceModel().clear();
    m_skipped->replaceModel().clear();
}

void ReplacePage::keyPressEvent(QKeyEvent *event)
{
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    const bool isInField = qobject_cast<PatternField *>(focusWidget()) != nullptr;
    if (event->key() == Qt::Key_Escape)
        (m_stop->isVisible() ? static_cast<QAbstractButton *>(m_stop) : m_cancel)->click();
    else if (isEnter && isInField)
        search();
    else if (event->key() == Qt::Key_Down && isInField)
        shownList().setFocus(Qt::TabFocusReason);
    else
        QWidget::keyPressEvent(event);
}

/// Marks the results as outdated. The rows stay until the next search begins, but cannot be staged.
void ReplacePage::discardScanAndScheduleSearch()
{
    if (!isVisible())
        return;
    m_scan.reset();
    cancelStaging();
    if (!m_isSlow)
        m_pause.start();
    updateStatus();
}

void ReplacePage::search()
{
    m_pause.stop();
    m_scan.reset();
    cancelStaging();
    m_matches->replaceModel().clear();
    m_skipped->replaceModel().clear();
    m_showSkipped->setChecked(false);
    const TextSearch wanted = m_text->search();
    m_problem = ValueFinder::markMistake(TextReplacer(wanted).mistake(), *m_text, *m_replacement);
    if (m_problem.isEmpty() && !wanted.text.isEmpty()) {
        const KeyRange range = KeyRange::prefix(m_prefix->bytes());
        const ReplaceScope scope =
            m_limited->isChecked() ? ReplaceScope{m_limit.ranges.within(range), m_limit.query, m_limit.rows}
                                   : ReplaceScope{range};
        m_scan = std::make_unique<ReplaceScan>(m_keys, scope, wanted, m_link.rights().rights());
        connect(m_scan.get(), &ReplaceScan::matchesFound, this, &ReplacePage::addFoundKeys);
        connect(m_scan.get(), &ReplaceScan::finished, this, &ReplacePage::updateStatus);
        connect(m_scan.get(), &ReplaceScan::finished, this, &ReplacePage::validateCheckedReplacements);
        m_progress.start();
        m_scanning.start();
    }
    showCurrent();
    updateStatus();
}

void ReplacePage::addFoundKeys(const QList<KeyMatches> &keys)
{
    for (ReplaceList *const list : {m_matches, m_skipped}) {
        list->replaceModel().add(keys, list == m_skipped);
        if (!list->currentIndex().isValid())
            list->setCurrentIndex(list->replaceModel().index(0));
    }
}

ReplaceList &ReplacePage::shownList() const
{
    return m_showSkipped->isChecked() ? *m_skipped : *m_matches;
}

void ReplacePage::showCurrent()
{
    const QModelIndex current = shownList().currentIndex();
    m_diff->showKey(current.isValid() ? &shownList().replaceModel().keyAt(current.row()) : nullptr,
                    m_keys.preferences().rules().secrets());
}

QString ReplacePage::problem() const
{
    if (!m_scan && m_problem.isEmpty() && m_isSlow)
        return tr("This connection is slow. Press Enter to search.");
    if (!m_scan || !m_problem.isEmpty())
        return m_problem;
    if (const std::optional<Error> &error = m_scan->error())
        return errorText(*error);
    switch (m_scan->state()) {
    case ReplaceScan::State::Stopped:
        return tr("The search was stopped. Press Enter to search again.");
    case ReplaceScan::State::TooSlow:
        return tr("The regular expression timed out.");
    case ReplaceScan::State::TooLarge:
        return tr("There are too many matches for one preview. Choose a smaller folder.");
    default:
        if (m_scan->state() == ReplaceScan::State::Complete && m_matches->replaceModel().rowCount() == 0 &&
            !m_prefix->bytes().isEmpty())
            return tr("Only keys below %1 were searched. Clear that field to search all keys.")
                .arg(printable(m_prefix->bytes()));
        if (m_keys.store().features().hiddenKeys)
            return QStringList{missingText(m_link.rights()), hiddenKeysText()}.join(u' ').trimmed();
        return missingText(m_link.rights());
    }
}

void ReplacePage::updateStatus()
{
    const ReplaceModel::Counts &counts = m_matches->replaceModel().counts();
    const bool isRunning = m_scan && m_scan->state() == ReplaceScan::State::Running;
    if (isRunning)
        m_isSlow = m_scanning.hasExpired(10'000) && m_keys.store().linkSpeed().isSlow();
    const bool isStaging = m_collecting.isActive() || m_staging.isActive();
    QString summary = tr("%1 in %Ln key(s)", "%1 is a number of matches", int(counts.keys))
                          .arg(tr("%Ln match(es)", nullptr, int(counts.matches)));
    if (!m_scan)
        summary.clear();
    else if (isRunning)
        summary = tr("Searching, %1 read: %2").arg(formatNumber(m_scan->keysRead()), summary);
    else if (m_scan->state() != ReplaceScan::State::Complete)
        summary = tr("Incomplete: %1").arg(summary);
    const QString note = problem();
    if (!isRunning) {
        m_progress.stop();
        if ((m_scan && summary != m_summary->text()) || note != m_note->text())
            announce(*this, note.isEmpty() ? summary : note);
    }
    m_summary->setText(summary.isEmpty() ? tr("Not searched yet") : summary);
    m_note->setText(note);
    m_note->setVisible(!note.isEmpty());
    m_stop->setVisible(isRunning);
    const int skipped = m_skipped->replaceModel().rowCount();
    m_showSkipped->setText(tr("%Ln key(s) skipped", nullptr, skipped));
    m_showSkipped->setVisible(skipped > 0);
    m_matches->setEnabled(!isStaging);
    m_all->setText(tr("%Ln match(es) selected", nullptr, int(counts.checkedMatches)));
    m_all->setEnabled(counts.matches > 0 && !isStaging);
    m_all->setCheckState(counts.checkedMatches == 0                ? Qt::Unchecked
                         : counts.checkedMatches == counts.matches ? Qt::Checked
                                                                   : Qt::PartiallyChecked);
    m_stage->setText(isStaging ? tr("Staging…") : tr("Stage %Ln Key(s)", nullptr, int(counts.checkedKeys)));
    m_stage->setEnabled(m_scan && !isRunning && !isStaging && counts.checkedKeys > 0);
}

void ReplacePage::collectChecked(Slicer &slicer,
                                 const std::function<void(std::shared_ptr<std::deque<KeyMatches>>)> &done)
{
    slicer.start([this, done, checked = std::make_shared<std::deque<KeyMatches>>(), row = 0]() mutable {
        const ReplaceModel &model = m_matches->replaceModel();
        if (row >= model.rowCount()) {
            done(checked);
            return false;
        }
        if (model.matchAt(row) < 0 && model.keyAt(row).checkedCount() > 0)
            checked->push_back(model.keyAt(row));
        ++row;
        return true;
    });
}

void ReplacePage::validateCheckedReplacements()
{
    m_collectingToValidate.cancel();
    m_validating.cancel();
    if (!m_scan || m_scan->state() == ReplaceScan::State::Running)
        return m_problems->setReport({});
    collectChecked(m_collectingToValidate, [this](const auto &checked) {
        const auto replace = [checked] { return replaceChecked(*checked).changes; };
        m_validating = chained<ProblemReport>(
            onWorker<StagedChanges>(this, replace), this, [this](const Result<StagedChanges> &changes) {
                const AppCheck apps = AppCheck::of(*changes, m_keys.stage().changes());
                return validateChanges(m_keys, *changes,
                                       (apps.mayAffectKnownApp(m_keys) ? apps : AppCheck()).run(m_keys));
            });
        m_validating.then(this,
                          [this](const Result<ProblemReport> &report) { m_problems->setReport(*report); });
    });
}

void ReplacePage::stage()
{
    collectChecked(m_collecting, [this](const auto &checked) {
        m_staging = onWorker(
            this,
            [checked, secrets = m_keys.preferences().rules().secrets()] {
                return replaceChecked(*checked, secrets);
            },
            [this](const ReplacedKeys &result) { finishStaging(result.changes, result.refusal); });
    });
    updateStatus();
}

void ReplacePage::cancelStaging()
{
    m_collecting.cancel();
    m_staging.cancel();
    validateCheckedReplacements(); // without a scan, this only cancels the validation and clears its problems
}

void ReplacePage::finishStaging(const StagedChanges &changes, const QString &refusal)
{
    m_problem = refusal;
    if (!refusal.isEmpty())
        return updateStatus();
    // add() is much faster, but only put() merges with staged changes. So use add() if no key has any work.
    PendingChanges &pending = m_keys.pending();
    if (std::ranges::none_of(changes, [&pending](const SharedChange &change) {
            return pending.stage().find(change->write.key) || pending.drafts().contains(change->write.key);
        })) {
        (void)pending.add(changes); // leaves nothing out, since no key has a staged change or edit
    } else {
        std::vector<Write> writes;
        writes.reserve(size_t(changes.size()));
        for (const SharedChange &change : changes)
            writes.push_back(change->write);
        if (const QByteArray key = pending.put(writes, pending.stage().changes()).blockedKey;
            !key.isEmpty()) {
            m_problem = PendingText::stagingBlockedSentence(key);
            return updateStatus();
        }
    }
    m_matches->replaceModel().clear();
    m_matches->replaceModel().forgetUncheckedMatches();
    emit replacementsStaged();
}

} // namespace etcdscope
