// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/differencespage.h"

#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "ui/edit/review/comparepage.h"
#include "ui/edit/review/differenceview.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/query/querysentences.h"
#include "ui/text/storetext.h"
#include "ui/transfer/dropdown.h"
#include "ui/transfer/ignoreform.h"
#include "ui/transfer/queryrows.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/transferrequest.h"

#include <QApplication>
#include <QLabel>
#include <QStringList>
#include <QThreadPool>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// Waits for the next editor that gets the focus, because a key opens only after it has been read. If that
/// editor's text begins with `start`, its cursor goes behind that.
void placeCursorInNextEditor(const QByteArray &start, QObject *parent)
{
    auto *const waiting = new QObject(parent);
    QObject::connect(qApp, &QApplication::focusChanged, waiting, [start, waiting](QWidget *, QWidget *now) {
        auto *const editor = qobject_cast<CodeEditor *>(now);
        if (!editor)
            return;
        qApp->disconnect(waiting);
        waiting->deleteLater();
        if (!editor->bytes().startsWith(start))
            return;
        const QString line = QString::fromUtf8(start.sliced(start.lastIndexOf('\n') + 1));
        editor->goTo(start.count('\n') + 1, line.toUcs4().size() + 1);
    });
}

} // namespace

DifferencesPage::DifferencesPage(OpenPlaces &places, Session &session, FrameRow &head, QWidget *parent)
    : SurveyPage(QStringLiteral("differences"), places, head, parent)
    , m_model(new ComparisonModel(this))
    , m_omissions(new NoteLine(Glyph::Warning, QStringLiteral("differencesOmissions"), this))
    , m_unmatched(new NoteLine(Glyph::Warning, QStringLiteral("differencesUnmatched"), this))
    , m_outdated(new NoteLine(Glyph::Warning, QStringLiteral("differencesOutdated"), this))
    , m_pick(addButton(tr("Pick Changes…"), "SideBySide"))
    , m_compare(addButton(tr("Compare"), "Start"))
{
    connectSides(new PlaceForm(QStringLiteral("left"), tr("Co&nnection"), tr("&Prefix"), places,
                               {.isSource = true, .hasFolder = true}, this),
                 new PlaceForm(QStringLiteral("right"), tr("Co&nnection"), tr("&Prefix"), places,
                               {.hasRevision = true, .hasFolder = true}, this),
                 session);
    m_source->queryRows()->setRemark(tr("A key is compared if it matches on either side."));
    m_ignore = new IgnoreForm(*m_source, *m_destination, this);
    layOut(*m_model, {.sides = {new DropDown(QStringLiteral("leftSide"), {m_source, m_source->queryForm()},
                                             *this, m_bar),
                                new DropDown(QStringLiteral("rightSide"), {m_destination}, *this, m_bar)},
                      .swap = makeSwapButton(),
                      .options = new DropDown(QStringLiteral("ignoreRules"), {m_ignore}, *this, m_bar),
                      .notices = {m_ignore->wordOrderQuestionBar()},
                      .notes = {m_unmatched, m_omissions, m_outdated},
                      .start = m_compare});
    for (const PlaceForm *const side : {m_source, m_destination}) {
        connect(side, &PlaceForm::entered, m_compare, &QPushButton::click);
        connect(side, &PlaceForm::changed, this, &DifferencesPage::forgetChecks);
        connect(side, &PlaceForm::changed, this, &DifferencesPage::showChoices);
    }
    connect(&places, &OpenPlaces::changed, this, &DifferencesPage::showChoices);
    connect(m_compare, &QPushButton::clicked, this, &DifferencesPage::compare);
    connect(m_outdated, &NoteLine::linkClicked, this, [this] {
        m_compare->setFocus(Qt::OtherFocusReason); // the link goes away
        m_compare->click();
    });
    connect(m_pick, &QPushButton::clicked, this, &DifferencesPage::compareCurrent);
    connect(m_stage, &QPushButton::clicked, this, &DifferencesPage::stageChecked);
    connect(m_view, &DifferenceView::rowsOrSelectionChanged, this, &DifferencesPage::updateButtons);
    connect(m_view, &DifferenceView::linkActivated, this,
            [this](size_t item) { editInTarget(m_model->keyOf(item)); });
    connect(m_ignore, &IgnoreForm::rulesChanged, this, &DifferencesPage::showChoices);
    connect(m_ignore, &IgnoreForm::rulesChanged, this, &DifferencesPage::refresh);
    connect(m_ignore, &IgnoreForm::enterPressed, this, [this] {
        m_parts.options->setOpen(false);
        if (!survey())
            m_compare->click();
    });
    setSwapped(false);
}

