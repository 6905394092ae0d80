// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/surveypage.h"

#include "core/base/async/background.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/stage/staging.h"
#include "core/keys/feed/watchedchanges.h"
#include "core/keys/search/textfilter.h"
#include "core/transfer/foldermemory.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/review/differenceview.h"
#include "ui/text/format.h"
#include "ui/text/pendingtext.h"
#include "ui/text/revisiontext.h"
#include "ui/transfer/dropdown.h"
#include "ui/transfer/placeform.h"
#include "ui/transfer/queryrows.h"
#include "ui/transfer/transfertext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/fields/filterfield.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/writetarget.h"

#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace etcdscope {

SurveyPage::SurveyPage(const QString &name, OpenPlaces &places, FrameRow &head, QWidget *parent)
    : TransferPage(name, parent)
    , m_places(places)
    , m_bar(new QWidget(&head))
    , m_head(head)
    , m_sides(new QWidget(m_bar))
    , m_ownRow(new FrameRow(FrameRow::Kind::Head, this))
{
    m_ownRow->hide();
    m_bar->setMinimumWidth(1); // its sides move to m_ownRow before it gets too narrow
    m_bar->hide();
    head.parts().insertWidget(1, m_bar, 1);
    installEventFilter(this);
    m_bar->installEventFilter(this);
    connect(&places, &OpenPlaces::historyReplaced, this, &SurveyPage::forgetSurvey);
}

SurveyPage::~SurveyPage()
{
    delete m_bar;
}

void SurveyPage::layOut(DifferenceModel &model, const Parts &parts)
{
    m_parts = parts;
    m_view = new DifferenceView(objectName(), model, this);
    m_body = newPane(
        {.header = makeFilterRow(model), .notices = parts.notices, .content = m_view, .notes = parts.notes},
        this);
    setBody(m_body);
    m_stage = addButton({}, "Stage");
    setButtonRole(*m_stage, ButtonRole::Main);
    replaceCardWithFooter();
    static_cast<QBoxLayout *>(layout())->insertWidget(0, m_ownRow);
    QHBoxLayout *const sides = newRow(m_sides, 6);
    sides->addWidget(parts.sides[0]);
    sides->addWidget(plainLabel(isRightToLeft() ? QStringLiteral("←") : QStringLiteral("→"), m_sides));
    sides->addWidget(parts.sides[1]);
    if (parts.swap)
        sides->addWidget(parts.swap);
    sides->addStretch();
    m_sides->setMinimumWidth(1);
    QHBoxLayout *const row = newRow(m_bar, 6);
    row->setContentsMargins(16, 0, 0, 0);
    row->addWidget(m_sides, 1);
    row->addWidget(parts.options, 0, Qt::AlignRight);
    parts.options->setFlat(true);
    orderTabsByLayout(*m_bar->parentWidget());
}

/// The row is hidden until the user presses Ctrl+F.
FrameRow *SurveyPage::makeFilterRow(DifferenceModel &model)
{
    auto *const row = new FrameRow(FrameRow::Kind::Head, this);
    m_filter = new FilterField(row);
    m_filter->setObjectName(objectName() + QLatin1String("Filter"));
    m_filter->setPlaceholderText(tr("Filter by key. Hidden keys are not written."));
    row->parts().addWidget(m_filter);
    row->hide();
    connect(m_filter, &QLineEdit::textChanged, &model, [&model](const QString &text) {
        const TextFilter filter({.text = text, .kind = KeyPattern::Kind::Words});
        filter.isEmpty() ? model.setNameFilter({})
                         : model.setNameFilter(std::bind_front(&TextFilter::matches, filter));
    });
    for (const auto signal : {&FilterField::listRequested, &FilterField::left})
        connect(m_filter, signal, m_view, qOverload<>(&QWidget::setFocus));
    connect(m_filter, &FilterField::left, row, &QWidget::hide);
    return row;
}

void SurveyPage::showSides(bool isSwapped)
{
    DropDown *const source = m_parts.sides[isSwapped ? 1 : 0];
    DropDown *const target = m_parts.sides[isSwapped ? 0 : 1];
    if (auto *const row = static_cast<QHBoxLayout *>(m_sides->layout()); row->indexOf(source) != 0) {
        row->removeWidget(source);
        row->removeWidget(target);
        row->insertWidget(0, source); // on both sides of the arrow
        row->insertWidget(2, target);
        orderTabsByLayout(*m_head.parentWidget());
    }
    for (const PlaceForm *const side : {m_source, m_destination}) {
        DropDown *const button = m_parts.sides[side == m_source ? 0 : 1];
        button->setContent(button == source ? tr("Source: %1") : tr("Target: %1"), side->title(),
                           side->details(),
                           side->place() ? side->place()->target->environment() : Environment());
    }
}

