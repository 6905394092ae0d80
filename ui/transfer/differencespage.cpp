// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/differencespage.h"

#include "core/base/background.h"
#include "core/base/onworker.h"
#include "core/edit/keyspace.h"
#include "ui/review/comparepage.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/query/querysentences.h"
#include "ui/text/storetext.h"
#include "ui/transfer/dropdown.h"
#include "ui/transfer/ignoreform.h"
#include "ui/transfer/queryrows.h"
#include "ui/widgets/codeeditor.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/layouts.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/transferrequest.h"
#include "ui/workspace/writetarget.h"

#include <QApplication>
#include <QKeyEvent>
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
    : SurveyPage(QStringLiteral("differences"), places, parent)
    , m_bar(new QWidget(&head))
    , m_view(new DifferenceView(this))
    , m_omissions(new NoteLine(Glyph::Warning, QStringLiteral("differencesOmissions"), this))
    , m_unmatched(new NoteLine(Glyph::Warning, QStringLiteral("differencesUnmatched"), this))
    , m_outdated(new NoteLine(Glyph::Warning, QStringLiteral("differencesOutdated"), this))
    , m_pick(addButton(tr("Pick Changes…"), "SideBySide"))
    , m_compare(addButton(tr("Compare"), "Start"))
    , m_stage(addButton({}, "Stage"))
{
    connectSides(new PlaceForm(QStringLiteral("left"), tr("Co&nnection"), tr("&Prefix"), places,
                               {.isSource = true, .hasFolder = true}, this),
                 new PlaceForm(QStringLiteral("right"), tr("Co&nnection"), tr("&Prefix"), places,
                               {.hasFolder = true}, this),
                 session);
    m_source->queryRows()->setRemark(tr("A key is compared if it matches on either side."));
    m_ignore = new IgnoreForm(*m_source, *m_destination, this);
    m_body = newPane({.notices = {m_ignore->wordOrderQuestionBar()},
                      .content = m_view,
                      .notes = {m_unmatched, m_omissions, m_outdated}},
                     this);
    setBody(m_body);
    replaceCardWithFooter();
    buildBar(head);
    setButtonRole(*m_stage, ButtonRole::Main);
    for (const PlaceForm *const side : {m_source, m_destination}) {
        connect(side, &PlaceForm::entered, m_compare, &QPushButton::click);
        connect(side, &PlaceForm::changed, this, &DifferencesPage::forgetChecks);
        connect(side, &PlaceForm::changed, this, &DifferencesPage::showSides);
    }
    connect(&places, &OpenPlaces::changed, this, &DifferencesPage::showSides);
    connect(m_compare, &QPushButton::clicked, this, &DifferencesPage::compare);
    connect(m_outdated, &NoteLine::linkClicked, this, [this] {
        m_compare->setFocus(Qt::OtherFocusReason); // the link goes away
        m_compare->click();
    });
    connect(m_pick, &QPushButton::clicked, this, &DifferencesPage::compareCurrent);
    connect(m_stage, &QPushButton::clicked, this, &DifferencesPage::stageChecked);
    connect(m_view, &DifferenceView::rowsOrSelectionChanged, this, &DifferencesPage::updateButtons);
    connect(m_view, &DifferenceView::editRequested, this, &DifferencesPage::editInTarget);
    connect(m_ignore, &IgnoreForm::rulesChanged, this, &DifferencesPage::showSides);
    connect(m_ignore, &IgnoreForm::rulesChanged, this, &DifferencesPage::refresh);
    connect(m_ignore, &IgnoreForm::enterPressed, this, [this] {
        m_rulesButton->setOpen(false);
        if (!survey())
            m_compare->click();
    });
    installEventFilter(this);
    m_bar->installEventFilter(this);
    setSwapped(false);
}

DifferencesPage::~DifferencesPage()
{
    if (m_isDropped)
        *m_isDropped = true;
    forgetChecks();
    delete std::exchange(m_bar, nullptr);
}

void DifferencesPage::buildBar(FrameRow &head)
{
    m_sideButtons = {
        new DropDown(QStringLiteral("leftSide"), {m_source, m_source->queryForm()}, *this, m_bar),
        new DropDown(QStringLiteral("rightSide"), {m_destination}, *this, m_bar)};
    m_swap = new QToolButton(m_bar);
    m_swap->setObjectName(QStringLiteral("differencesSwap"));
    m_swap->setIcon(glyphIcon(Glyph::Transfer));
    m_swap->setAutoRaise(true);
    m_swap->setAccessibleName(tr("Swap source and target"));
    m_swap->setToolTip(plainToolTip(m_swap->accessibleName()));
    connect(m_swap, &QToolButton::clicked, this, [this] { setSwapped(!m_isSwapped); });
    m_rulesButton = new DropDown(QStringLiteral("ignoreRules"), {m_ignore}, *this, m_bar);
    m_rulesButton->setFlat(true);
    QHBoxLayout *const row = newRow(m_bar, 6);
    row->addSpacing(16);
    row->addWidget(plainLabel(isRightToLeft() ? QStringLiteral("←") : QStringLiteral("→"), m_bar));
    row->addWidget(m_swap);
    row->addStretch();
    row->addWidget(m_rulesButton);
    m_bar->hide();
    head.parts().insertWidget(1, m_bar, 1);
}