DifferencesPage::~DifferencesPage()
{
    forgetChecks();
}

QWidget *DifferencesPage::makeSwapButton()
{
    auto *const swap = new QToolButton(m_bar);
    swap->setObjectName(QStringLiteral("differencesSwap"));
    swap->setIcon(glyphIcon(Glyph::Transfer));
    swap->setAutoRaise(true);
    swap->setAccessibleName(tr("Swap source and target"));
    swap->setToolTip(plainToolTip(swap->accessibleName()));
    connect(swap, &QToolButton::clicked, this, [this] { setSwapped(!m_isSwapped); });
    return swap;
}

void DifferencesPage::setSwapped(bool isSwapped)
{
    m_isSwapped = isSwapped;
    showSideBySide(false);
    showNothing({}, {});
    forgetChecks();
    m_ignore->setSides(source(), target());
    showChoices();
    refresh();
    emit sidesChanged();
}

void DifferencesPage::showChoices()
{
    showSides(m_isSwapped);
    m_parts.options->setContent(QStringLiteral("%1"), m_ignore->title());
    applyFormats();
}

void DifferencesPage::applyFormats()
{
    m_model->setDisplaySettings(
        {shortTitle(source()), shortTitle(target()), formats(), whyTargetIsReadOnly().isEmpty()});
    showFilters();
}

void DifferencesPage::showFilters()
{
    const QString from = shortTitle(source());
    const QString to = shortTitle(target());
    DifferenceView::Labels counts;
    std::ranges::transform(m_counts, counts.begin(), [](qint64 count) { return formatNumber(count); });
    m_view->setFilters({tr("Different"), from == to ? tr("Only in source") : tr("Only in %1").arg(from),
                        from == to ? tr("Only in target") : tr("Only in %1").arg(to), tr("Same")},
                       counts);
}

void DifferencesPage::showNothing(const QString &title, const QString &explanation)
{
    m_view->setEmptyText(title, explanation);
    m_model->setComparison({});
}

void DifferencesPage::present(const TransferSource &request)
{
    const QList<Place> &all = m_places.all();
    const Workspace *const own = m_places.find(request.keys)->workspace;
    const auto other =
        std::ranges::find_if(all, [own](const Place &place) { return place.workspace != own; });
    TransferSource left = request;
    if (request.query.isEmpty()) // "Compare Folder With…" also comes with a key of that folder
        left.selection = {};
    else if (!request.selection.isEmpty()) // these keys are meant, whatever their values are by now
        left.query = {};
    m_source->present(left);
    m_destination->choose(other == all.end() ? request.keys : other->keys, request.prefix);
    setSwapped(false);
}

void DifferencesPage::takeSides(const SurveyPage &other)
{
    SurveyPage::takeSides(other);
    setSwapped(false);
}

void DifferencesPage::compareOrChooseTarget()
{
    const auto isOfAnotherTab = [own = m_source->place()->workspace](const Place &place) {
        return place.workspace != own;
    };
    if (std::ranges::count_if(m_places.all(), isOfAnotherTab) == 1)
        compare();
    else
        m_parts.sides[1]->setOpen(true);
}

void DifferencesPage::showEvent(QShowEvent *event)
{
    SurveyPage::showEvent(event);
    updatePending(); // the user may have edited keys meanwhile
}

bool DifferencesPage::hasFolder() const
{
    return m_source->isFolder() || m_destination->isFolder();
}

QString DifferencesPage::problem() const
{
    if (m_source->isFolder() && m_destination->isFolder())
        return tr("Only one side can be a folder of files.");
    return SurveyPage::problem();
}

/// Empty if changes can be staged in the target.
QString DifferencesPage::whyTargetIsReadOnly() const
{
    if (!target().keys())
        return tr("A folder of files is never changed here. Swap the sides to stage its files.");
    if (originOf(target()) == ValueOrigin::Past)
        return tr("Snapshots and past revisions are read-only. Swap the sides to stage their values.");
    return {};
}

