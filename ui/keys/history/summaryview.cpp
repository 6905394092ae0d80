// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/summaryview.h"

#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/history/revisions/revisioncomparison.h"
#include "ui/edit/review/differencetable.h"
#include "ui/edit/review/differenceview.h"
#include "ui/edit/values/diff/diffcopier.h"
#include "ui/keys/history/baselinefile.h"
#include "ui/keys/history/restoremodel.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/revisiontext.h"
#include "ui/text/storetext.h"
#include "ui/text/timetext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/lists/listhabits.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/workspace.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QPushButton>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// A state whose value is not known is Unknown, and so is not searched.
KeyChange keyChangeOfSummary(const PastChange &change)
{
    return {.key = change.key,
            .revision = change.now ? change.now->modRevision : 0,
            .before =
                change.isOldValueKnown() ? PastValue::of(change.then) : PastValue{PastValue::State::Unknown},
            .after = PastValue::of(change.now)};
}

} // namespace

SummaryView::SummaryView(const Sources &sources, BaselineChooser &from, const BaselineChooser &to,
                         QWidget *parent)
    : QWidget(parent)
    , m_sources(sources)
    , m_chooser(&from)
    , m_to(to)
    , m_search(new ChangeSearch(
          sources.keys, [this](size_t i) { return keyChangeOfSummary(m_result.keys.at(qsizetype(i))); },
          this))
    , m_model(new RestoreModel(sources.keys.preferences(), sources.keys.feed().clock(), this))
    , m_view(new DifferenceView(QStringLiteral("restore"), *m_model, this))
    , m_restore(new QPushButton(this))
    , m_empty(new EmptyView(this))
    , m_leased(new QCheckBox(this))
    , m_unknown(new NoteLine(Glyph::Warning, QStringLiteral("sinceUnknown"), this))
    , m_missingTimes(new NoteLine(Glyph::Clock, QStringLiteral("sinceMissingTimes"), this))
    , m_outdated(new NoteLine(Glyph::Information, QStringLiteral("sinceOutdated"), this))
    , m_copier(new DiffCopier(this))
{
    m_leased->setObjectName(QStringLiteral("sinceLeased"));
    m_view->setExtraFilter(m_leased);
    m_view->setReviewTitle(tr("What has changed"));
    m_footer = makeFooter();
    connect(m_leased, &QCheckBox::toggled, this, &SummaryView::applyFilter);
    connect(m_view, &DifferenceView::rowsOrSelectionChanged, this, &SummaryView::updateRestoreButton);
    connect(m_search, &ChangeSearch::progressed, this, &SummaryView::applyFilter);
    applyFilter();
    m_empty->setObjectName(QStringLiteral("sinceEmpty"));
    m_view->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored); // to fit a small screen
    framePage(*this, {.content = m_view,
                      .empty = m_empty,
                      .notes = {m_unknown, m_missingTimes, m_outdated},
                      .footer = m_footer});
    connect(&table(), &QAbstractItemView::activated, this, [this](const QModelIndex &row) {
        Workspace::lead(this, ToKey{.key = m_model->changeAt(row.row()).key, .show = ToKey::Show::History});
    });
    connect(m_empty, &EmptyView::activated, this, [this] {
        const std::function<void()> pressed = m_pressed; // a copy, because the call replaces m_pressed
        pressed();
    });
    connect(m_outdated, &NoteLine::linkClicked, this, &SummaryView::compareAgain);
    connect(&m_progress, &QTimer::timeout, this, &SummaryView::showProgress);
    connect(&sources.keys.feed(), &LiveFeed::applied, this, &SummaryView::warnIfOutdated);
    connect(&sources.keys.feed(), &LiveFeed::stateChanged, this, [this] {
        if (m_awaitsCluster && m_sources.keys.feed().state() == LiveFeed::State::Live)
            compareAgain();
    });
    // Compare again after the user's own writes, unless a file would make that read all values.
    const auto followWrite = [this] {
        if (m_sinceRevision && until() == 0)
            compareAgain();
    };
    connect(&sources.keys, &KeySpace::applyFinished, this, followWrite);
    connect(&sources.keys.writer(), &KeyWriter::finished, this, followWrite);
}