void DifferencesPage::setSwapped(bool isSwapped)
{
    m_isSwapped = isSwapped;
    auto *const row = static_cast<QHBoxLayout *>(m_bar->layout());
    for (DropDown *const button : m_sideButtons)
        row->removeWidget(button);
    row->insertWidget(1, m_sideButtons[isSwapped ? 1 : 0]); // on both sides of the arrow
    row->insertWidget(3, m_sideButtons[isSwapped ? 0 : 1]);
    orderTabsByLayout(*m_bar->parentWidget());
    showSideBySide(false);
    m_view->showNothing({}, {});
    forgetChecks();
    m_ignore->setSides(source(), target());
    showSides();
    refresh();
}

void DifferencesPage::showSides()
{
    for (const PlaceForm *const side : {m_source, m_destination}) {
        m_sideButtons[side == m_source ? 0 : 1]->setContent(
            side == &source() ? tr("Source: %1") : tr("Target: %1"), side->title(), side->details(),
            side->place() ? side->place()->target->environment() : Environment());
    }
    m_rulesButton->setContent(QStringLiteral("%1"), m_ignore->title());
    applyFormats();
}

void DifferencesPage::applyFormats()
{
    const auto nameOf = [this](const PlaceForm &side) {
        return fontMetrics().elidedText(side.title(), Qt::ElideMiddle, 20 * fontMetrics().averageCharWidth());
    };
    m_view->setDisplaySettings(
        {nameOf(source()), nameOf(target()), formats(), whyTargetIsReadOnly().isEmpty()});
    updateButtons();
}

void DifferencesPage::present(const TransferRequest &request)
{
    const QList<Place> &all = m_places.all();
    const Workspace *const own = m_places.find(request.keys)->workspace;
    const auto other =
        std::ranges::find_if(all, [own](const Place &place) { return place.workspace != own; });
    TransferRequest left = request;
    if (request.query.isEmpty()) // "Compare Folder With…" also comes with a key of that folder
        left.selection = {};
    else if (!request.selection.isEmpty()) // these keys are meant, whatever their values are by now
        left.query = {};
    m_source->present(left);
    m_destination->choose(other == all.end() ? request.keys : other->keys, request.prefix);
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
        m_sideButtons[1]->setOpen(true);
}

void DifferencesPage::showEvent(QShowEvent *event)
{
    m_bar->show();
    SurveyPage::showEvent(event);
    updatePending(); // the user may have edited keys meanwhile
}

void DifferencesPage::hideEvent(QHideEvent *event)
{
    if (!event->spontaneous())
        m_bar->hide();
}

/// On other pages, F5 reloads the keys and Ctrl+Enter applies the staged changes.
bool DifferencesPage::eventFilter(QObject *, QEvent *event)
{
    const bool isPress = event->type() == QEvent::KeyPress;
    if (!isPress && event->type() != QEvent::ShortcutOverride)
        return false;
    const auto &pressed = *static_cast<QKeyEvent *>(event);
    const bool isEnter = pressed.key() == Qt::Key_Return || pressed.key() == Qt::Key_Enter;
    QPushButton *const button = pressed.key() == Qt::Key_F5                                    ? m_compare
                                : isEnter && pressed.modifiers().testFlag(Qt::ControlModifier) ? m_stage
                                                                                               : nullptr;
    if (!button)
        return false;
    event->accept();
    if (isPress && button->isVisible())
        button->click();
    return true;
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
    for (DropDown *const button : {m_sideButtons[0], m_sideButtons[1], m_rulesButton})
        button->setOpen(false);
    if (m_bar->isAncestorOf(window()->focusWidget())) // so that it moves on to the result
        m_compare->setFocus(Qt::OtherFocusReason);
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
        m_sideButtons[0]->setOpen(true);
}

void DifferencesPage::showChangedSides()
{
    const bool inSource = hasSideChanged(1 - sideOfTarget());
    const bool inTarget = hasSideChanged(sideOfTarget());
    const QString text = inSource && inTarget ? tr("Keys have changed on both sides since this comparison.")
                                              : tr("Keys have changed in %1 since this comparison.")
                                                    .arg((inSource ? source() : target()).title());
    m_outdated->setText(inSource || inTarget ? text : QString(), tr("Compare Again"));
}

void DifferencesPage::forgetChecks()
{
    QThreadPool::globalInstance()->start([former = std::exchange(m_former, {})] {}); // freeing takes long
}