QString DifferencesPage::salvagedSides() const
{
    QStringList lines;
    for (const auto &[side, words] :
         {std::pair{&source(), tr("Source: %1")}, {&target(), tr("Target: %1")}}) {
        const QString salvaged =
            side->keys() ? salvagedText(side->keys()->store().features().completeness) : QString();
        if (!salvaged.isEmpty())
            lines += words.arg(salvaged);
    }
    if (!lines.isEmpty())
        lines += tr("Keys missing on that side may have existed there.");
    return lines.join(u' ');
}

void DifferencesPage::compare()
{
    message().dismiss();
    closeForms();
    const QByteArray prefix = m_source->prefix() + m_destination->prefix(); // a folder has none
    startSurvey(Survey::Extent::BothWays);
    if (hasFolder() && !prefix.isEmpty() && !prefix.endsWith('/'))
        message().showMessage(Severity::Warning,
                              tr("The prefix “%1” does not end with “/”, so file names are appended to "
                                 "it directly and all keys that start with it are compared.")
                                  .arg(shortName(prefix)));
}

/// The form of a query that matches nothing says why, and offers other readings.
void DifferencesPage::surveyEnded(const Survey &ended)
{
    if (isVisible() && !ended.failure() && ended.choice().isFiltered() && ended.tally().matches == 0)
        m_parts.sides[0]->setOpen(true);
}

void DifferencesPage::showChangedSides()
{
    const bool inSource = hasSideChanged(1 - sideOfTarget());
    const bool inTarget = hasSideChanged(sideOfTarget());
    const QString text = inSource && inTarget ? tr("Keys have changed on both sides since this comparison.")
                                              : tr("Keys have changed in %1 since this comparison.")
                                                    .arg(shortTitle(inSource ? source() : target()));
    m_outdated->setText(inSource || inTarget ? text : QString(), tr("Compare Again"));
}

void DifferencesPage::forgetChecks()
{
    QThreadPool::globalInstance()->start([former = std::exchange(m_former, {})] {}); // freeing takes long
}

void DifferencesPage::refresh()
{
    if (!m_parts.options) // the forms are still being set up
        return;
    m_preparing.cancel();
    if (m_model->result())
        m_former = {m_model->result(), m_model->states()};
    if (m_ignore->rules().concernValues()) // another tab may have turned them on
        showSideBySide(false);
    if (m_view->isAncestorOf(window()->focusWidget()))
        m_compare->setFocus(Qt::OtherFocusReason);
    m_findingPending.cancel();
    showChangedSides();
    m_unmatched->setText({});
    m_ignore->showCounts({});
    m_omissions->setText(salvagedSides());
    const Survey *const found = survey();
    if (found || isWorking())
        showNothing({}, {});
    else
        showNothing(tr("Compare two folders or clusters"),
                    tr("Choose a source and a target above. To compare with another cluster or a "
                       "snapshot, open it in another tab. One side can be a folder of files."));
    if (!isWorking())
        status().setText(problem().isEmpty() ? m_ignore->problem() : problem());
    if (!found || !m_ignore->problem().isEmpty())
        return;
    const bool isNarrowed = found->choice().isFiltered() || m_source->hasSelection();
    const RuledComparison::Input input{.rows = found->rows(),
                                       .rules = m_ignore->rules(),
                                       .prefixes = {found->mapping().from, found->mapping().to},
                                       .formats = formats(),
                                       .hasAllKeys =
                                           found->hasAllRows() && found->notCompared() == 0 && !isNarrowed,
                                       .comparesExpiry = !hasFolder(),
                                       .target = sideOfTarget(),
                                       .sameNames = found->sameNames(),
                                       .origin = originOf(source()),
                                       .mayLackKeys = !salvagedSides().isEmpty()};
    status().setText(tr("Preparing the changes…"));
    m_preparing = onWorker(
        this,
        [input, former = m_former](const StopToken &stop) {
            return CheckedComparison::of(std::make_shared<const RuledComparison>(input, stop), former);
        },
        [this](CheckedComparison comparison) { showResult(std::move(comparison)); });
}