SummaryView::~SummaryView() = default;

QWidget *SummaryView::makeFooter()
{
    auto *const footer = new FrameRow(FrameRow::Kind::Actions, this);
    auto *const refusal = new CutLabel(this);
    refusal->setText(m_sources.keys.store().features().changes ? QString() : unchangeableText());
    footer->parts().addWidget(refusal, 1);
    auto *const copy = new QPushButton(tr("Copy Diff of All"), this);
    copy->setObjectName(QStringLiteral("sinceCopy"));
    connect(copy, &QPushButton::clicked, this, &SummaryView::copyDiff);
    auto *const mark = new QPushButton(tr("Mark in Tree"), this);
    mark->setObjectName(QStringLiteral("sinceMark"));
    connect(mark, &QPushButton::clicked, this, [this] {
        emit markInTreeRequested(m_model->shownChanges(),
                                 tr("Marked: changes from %1 to %2.")
                                     .arg(m_chooser->baselineText(), revisionText(m_result.now.value)));
    });
    for (QPushButton *const button : {copy, mark}) {
        footer->parts().addWidget(button);
        connect(m_model, &QAbstractItemModel::modelReset, button,
                [this, button] { button->setEnabled(m_model->rowCount() > 0); });
    }
    m_restore->setObjectName(QStringLiteral("restoreKeys"));
    m_restore->setToolTip(tr("Makes the checked keys as they were at From. Later changes are overwritten."));
    setButtonRole(*m_restore, ButtonRole::Main);
    footer->parts().addWidget(m_restore);
    connect(m_restore, &QPushButton::clicked, this, &SummaryView::requestRestore);
    return footer;
}

RowTable &SummaryView::table() const
{
    return m_view->table();
}

QByteArrayList SummaryView::selectedKeys(qsizetype limit) const
{
    QByteArrayList keys;
    for (const int row : m_view->isHidden() ? std::vector<int>() : selectedRowsOf(m_view->table())) {
        if (keys.size() < limit)
            keys += m_model->changeAt(row).key;
    }
    return keys;
}

void SummaryView::selectKey(const QByteArray &key)
{
    if (const int row = m_model->rowOfKey(key); row >= 0)
        table().setCurrentIndex(m_model->index(row, 0));
}

void SummaryView::setQuery(const Query &query)
{
    m_search->setQuery(query);
    applyFilter();
}

void SummaryView::selectWhenListed(const QByteArray &key, bool showsLeased)
{
    m_wantedKey = key;
    m_leased->setChecked(showsLeased);
}

void SummaryView::stop()
{
    m_progress.stop();
    m_sinceRevision.reset();
    m_sinceFile.reset();
    m_result = {};
    m_search->setChanges(0);
    m_awaitsCluster = false;
    m_unknown->setText({});
    m_missingTimes->setText({});
    m_outdated->setText({});
}