QString SurveyPage::shortTitle(const PlaceForm &side) const
{
    const bool isOneStore = m_source->keys() && m_source->keys() == m_destination->keys();
    const auto nameOf = [&](const PlaceForm &form) {
        if (isOneStore && m_source->prefix() != m_destination->prefix() && !form.prefix().isEmpty())
            return listedName(form.prefix());
        return isOneStore && form.choice().at.isValid() ? revisionText(form.choice().at.value) : form.title();
    };
    return elideApart(nameOf(side), {nameOf(*m_source), nameOf(*m_destination)}, fontMetrics(),
                      28 * fontMetrics().averageCharWidth());
}

void SurveyPage::showTarget(const PlaceForm &target, qint64 checkedKeys)
{
    m_view->setReviewTitle(tr("What changes in %1").arg(shortTitle(target)));
    m_targetTitle = shortTitle(target);
    m_checkedKeys = int(checkedKeys);
    nameStageButton();
    setObjection(*m_stage, checkedKeys > 0 ? QString() : tr("Check the keys to stage first."));
}

void SurveyPage::nameStageButton()
{
    // A narrow window has no room for the target here. The head of the diff names it.
    m_stage->setText(
        window()->width() < narrowWindowWidth
            ? tr("Stage %Ln Key(s)", nullptr, m_checkedKeys)
            : tr("Stage %Ln Key(s) in %1", nullptr, m_checkedKeys).arg(withPlainAmpersands(m_targetTitle)));
}

void SurveyPage::closeForms()
{
    for (DropDown *const button : {m_parts.sides[0], m_parts.sides[1], m_parts.options})
        button->setOpen(false);
    const QWidget *const focus = window()->focusWidget();
    if (m_bar->isAncestorOf(focus) || m_sides->isAncestorOf(focus)) // so that it moves on to the result
        m_parts.start->setFocus(Qt::OtherFocusReason);
}

/// On other pages, F5 reloads the keys, Ctrl+F searches them, and Ctrl+Enter applies the staged changes.
bool SurveyPage::eventFilter(QObject * /*watched*/, QEvent *event)
{
    const bool isPress = event->type() == QEvent::KeyPress;
    if (!isPress && event->type() != QEvent::ShortcutOverride)
        return false;
    const auto &pressed = *static_cast<QKeyEvent *>(event);
    if (pressed.matches(QKeySequence::Find) && m_view->isVisible() && m_isSurveyed) {
        event->accept();
        if (isPress) {
            m_filter->parentWidget()->show();
            m_filter->setFocus(Qt::ShortcutFocusReason);
            m_filter->selectAll();
        }
        return true;
    }
    const bool isEnter = pressed.key() == Qt::Key_Return || pressed.key() == Qt::Key_Enter;
    QPushButton *const button = pressed.key() == Qt::Key_F5                                    ? m_parts.start
                                : isEnter && pressed.modifiers().testFlag(Qt::ControlModifier) ? m_stage
                                                                                               : nullptr;
    if (!button)
        return false;
    event->accept();
    if (isPress && button->isVisible())
        button->click();
    return true;
}

void SurveyPage::connectSides(PlaceForm *source, PlaceForm *destination, Session &session)
{
    m_source = source;
    m_destination = destination;
    source->queryRows()->enableSavedQueries(session.firstLink()->keys().preferences());
    connect(source->queryRows(), &QueryRows::querySubmitted, source, &PlaceForm::enter);
    connect(source, &PlaceForm::changed, this, [this] {
        if (sharesPrefix())
            m_destination->propose(m_source->prefix());
    });
    for (const PlaceForm *const side : {source, destination}) {
        connect(side, &PlaceForm::changed, this, &SurveyPage::forgetSurvey);
        connect(side, &PlaceForm::changed, this, &SurveyPage::sidesChanged);
    }
}

void SurveyPage::takeSides(const SurveyPage &other)
{
    message().dismiss();
    m_source->copyFrom(other.source(), false);
    m_destination->copyFrom(other.target(), other.target().prefix() != other.source().prefix());
}