void DifferencesPage::refresh()
{
    if (!m_rulesButton) // the forms are still being set up
        return;
    if (m_isDropped)
        *m_isDropped = true;
    if (m_view->model().comparison().result)
        m_former = m_view->model().comparison();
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
        m_view->showNothing({}, {});
    else
        m_view->showNothing(tr("Compare two folders or clusters"),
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
    m_isDropped = std::make_shared<std::atomic<bool>>();
    inBackground(
        this,
        [input, former = m_former, isDropped = m_isDropped] {
            return CheckedComparison::of(std::make_shared<const RuledComparison>(input, *isDropped), former);
        },
        [this, isDropped = m_isDropped](CheckedComparison comparison) {
            if (!*isDropped)
                showResult(std::move(comparison));
        });
}

void DifferencesPage::showResult(CheckedComparison comparison)
{
    using enum KeyPair::Standing;
    forgetChecks();
    const PairCounts &found = survey()->counts();
    const std::array only{found.of(New) + found.of(Unfit), survey()->onlyInDestination()};
    DifferenceView::Counts counts{found.of(Changed) + found.of(Conflicting), only[1 - sideOfTarget()],
                                  only[sideOfTarget()], found.of(Same)};
    const RuledComparison::Counts ruled = comparison.result->counts();
    std::ranges::transform(counts, ruled.corrections, counts.begin(), std::plus());
    if (counts[0] + counts[1] + counts[2] > 0)
        m_unmatched->setText(IgnoreForm::unmatchedText(comparison.result->unmatchedRules()));
    m_ignore->showCounts(ruled);
    m_omissions->setText(omissionsOfResult());
    status().setText(whyTargetIsReadOnly().isEmpty()
                         ? tr("Nothing is written until you apply the staged changes.")
                         : whyTargetIsReadOnly());
    const auto [title, explanation] = wordsForNoDifferences(IgnoreForm::ignoredText(ruled));
    const bool awaitsResult = window()->focusWidget() == m_compare;
    m_view->showComparison(std::move(comparison), counts, title, explanation);
    if (awaitsResult && m_view->model().rowCount() > 0)
        m_view->setFocus(Qt::OtherFocusReason);
    updatePending();
}

void DifferencesPage::updatePending()
{
    const std::shared_ptr<const RuledComparison> result = m_view->model().comparison().result;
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
    const QSet<QByteArray> unfilled = pending.unfilled - m_view->model().pendingChangesInTarget().unfilled;
    if (const std::optional<Place> place = target().place(); place && !isVisible() && !unfilled.isEmpty())
        emit place->workspace->messageRequested(
            tr("“%1” is staged, but still needs a value.").arg(shortName(*unfilled.begin())));
    m_view->setPending(pending);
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
    const DifferenceModel &model = m_view->model();
    const bool hasRows = model.rowCount() > 0;
    const bool isWritable = whyTargetIsReadOnly().isEmpty();
    m_compare->setText(survey() ? tr("Compare Again") : tr("Compare"));
    setButtonRole(*m_compare, survey() ? ButtonRole::Ordinary : ButtonRole::Main);
    setObjection(*m_compare, problem());

    const qint64 checked = model.checkCounts().checked;
    m_stage->setText(
        tr("Stage %1 in %2").arg(formatNumber(checked), withPlainAmpersands(model.displaySettings().target)));
    m_stage->setVisible(hasRows && isWritable);
    setObjection(*m_stage, checked > 0 ? QString() : tr("Check the keys to stage first."));

    const ComparedKey *const current = m_view->currentKey();
    const bool hasPresentSides = !hasFolder() && !m_source->choice().at.isValid();
    m_pick->setVisible(current && current->kind != ComparedKey::Kind::Same && hasPresentSides);
    setObjection(*m_pick, m_ignore->rules().concernValues()
                              ? tr("Single changes are staged without the ignore rules. Turn them off first.")
                              : QString());
    if (m_sideBySide && !m_sideBySide->isHidden())
        return;
    QWidget *const start = problem().isEmpty() ? m_compare : m_sideButtons[m_isSwapped ? 1 : 0];
    setFirstFocus(*this, hasRows ? static_cast<QWidget *>(m_view) : start);
}

/// The page stays while a key needs a value, because that key is the next step.
void DifferencesPage::stageChecked()
{
    const DifferenceModel &model = m_view->model();
    int unfinished = 0;
    for (int row = 0; row < model.rowCount(); ++row) {
        const ComparedKey &key = model.keyAt(row);
        if (key.promoted.refusal && key.promoted.value)
            unfinished += model.valueForTarget(key).refusal.has_value();
    }
    message().dismiss();
    stage(
        *target().place(), [changes = model.checkedChanges()] { return inOrder(changes); },
        unfinished > 0 ? tr("%Ln marked key(s) still need an edit.", nullptr, unfinished) : QString());
}

/// What the user has already edited or staged for the key is opened as it is.
void DifferencesPage::editInTarget(const ComparedKey &key)
{
    const Place place = *target().place();
    const QByteArray name = m_view->model().comparison().result->targetKey(key);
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
    const SharedPair pair = m_view->currentKey()->pair;
    m_sideBySide->present(sources, pair->isReversed ? pair->name : pair->source.key,
                          pair->isReversed ? pair->source.key : pair->name);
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