void SummaryView::compare(const QByteArray &folder)
{
    m_folder = folder;
    stop();
    const Baseline &since = m_chooser->baseline();
    const auto askForFile = [this] { m_chooser->openFileDialog(); };
    if (since.isEmpty() && m_chooser->isLoadingVisits())
        return showEmpty(tr("Looking for your last visit…"), {});
    if (since.isEmpty())
        return showEmpty(tr("From when?"),
                         m_chooser->whyNoVisit() + u' ' +
                             tr("Enter a revision or a time above, such as “yesterday” or “2 h”, or choose a "
                                "snapshot or an export."),
                         tr("Choose File…"), askForFile);
    if (!since.file.isEmpty() && until() > 0)
        return showEmpty(tr("Not compared"),
                         tr("A file can only be compared with the present. Clear the field To."));
    if (!since.file.isEmpty()) {
        m_sinceFile = std::make_unique<BaselineFile>(since.file, m_sources.keys, m_folder);
        connect(m_sinceFile.get(), &BaselineFile::finished, this, &SummaryView::showResult);
        connect(m_sinceFile.get(), &BaselineFile::unreadable, this,
                [this, askForFile](const QString &reason) {
                    m_progress.stop();
                    showEmpty(tr("Not compared"), reason, tr("Choose File…"), askForFile);
                });
    } else if (since.visit.isComparable() && m_to.baseline().visit.isComparable()) {
        m_sinceRevision = std::make_unique<RevisionComparison>(m_sources.keys, m_folder, since.visit,
                                                               m_sources.namesFile, until());
        connect(m_sinceRevision.get(), &RevisionComparison::finished, this, &SummaryView::showResult);
    } else {
        return showEmpty(since.visit.time != 0 ? tr("Cannot compare with this visit")
                                               : tr("Cannot compare with this revision"),
                         (since.visit.history == Visit::History::OtherCluster
                              ? tr("That visit was to a different cluster.")
                              : tr("The cluster has been restored or replaced since then, so the revision "
                                   "numbers no longer match.")) +
                             u' ' + tr("Compare with a snapshot or an export instead."),
                         tr("Choose File…"), askForFile);
    }
    m_progress.start(250);
    showProgress();
}

void SummaryView::showProgress()
{
    const qint64 keys = m_sinceFile ? m_sinceFile->comparedKeyCount() : m_sinceRevision->progress();
    showEmpty(tr("Comparing…"), keys == 0 ? QString() : tr("Keys checked: %1").arg(formatNumber(keys)),
              tr("Stop"), [this] {
                  stop();
                  showEmpty(tr("Not compared"), {}, tr("Compare Again"), [this] { compareAgain(); });
              });
}

void SummaryView::showEmpty(const QString &title, const QString &explanation, const QString &button,
                            std::function<void()> pressed)
{
    m_pressed = std::move(pressed);
    m_empty->setContent(title, explanation, button);
    m_empty->show();
    if (m_view->isAncestorOf(window()->focusWidget()) || m_footer->isAncestorOf(window()->focusWidget()))
        m_chooser->setFocus(Qt::OtherFocusReason);
    setFirstFocus(*this, m_chooser);
    m_view->hide();
    m_footer->hide();
}

void SummaryView::showResult(const Result<PastChanges> &changes)
{
    m_progress.stop();
    m_awaitsCluster = !changes && changes.error().mayPass();
    if (!changes && changes.error().kind == ErrorKind::TooLarge)
        return showEmpty(tr("Too many changes"),
                         tr("More than %1 keys or 64 MiB of values have changed. Choose a later point, or a "
                            "smaller folder.")
                             .arg(formatNumber(qint64(mostRestored))));
    if (!changes)
        return showEmpty(tr("Not compared"),
                         changes.error().kind == ErrorKind::NotFound && m_sinceRevision
                             ? tr("The cluster has not reached this revision.")
                             : errorText(changes.error()),
                         tr("Compare Again"), [this] { compareAgain(); });
    m_result = *changes;
    const QByteArray selected = m_wantedKey.value_or(table().currentIndex().isValid()
                                                         ? m_model->changeAt(table().currentIndex().row()).key
                                                         : QByteArray());
    m_wantedKey.reset();
    m_search->setChanges(size_t(changes->keys.size()));
    m_model->setChanges(changes->keys, m_folder);
    selectKey(selected);
    showCounts();
    emit rowsChanged();
    m_unknown->setText(caveatsText());
    m_missingTimes->setText(missingTimesText());
    warnIfOutdated();
    if (changes->keys.isEmpty()) {
        const std::optional<qint64> deleted = changes->unnamedDeletions;
        const QString title = !deleted        ? tr("No differences are known")
                              : *deleted == 0 ? tr("No differences")
                                              : tr("%Ln key(s) deleted", nullptr, int(*deleted));
        const QString when = tr("Compared at %1.").arg(revisionText(m_result.now.value));
        if (m_sinceFile)
            return showEmpty(title, when);
        return showEmpty(
            title, when + u' ' + tr("Keys that came and went, or were changed back, are not shown here."),
            tr("Show Each Change"), [this] { emit eachChangeRequested(); });
    }
    const int leased = int(std::ranges::count(changes->keys, true, &PastChange::isLeased));
    m_leased->setText(tr("Show %Ln key(s) with a lease", nullptr, leased));
    m_leased->setVisible(leased > 0);
    m_view->show();
    m_footer->show();
    setFirstFocus(*this, m_view);
    if (m_empty->isAncestorOf(window()->focusWidget()))
        m_view->setFocus(Qt::OtherFocusReason);
    m_empty->hide();
}