QString SurveyPage::problem() const
{
    return m_source->problem().isEmpty() ? m_destination->problem() : m_source->problem();
}

ValueOrigin SurveyPage::originOf(const PlaceForm &side)
{
    if (!side.keys())
        return ValueOrigin::File;
    const bool isPast = side.choice().at.isValid() || !side.keys()->store().features().changes;
    return isPast ? ValueOrigin::Past : ValueOrigin::Cluster;
}

void SurveyPage::startSurvey(Survey::Extent extent, Position unchangedSince)
{
    if (!problem().isEmpty() || isWorking())
        return;
    if (message().severity() == Severity::Critical)
        message().dismiss();
    const bool isSwapped = m_destination->isFolder();
    const PlaceForm &source = isSwapped ? *m_destination : *m_source;
    const PlaceForm &destination = isSwapped ? *m_source : *m_destination;
    KeySpace *const from = source.keys();
    KeySpace *const to = destination.keys();
    SourceChoice choice = source.choice();
    SourceChoice ofDestination = destination.choice();
    choice.query = ofDestination.query = {};
    (isQueryOfDestination() ? ofDestination : choice).query = m_source->choice().query;
    m_isSurveyed = false;
    const qint64 expected = from && choice.ranges == KeyRanges(KeyRange::prefix(source.prefix()))
                                ? estimatedKeys(*from, source.prefix())
                                : 0;
    Mapping mapping{source.prefix(), destination.prefix(), unchangedSince};
    if (source.isFolder() && mapping.from.isEmpty()) {
        const Position exported = positionOfFolder(*to, choice.file, mapping.to);
        mapping.knowsConflicts = exported.isValid();
        mapping.unchangedSince = exported.isValid() ? exported : unchangedSince;
    }
    m_survey = std::make_unique<Survey>(choice, from, *to, mapping, extent, expected, ofDestination);
    if (extent == Survey::Extent::Source)
        m_survey->validateValues(originOf(source));
    const auto takeRules = [this, from = QPointer<KeySpace>(from), to = QPointer<KeySpace>(to)] {
        FormatRules ofFile; // masked like the cluster on the other side
        if (from || to)
            ofFile.setSecrets((from ? from : to)->preferences().rules().secrets());
        m_formats = {from ? from->preferences().rules() : ofFile, to ? to->preferences().rules() : ofFile};
        applyFormats();
    };
    takeRules();
    m_extent = extent;
    const bool isOverSlowLink =
        to->store().linkSpeed().isSlow() || (from && from->store().linkSpeed().isSlow());
    m_quickUntil.setRemainingTime(isOverSlowLink ? 10'000 : -1);
    m_isOutdated = false;
    for (KeySpace *const keys : {from, to}) {
        if (keys)
            connect(
                &keys->journal(), &Journal::added, m_survey.get(), [this] { noteWrite(); },
                Qt::QueuedConnection);
    }
    for (KeySpace *const keys : {from, to}) {
        if (keys)
            connect(&keys->preferences(), &Preferences::changed, m_survey.get(), takeRules);
    }
    watchSide(0, source);
    watchSide(1, destination);
    connect(m_survey.get(), &Survey::finished, this, &SurveyPage::takeSurvey);
    beginWork(*m_survey, tr("Comparing: %1"));
    refresh();
}

void SurveyPage::watchSide(size_t side, const PlaceForm &form)
{
    m_lastChanges[side] = {};
    if (originOf(form) != ValueOrigin::Cluster)
        return;
    const auto recordChanges = [this, side, prefix = form.prefix()](const WatchedChanges &changes) {
        const bool hadChanged = hasSideChanged(side);
        for (qsizetype i = changes.begin; !hadChanged && i < changes.end; ++i) {
            if (changes.batch->key(i).startsWith(prefix))
                m_lastChanges[side] =
                    std::max(m_lastChanges[side], Position{changes.batch->at(i).modRevision});
        }
        if (!hadChanged && hasSideChanged(side))
            showChangedSides();
    };
    connect(&form.keys()->feed(), &LiveFeed::changesTaken, m_survey.get(), recordChanges);
}

bool SurveyPage::hasSideChanged(size_t side) const
{
    return m_isSurveyed &&
           m_lastChanges[side] > (side == 0 ? m_survey->sourceFacts().position : m_survey->startedAt());
}

void SurveyPage::noteWrite()
{
    if (!m_isSurveyed)
        return;
    m_isSurveyed = false;
    m_isOutdated = true;
    refresh();
}

void SurveyPage::resizeEvent(QResizeEvent * /*event*/)
{
    nameStageButton();
    constexpr int minBarDigits = 70; // two names that can be told apart, and the options
    const int room = width() - m_head.parts().itemAt(0)->sizeHint().width();
    const bool isNarrow = room < minBarDigits * fontMetrics().horizontalAdvance(u'0');
    if (isNarrow == (m_sides->parentWidget() == m_ownRow))
        return;
    (isNarrow ? &m_ownRow->parts() : static_cast<QHBoxLayout *>(m_bar->layout()))
        ->insertWidget(0, m_sides, 1);
    m_sides->show();
    m_ownRow->setVisible(isNarrow);
    orderTabsByLayout(*m_head.parentWidget());
}

void SurveyPage::hideEvent(QHideEvent *event)
{
    if (!event->spontaneous())
        m_bar->hide();
}

void SurveyPage::showEvent(QShowEvent *)
{
    m_bar->show();
    if (m_isOutdated && !m_wasSlow)
        startSurvey(m_extent);
}

void SurveyPage::takeSurvey()
{
    const std::optional<TransferFailure> failure = m_survey->failure();
    m_isSurveyed = !failure;
    m_wasSlow = m_quickUntil.hasExpired();
    rememberEqualFolder();
    (m_destination->isFolder() ? m_destination : m_source)->takeSurvey(*m_survey);
    m_source->queryRows()->showTally(failure ? std::nullopt : std::optional(m_survey->tally()));
    if (failure && message().isHidden()) // the outcome of a copy matters more
        message().showMessage(Severity::Critical, TransferText::failure(*failure));
    endWork();
    refresh();
    if (failure && message().severity() != Severity::Critical)
        status().setText(TransferText::failure(*failure));
    surveyEnded(*m_survey);
}

/// After a complete import, or an export by other means, the folder is as good as freshly exported.
void SurveyPage::rememberEqualFolder()
{
    const bool isSwapped = m_destination->isFolder();
    const PairCounts &counts = m_survey->counts();
    KeySpace *const keys = (isSwapped ? m_source : m_destination)->keys();
    if (m_isSurveyed && keys && (isSwapped || m_source->isFolder()) && m_survey->mapping().from.isEmpty() &&
        !m_survey->choice().isFiltered() && counts.all() > 0 &&
        counts.of(KeyPair::Standing::Same) == counts.all())
        rememberFolder(*keys, m_survey->choice().file, m_survey->mapping().to, m_survey->startedAt());
}

void SurveyPage::forgetSurvey()
{
    const bool wasUnderWay = m_survey && !m_isSurveyed && isWorking();
    m_isSurveyed = false;
    m_isOutdated = false;
    if (wasUnderWay)
        endWork();
    m_survey.reset();
    m_source->queryRows()->showTally(std::nullopt);
    refresh();
}

void SurveyPage::stop()
{
    m_survey ? forgetSurvey() : TransferPage::stop();
}

void SurveyPage::stage(const Place &place, const std::function<StagedChanges()> &changes,
                       const QString &remaining)
{
    inBackground(this, changes, [this, keys = place.keys, remaining](const StagedChanges &made) {
        const std::optional<Place> open = m_places.find(keys);
        if (!open)
            return;
        StagedChanges fresh = made;
        const qint64 leftOut = keys->pending().addUnstaged(fresh);
        QStringList staged{tr("Staged %Ln key(s).", nullptr, int(fresh.size()))};
        if (leftOut > 0)
            staged += PendingText::skippedKeysSentence(leftOut);
        if (made.isEmpty())
            return message().showMessage(
                Severity::Note, tr("Nothing was staged. These keys cannot be copied in this direction, and "
                                   "a copy never deletes keys."));
        if (leftOut == 0 && remaining.isEmpty())
            return OpenPlaces::lead(*open, ToStage());
        message().showMessage(Severity::Warning, QString(staged.join(u' ') + u' ' + remaining).trimmed());
        connect(message().addButton(tr("Show Changes"), objectName() + QLatin1String("ShowChanges")),
                &QPushButton::clicked, this, [this, keys] {
                    if (const std::optional<Place> stillOpen = m_places.find(keys))
                        OpenPlaces::lead(*stillOpen, ToStage());
                });
    });
}

} // namespace etcdscope