void DifferencesPage::showResult(CheckedComparison comparison)
{
    using enum KeyPair::Standing;
    forgetChecks();
    const PairCounts &found = survey()->counts();
    const std::array only{found.of(New) + found.of(Unfit), survey()->onlyInDestination()};
    m_counts = {found.of(Changed) + found.of(Conflicting), only[1 - sideOfTarget()], only[sideOfTarget()],
                found.of(Same)};
    const RuledComparison::Counts ruled = comparison.result->counts();
    std::ranges::transform(m_counts, ruled.corrections, m_counts.begin(), std::plus());
    if (m_counts[0] + m_counts[1] + m_counts[2] > 0)
        m_unmatched->setText(IgnoreForm::unmatchedText(comparison.result->unmatchedRules()));
    m_ignore->showCounts(ruled);
    m_omissions->setText(omissionsOfResult());
    status().setText(whyTargetIsReadOnly().isEmpty()
                         ? tr("Nothing is written until you apply the staged changes.")
                         : whyTargetIsReadOnly());
    const auto [title, explanation] = wordsForNoDifferences(IgnoreForm::ignoredText(ruled));
    const bool awaitsResult = window()->focusWidget() == m_compare;
    showFilters();
    m_view->setEmptyText(title, explanation);
    m_model->setComparison(std::move(comparison));
    if (awaitsResult && m_model->rowCount() > 0)
        m_view->setFocus(Qt::OtherFocusReason);
    updatePending();
}

void DifferencesPage::updatePending()
{
    const std::shared_ptr<const RuledComparison> result = m_model->result();
    if (!result || !whyTargetIsReadOnly().isEmpty())
        return;
    KeySpace &keys = *target().keys();
    connect(&keys.stage(), &Stage::changed, this, &DifferencesPage::updatePending, Qt::UniqueConnection);
    QHash<QByteArray, QByteArray> drafts;
    for (const QByteArray &key : keys.drafts().keys())
        drafts.insert(key, keys.drafts().find(key)->value);
    m_findingPending = onWorker(
        this,
        [result, stage = keys.stage().changes(), drafts] {
            return PendingInTarget::of(*result, stage, drafts);
        },
        [this](const PendingInTarget &pending) { showPending(pending); });
}

/// The user stages an edit in the target's tab and may never come back here, so that tab warns too.
void DifferencesPage::showPending(const PendingInTarget &pending)
{
    const QSet<QByteArray> unfilled = pending.unfilled - m_model->pendingChangesInTarget().unfilled;
    if (const std::optional<Place> place = target().place(); place && !isVisible() && !unfilled.isEmpty())
        emit place->workspace->messageRequested(
            tr("“%1” is staged, but still needs a value.").arg(shortName(*unfilled.begin())));
    m_model->setPending(pending);
}

/// A title and an explanation.
std::pair<QString, QString> DifferencesPage::wordsForNoDifferences(const QString &ignored) const
{
    const Survey &found = *survey();
    const std::optional<Place> from = source().place();
    const std::optional<Place> to = target().place();
    const bool isSameRevision = source().choice().at == target().choice().at;
    if (from && to && from->keys == to->keys && source().prefix() == target().prefix() && isSameRevision)
        return {
            tr("No differences"),
            tr("The source and the target are the same keys. Choose another target, or change its prefix.")};
    if (found.notCompared() > 0 || !found.hasAllRows())
        return {tr("No differences found"),
                QString(tr("Some keys were not compared.") + u' ' + ignored).trimmed()};
    if (!ignored.isEmpty())
        return {tr("No differences"), ignored};
    const bool hasQuery = found.choice().isFiltered();
    if (found.counts().all() == 0)
        return {tr("No keys"), hasQuery                   ? tr("No key matches the query on either side.")
                               : m_source->hasSelection() ? tr("Neither side has the selected keys.")
                                                          : tr("Neither side has a key with its prefix.")};
    return {tr("No differences"),
            hasQuery                   ? tr("The keys that match are the same on both sides.")
            : m_source->hasSelection() ? tr("The selected keys are the same on both sides.")
            : hasFolder() ? tr("Both sides have the same names and values. Files have no TTL to compare.")
                          : tr("Both sides have the same names and values, and the same keys expire.")};
}

