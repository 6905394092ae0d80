// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/surveypage.h"

#include "core/base/background.h"
#include "core/edit/keyspace.h"
#include "core/edit/stage/staging.h"
#include "core/keys/watchedchanges.h"
#include "core/preferences/preferences.h"
#include "core/session/session.h"
#include "core/transfer/foldermemory.h"
#include "ui/text/format.h"
#include "ui/text/pendingtext.h"
#include "ui/text/query/querysentences.h"
#include "ui/transfer/importoptions.h"
#include "ui/transfer/pairlist.h"
#include "ui/transfer/placeform.h"
#include "ui/transfer/queryrows.h"
#include "ui/transfer/transfertext.h"
#include "ui/widgets/messagebar.h"

#include <QApplication>
#include <QLabel>
#include <QPushButton>

#include <algorithm>
#include <utility>

namespace etcdscope {

SurveyPage::SurveyPage(const QString &name, OpenPlaces &places, QWidget *parent)
    : TransferPage(name, parent)
    , m_places(places)
{
    connect(&places, &OpenPlaces::historyReplaced, this, &SurveyPage::forgetSurvey);
}

SurveyPage::~SurveyPage() = default;

void SurveyPage::setSides(PlaceForm *source, PlaceForm *destination, Session &session)
{
    setBody(m_list = new PairList(objectName(), this));
    addForm(source);
    addForm(destination);
    if (source->options())
        addBelowForms(source->options());
    addBelowForms(source->queryForm());
    connectSides(source, destination, session);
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
    for (const PlaceForm *const side : {source, destination})
        connect(side, &PlaceForm::changed, this, &SurveyPage::forgetSurvey);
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

void SurveyPage::applyFormats()
{
    m_list->setFormats(m_formats);
}

void SurveyPage::noteWrite()
{
    if (!m_isSurveyed)
        return;
    m_isSurveyed = false;
    m_isOutdated = true;
    refresh();
}

void SurveyPage::showEvent(QShowEvent *)
{
    if (m_isOutdated && !m_wasSlow)
        startSurvey(m_extent);
}

void SurveyPage::takeSurvey()
{
    const std::optional<TransferFailure> failure = m_survey->failure();
    const bool hadFocus = isAncestorOf(QApplication::focusWidget());
    m_isSurveyed = !failure;
    m_wasSlow = m_quickUntil.hasExpired();
    rememberEqualFolder();
    (m_destination->isFolder() ? m_destination : m_source)->takeSurvey(*m_survey);
    m_source->queryRows()->showTally(failure ? std::nullopt : std::optional(m_survey->tally()));
    if (m_list)
        m_list->setLeasesUnknown(m_survey->sourceFacts().mayLackTtls());
    if (failure && message().isHidden()) // the outcome of a copy matters more
        message().showMessage(Severity::Critical, TransferText::failure(*failure));
    // The form names the keys that the query has skipped.
    if (failure || m_survey->counts().all() + m_survey->onlyInDestination() + m_survey->notInSource() == 0 ||
        !querySkippedSentence(m_survey->tally()).isEmpty())
        expandForms();
    else
        collapseForms(summary());
    endWork();
    refresh();
    if (failure && message().severity() != Severity::Critical)
        status().setText(TransferText::failure(*failure));
    if (m_list && hadFocus && !failure && !m_survey->rows().isEmpty())
        m_list->setFocus(Qt::OtherFocusReason);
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

QString SurveyPage::summary() const
{
    const auto describe = [](const PlaceForm &side) {
        return QString(side.title() + u' ' + side.details()).trimmed();
    };
    QStringList parts{describe(*m_source) + QStringLiteral(" → ") + describe(*m_destination)};
    if (const qint64 skipped = m_survey->sourceFacts().import.skippedCount; skipped > 0)
        parts += tr("%Ln file(s) skipped", nullptr, int(skipped));
    return parts.join(QStringLiteral(" · "));
}

void SurveyPage::forgetSurvey()
{
    expandForms();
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