/// Explains what the comparison could not find out. Its counts cover only the rows that pass the filter.
QString SummaryView::caveatsText() const
{
    const PastChanges &changes = m_result;
    const QList<PastChange> rows = m_model->shownChanges();
    const int uncertain = int(std::ranges::count(rows, PastChange::Kind::MaybeCreated, &PastChange::kind));
    const int withoutValue = int(std::ranges::count(rows, false, &PastChange::isOldValueKnown)) - uncertain;
    QStringList sentences{m_sinceFile ? m_sinceFile->limitsText() : m_chooser->baseline().caveat};
    if (!m_sources.keys.feed().ranges().covers(KeyRange::prefix(m_folder)))
        sentences += tr("Only the keys that this connection shows are compared.");
    if (changes.compactedAt > 0 && (withoutValue > 0 || changes.unnamedDeletions != 0))
        sentences += tr("The history before %1 is compacted.").arg(revisionText(changes.compactedAt));
    if (withoutValue > 0)
        sentences +=
            tr("%Ln key(s) cannot be rolled back, because the previous value is no longer available.",
               nullptr, withoutValue);
    if (!changes.unnamedDeletions)
        sentences += tr("Keys that were deleted before the compaction may be missing from the list.");
    else if (*changes.unnamedDeletions > 0)
        sentences += tr("%Ln key(s) were deleted before the compaction and cannot be listed.", nullptr,
                        int(*changes.unnamedDeletions));
    if (uncertain > 0)
        sentences += tr("Keys marked “?” may have existed before, so check them one by one.");
    if (m_sinceRevision && m_chooser->baseline().visit.history == Visit::History::Unchecked)
        sentences +=
            tr("The server's status is unavailable, so a restore since this visit would go unnoticed.");
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

QString SummaryView::missingTimesText() const
{
    const RevisionClock &clock = m_sources.keys.feed().clock();
    bool hasDeletion = false;
    qint64 lastUntimed = 0;
    for (const PastChange &change : m_model->shownChanges()) {
        hasDeletion |= !change.now;
        if (change.now && !clock.timeOf(change.now->modRevision))
            lastUntimed = std::max(lastUntimed, change.now->modRevision);
    }
    QStringList sentences;
    if (lastUntimed > 0 && !clock.marks().empty() && lastUntimed <= clock.marks().front().revision)
        sentences +=
            tr("Changes before %1 have no time: etcd stores none, and Etcdscope was not connected yet.")
                .arg(momentText(clock.marks().front().seenBy));
    else if (lastUntimed > 0)
        sentences +=
            tr("Some changes have no time: etcd stores none, and Etcdscope did not see them happen.");
    if (hasDeletion)
        sentences += tr("Deletions have no time here. Each Change lists them with their revision.");
    return sentences.join(u' ');
}

void SummaryView::applyFilter()
{
    // After stop(), the model still has the former list.
    m_model->setFilter(
        [this](size_t item) {
            return item < size_t(m_result.keys.size()) && m_search->matchOf(item) != ChangeSearch::Match::No;
        },
        m_leased->isChecked());
    showCounts();
    updateRestoreButton();
    if (m_result.now.isValid()) {
        m_unknown->setText(caveatsText());
        m_missingTimes->setText(missingTimesText());
    }
    emit rowsChanged();
}

void SummaryView::showCounts()
{
    using enum PastChange::Kind;
    // Nobody knows whether a key without a name would match the filter.
    const std::optional<qint64> unnamed = m_result.unnamedDeletions;
    const bool isExact = !m_search->hasQuery() ? unnamed.has_value() : unnamed == 0;
    const qint64 known = m_model->countOf(Deleted) + (isExact ? *unnamed : 0);
    const QString deleted = isExact     ? formatNumber(known)
                            : known > 0 ? QString(formatNumber(known) + u'+')
                                        : tr("unknown");
    QString created = formatNumber(m_model->countOf(Created));
    QString changed = formatNumber(m_model->countOf(Changed));
    if (const qint64 uncertain = m_model->countOf(MaybeCreated); uncertain > 0) {
        created = tr("at most %1").arg(formatNumber(m_model->countOf(Created) + uncertain));
        changed = m_model->countOf(Changed) > 0 ? QString(changed + u'+') : tr("unknown");
    }
    // "Deleted unknown" would read like a broken sentence, so then all titles get a colon.
    const bool hasWords = !isExact || m_model->countOf(MaybeCreated) > 0;
    const auto title = [hasWords](const QString &name) { return hasWords ? tr("%1:").arg(name) : name; };
    m_view->setFilters({title(tr("Changed")), title(tr("Deleted")), title(tr("Created")), {}},
                       {changed, deleted, created, {}});
}

void SummaryView::updateRestoreButton()
{
    const int checked = int(m_model->checkCounts().checked);
    m_restore->setEnabled(checked > 0 && m_sources.keys.store().features().changes &&
                          !m_search->isSearching());
    m_restore->setText(checked == 0 ? tr("Restore…") : tr("Restore %Ln Key(s)…", nullptr, checked));
}

void SummaryView::requestRestore()
{
    const QList<PastChange> checked = m_model->checkedChanges();
    const auto plan = [&keys = m_sources.keys, checked, endsNow = until() == 0] {
        RestorePlan rollbacks;
        KeyChanges versions;
        for (const PastChange &change : checked) {
            if (endsNow) // they also have the TTLs of a file, and overwrite only what the Summary has shown
                rollbacks.changes += change.rollback;
            else
                versions.push_back({.key = change.key,
                                    .before = {PastValue::State::Unknown},
                                    .after = keyChangeOfSummary(change).before});
        }
        return endsNow ? findEndedLeases(keys, rollbacks) : planRestore(keys, std::move(versions), 1);
    };
    emit restoreRequested(
        {tr("Restore %1 as of %2").arg(keysText(checked.size()), m_chooser->baselineText()), false, plan});
}

void SummaryView::warnIfOutdated()
{
    const auto isLater = [this](const SeenChanges::Change &change) {
        return change.revision > m_result.now.value && change.key.startsWith(m_folder);
    };
    if (m_result.now.isValid() && until() == 0 && m_outdated->isHidden() &&
        std::ranges::any_of(m_sources.keys.feed().seen().all(), isLater))
        m_outdated->setText(tr("Keys have changed since this list was made at revision %1.")
                                .arg(formatNumber(m_result.now.value)),
                            tr("Compare Again"));
}

void SummaryView::copyDiff()
{
    std::vector<ComparedValues> keys;
    QStringList remarks{caveatsText().replace(u'\n', u' ')};
    remarks.removeAll(QString());
    for (const PastChange &change : m_model->shownChanges()) {
        if (!change.isOldValueKnown())
            remarks += printable(change.key) + u' ' + RestoreModel::markOf(change);
        else if (change.then && change.now && change.then->value == change.now->value)
            remarks += tr("%1 has another lease").arg(printable(change.key));
        else
            keys.push_back(ComparedValues::of(change.then ? std::optional(change.then->value) : std::nullopt,
                                              change.now ? std::optional(change.now->value) : std::nullopt,
                                              m_model->encodingOf(change.key)));
    }
    m_copier->copy(std::move(keys), DiffCopier::Secrets::Masked, remarks);
}

} // namespace etcdscope