/// Says which keys the list may lack. Empty if it has all.
QString DifferencesPage::omissionsOfResult() const
{
    const Survey &found = *survey();
    QStringList sentences{salvagedSides(), querySkippedSentence(found.tally())};
    if (found.notCompared() > 0)
        sentences +=
            tr("%Ln key(s) not compared, because files were skipped.", nullptr, int(found.notCompared()));
    else if (const qint64 skipped = found.sourceFacts().import.skippedCount; skipped > 0)
        sentences += tr("Skipped %Ln file(s) in the folder.", nullptr, int(skipped));
    if (!found.hasAllRows())
        sentences += tr("Only the first %1 differences are listed. Choose a longer prefix to see the others.")
                         .arg(formatNumber(found.rows().size()));
    else if (found.sameNames().size() < found.counts().of(KeyPair::Standing::Same))
        sentences +=
            tr("Only the first %1 equal keys are listed.").arg(formatNumber(found.sameNames().size()));
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

void DifferencesPage::updateButtons()
{
    const bool hasRows = m_model->rowCount() > 0;
    const bool isWritable = whyTargetIsReadOnly().isEmpty();
    m_compare->setText(survey() ? tr("Compare Again") : tr("Compare"));
    setButtonRole(*m_compare, survey() ? ButtonRole::Ordinary : ButtonRole::Main);
    setObjection(*m_compare, problem());

    showTarget(target(), m_model->checkCounts().checked);
    m_stage->setVisible(hasRows && isWritable);

    const std::optional<size_t> current = m_view->currentItem();
    m_pick->setVisible(current && m_model->keyOf(*current).kind != ComparedKey::Kind::Same && !hasFolder());
    setObjection(*m_pick, m_ignore->rules().concernValues()
                              ? tr("Single changes are staged without the ignore rules. Turn them off first.")
                              : QString());
    if (m_sideBySide && !m_sideBySide->isHidden())
        return;
    QWidget *const start = problem().isEmpty() ? m_compare : m_parts.sides[m_isSwapped ? 1 : 0];
    setFirstFocus(*this, hasRows ? static_cast<QWidget *>(m_view) : start);
}

/// The page stays while a key needs a value, because that key is the next step.
void DifferencesPage::stageChecked()
{
    int unfinished = 0;
    for (int row = 0; row < m_model->rowCount(); ++row) {
        const ComparedKey &key = m_model->keyOf(m_model->itemOfRow(row));
        if (key.promoted.refusal && key.promoted.value)
            unfinished += m_model->valueForTarget(key).refusal.has_value();
    }
    message().dismiss();
    stage(
        *target().place(), [changes = m_model->checkedChanges()] { return inOrder(changes); },
        unfinished > 0 ? tr("%Ln marked key(s) still need an edit.", nullptr, unfinished) : QString());
}

/// What the user has already edited or staged for the key is opened as it is.
void DifferencesPage::editInTarget(const ComparedKey &key)
{
    const Place place = *target().place();
    const QByteArray name = m_model->result()->targetKey(key);
    if (!place.keys->pending().hasValue(name)) {
        Draft draft{name, key.target ? *key.target : Entry{.key = name}, !key.target, *key.promoted.value};
        if (draft.isNew && key.pair->seconds > 0)
            draft.timeToLive = TimeToLive::of(key.pair->seconds);
        place.keys->pending().replaceEdit(draft);
        if (key.promoted.beforeGap)
            placeCursorInNextEditor(*key.promoted.beforeGap, this);
    }
    message().dismiss(); // it may count this key among those that need an edit
    OpenPlaces::lead(place, ToKey{name});
}

void DifferencesPage::compareCurrent()
{
    if (!m_sideBySide) {
        m_sideBySide = new ComparePage(this);
        setBody(m_sideBySide);
        connect(m_sideBySide, &ComparePage::left, this, [this] {
            showSideBySide(false);
            m_view->setFocus(Qt::OtherFocusReason);
        });
    }
    QList<ComparePage::Source> sources;
    for (const Place &place : {*m_source->place(), *m_destination->place()}) {
        if (sources.isEmpty() || sources.first().keys != place.keys)
            sources += ComparePage::Source{m_places.nameOf(place), place.keys,
                                           [place] { OpenPlaces::lead(place, ToStage()); }};
    }
    const SharedPair pair = m_model->keyOf(*m_view->currentItem()).pair;
    m_sideBySide->present(sources, pair->isReversed ? pair->name : pair->source.key,
                          pair->isReversed ? pair->source.key : pair->name, m_source->choice().at.value,
                          m_destination->choice().at.value);
    m_sideBySide->setRightSource(int(sources.size()) - 1);
    showSideBySide(true);
    m_sideBySide->setFocus(Qt::OtherFocusReason);
}

void DifferencesPage::showSideBySide(bool isShown)
{
    if (!m_sideBySide)
        return;
    m_body->setVisible(!isShown);
    footer().setVisible(!isShown);
    m_sideBySide->setVisible(isShown);
    setFirstFocus(*this, isShown ? static_cast<QWidget *>(m_sideBySide) : m_view);
}

} // namespace etcdscope
