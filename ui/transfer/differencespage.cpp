// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/differencespage.h"

#include "core/base/background.h"
#include "core/edit/keyspace.h"
#include "ui/review/comparepage.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/transfer/ignoreform.h"
#include "ui/transfer/pairlist.h"
#include "ui/transfer/placeform.h"
#include "ui/transfer/queryrows.h"
#include "ui/widgets/card.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/transferrequest.h"

#include <QCheckBox>
#include <QLabel>
#include <QPushButton>
#include <QStringList>
#include <QThreadPool>

#include <algorithm>
#include <utility>

namespace etcdscope {

DifferencesPage::DifferencesPage(OpenPlaces &places, Session &session, QWidget *parent)
    : SurveyPage(QStringLiteral("differences"), places, parent)
    , m_deletes(new QCheckBox(tr("Also stage &deletions of selected keys missing on the other side"), this))
    , m_salvaged(new NoteLine(Glyph::Warning, QStringLiteral("differencesSalvaged"), this))
    , m_ignored(new NoteLine(Glyph::Information, QStringLiteral("differencesIgnored"), this))
    , m_unmatched(new NoteLine(Glyph::Warning, QStringLiteral("differencesUnmatched"), this))
    , m_open(addButton(tr("Side by Side"), "SideBySide"))
    , m_toLeft(addButton({}, "ToLeft"))
    , m_toRight(addButton({}, "ToRight"))
    , m_compare(addButton(tr("Compare"), "Start"))
{
    setSides(new PlaceForm(QStringLiteral("left"), tr("&Left"), tr("Left &prefix"), places,
                           {.isSource = true, .hasFolder = true}, this),
             new PlaceForm(QStringLiteral("right"), tr("&Right"), tr("Right prefi&x"), places,
                           {.hasFolder = true}, this),
             session);
    m_source->queryRows()->setRemark(tr("A key is compared if it matches on either side."));
    m_deletes->setObjectName(QStringLiteral("differencesDelete"));
    m_ignore = new IgnoreForm(*m_source, *m_destination, this);
    addBelowForms(m_ignore);
    card().add(m_ignore->switchLine());
    card().add(m_ignored);
    card().add(m_unmatched);
    card().add(m_salvaged);
    card().add(m_deletes);
    setButtonRole(*m_compare, ButtonRole::Main);
    for (const PlaceForm *const side : {m_source, m_destination})
        connect(side, &PlaceForm::entered, m_compare, &QPushButton::click);
    connect(m_compare, &QPushButton::clicked, this, [this] {
        message().dismiss();
        const QByteArray prefix = m_source->prefix() + m_destination->prefix(); // a folder has none
        startSurvey(Survey::Extent::BothWays);
        if (hasFolder() && !prefix.isEmpty() && !prefix.endsWith('/'))
            message().showMessage(Severity::Warning,
                                  tr("The prefix “%1” does not end with “/”, so file names are appended to "
                                     "it directly and all keys that start with it are compared.")
                                      .arg(shortName(prefix)));
    });
    connect(m_open, &QPushButton::clicked, this, &DifferencesPage::compareCurrent);
    connect(m_toLeft, &QPushButton::clicked, this, [this] { stageFor(*m_source); });
    connect(m_toRight, &QPushButton::clicked, this, [this] { stageFor(*m_destination); });
    connect(m_list, &PairList::selectionChanged, this, &DifferencesPage::offerStaging);
    connect(m_ignore, &IgnoreForm::changed, this, &DifferencesPage::refresh);
    refresh();
}

DifferencesPage::~DifferencesPage()
{
    dropResult();
}

void DifferencesPage::present(const TransferRequest &request)
{
    showSideBySide(false);
    expandForms();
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
}

void DifferencesPage::resizeEvent(QResizeEvent *event)
{
    SurveyPage::resizeEvent(event);
    const bool isLow = height() < 30 * fontMetrics().height();
    if (std::exchange(m_isLow, isLow) != isLow && !survey())
        refresh();
}

bool DifferencesPage::hasFolder() const
{
    return m_source->isFolder() || m_destination->isFolder();
}

QString DifferencesPage::problem() const
{
    if (m_source->isFolder() && m_destination->isFolder())
        return tr("Only one side can be a folder of files.");
    return m_ignore->problem().isEmpty() ? SurveyPage::problem() : m_ignore->problem();
}

QString DifferencesPage::salvagedSides() const
{
    QStringList lines;
    for (const auto &[side, words] :
         {std::pair{m_source, tr("Left: %1")}, {m_destination, tr("Right: %1")}}) {
        const QString salvaged =
            side->keys() ? salvagedText(side->keys()->store().features().completeness) : QString();
        if (!salvaged.isEmpty())
            lines += words.arg(salvaged);
    }
    if (!lines.isEmpty())
        lines += tr("Keys missing on that side may have existed there.");
    return lines.join(u' ');
}

void DifferencesPage::dropResult()
{
    if (m_isDropped)
        *m_isDropped = true;
    if (m_result) // freeing takes long
        QThreadPool::globalInstance()->start([former = std::exchange(m_result, nullptr)] {});
}

void DifferencesPage::refresh()
{
    if (!m_ignore) // the forms are still being set up
        return;
    dropResult();
    if (m_ignore->rules().concernValues()) // another tab may have turned them on
        showSideBySide(false);
    const Survey *const found = survey();
    if (!found || !m_ignore->problem().isEmpty())
        return showResult();
    const RuledComparison::Input input{.rows = found->rows(),
                                       .rules = m_ignore->rules(),
                                       .prefixes = {found->mapping().from, found->mapping().to},
                                       .formats = formats(),
                                       .hasAllKeys = found->hasAllRows() && found->notCompared() == 0 &&
                                                     !found->choice().isFiltered() &&
                                                     !m_source->hasSelection(),
                                       .comparesExpiry = !hasFolder()};
    m_isDropped = std::make_shared<std::atomic<bool>>();
    const auto apply = [input, isDropped = m_isDropped] {
        return std::make_shared<const RuledComparison>(input, *isDropped);
    };
    const auto take = [this, isDropped = m_isDropped](const std::shared_ptr<const RuledComparison> &result) {
        if (*isDropped)
            return;
        m_result = result;
        showResult();
    };
    if (input.rules.isEmpty())
        return take(apply());
    showResult();
    status().setText(tr("Applying the ignore rules…"));
    inBackground(this, apply, take);
}

void DifferencesPage::showResult()
{
    using enum KeyPair::Standing;
    const Survey *const found = survey();
    const QString ignored = m_result ? IgnoreForm::ignoredText(m_result->counts()) : QString();
    const bool isSame = m_result && m_result->rows().isEmpty() && found->hasAllRows();
    m_ignored->setText(isSame ? QString() : ignored);
    m_unmatched->setText(m_result && !isSame ? IgnoreForm::unmatchedText(m_result->unmatchedRules())
                                             : QString());
    m_compare->setVisible(!isWorking());
    setObjection(*m_compare, problem());
    m_deletes->setChecked(false); // it is asked for each comparison
    m_salvaged->setText(salvagedSides());
    if (!m_result) {
        const bool isBegun = m_isLow || found || isWorking() || m_source->hasSelection() ||
                             !m_source->choice().query.isEmpty(); // the card needs the room
        m_list->showNothing(isBegun ? QString() : tr("Compare two folders or clusters"),
                            isBegun ? QString()
                                    : tr("To compare with another cluster or a snapshot, open it in another "
                                         "tab. One side can be a folder of files."));
        if (!isWorking())
            status().setText(problem());
        return offerStaging();
    }
    const auto isPast = [](const PlaceForm &side) { return originOf(side) == ValueOrigin::Past; };
    m_list->setRightOlder(isPast(*m_destination) && !isPast(*m_source));
    const PairCounts &counts = found->counts();
    const bool isSwapped = m_destination->isFolder();
    const RuledComparison::Counts &ruled = m_result->counts();
    std::pair only{counts.of(New) + counts.of(Unfit) + ruled.only[0],
                   found->onlyInDestination() + ruled.only[1]};
    if (isSwapped)
        std::swap(only.first, only.second);
    QStringList facts{
        tr("%1 same").arg(formatNumber(counts.of(Same))),
        tr("%1 different").arg(formatNumber(counts.of(Changed) + counts.of(Conflicting) + ruled.different)),
        tr("%1 only left").arg(formatNumber(only.first)), tr("%1 only right").arg(formatNumber(only.second))};
    if (ruled.hidden > 0) // a 0 would contradict the note about ignored parts of listed keys
        facts += tr("%1 ignored").arg(formatNumber(ruled.hidden));
    if (found->notCompared() > 0)
        facts += tr("%1 not compared (skipped files)").arg(formatNumber(found->notCompared()));
    if (!found->hasAllRows())
        facts += tr("%1 are listed").arg(formatNumber(m_result->rows().size()));
    status().setText(facts.join(QStringLiteral(" · ")));
    const bool hasQuery = found->choice().isFiltered();
    if (isSame && found->notCompared() > 0)
        m_list->showNothing(
            tr("No differences found"),
            (tr("Keys that correspond to skipped files were not compared.") + u' ' + ignored).trimmed());
    else if (isSame && !ignored.isEmpty())
        m_list->showNothing(tr("No differences"), ignored);
    else if (isSame && hasQuery && counts.all() == 0)
        m_list->showNothing(tr("No keys"), tr("No key matches the query on either side."));
    else if (isSame && hasQuery)
        m_list->showNothing(tr("No differences"), tr("The keys that match are the same on both sides."));
    else if (isSame && m_source->hasSelection())
        m_list->showNothing(counts.all() == 0 ? tr("No keys") : tr("No differences"),
                            counts.all() == 0 ? tr("Neither side has the selected keys.")
                                              : tr("The selected keys are the same on both sides."));
    else if (isSame && hasFolder() && counts.all() > 0)
        m_list->showNothing(tr("No differences"),
                            tr("Both sides have the same names and values. Files have no TTL to compare."));
    else if (isSame)
        m_list->showNothing(counts.all() == 0 ? tr("No keys") : tr("No differences"),
                            counts.all() == 0
                                ? tr("Neither side has a key with its prefix.")
                                : tr("Both sides have the same names and values, and the same keys expire."));
    else
        m_list->showComparison(m_result, found->mapping(), isSwapped);
    offerStaging();
}

void DifferencesPage::offerStaging()
{
    const auto nameOf = [this](const PlaceForm &side) {
        return side.place() ? withPlainAmpersands(
                                  fontMetrics().elidedText(m_places.nameOf(*side.place()), Qt::ElideMiddle,
                                                           20 * fontMetrics().averageCharWidth()))
                            : QString();
    };
    const bool hasOneName = nameOf(*m_source) == nameOf(*m_destination);
    m_toLeft->setText(hasOneName ? tr("Stage on Left") : tr("Stage in %1").arg(nameOf(*m_source)));
    m_toRight->setText(hasOneName ? tr("Stage on Right") : tr("Stage in %1").arg(nameOf(*m_destination)));
    for (const auto &[button, side] : {std::pair{m_toLeft, m_source}, {m_toRight, m_destination}}) {
        button->setVisible(m_result && !m_result->rows().isEmpty() && side->keys() &&
                           side->keys()->store().features().changes);
        setObjection(*button, !m_list->hasSelection()       ? tr("Select the keys to copy first.")
                              : side->choice().at.isValid() ? tr("Past revisions are read-only.")
                                                            : QString());
    }
    const auto isWritable = [](const QPushButton *button, const PlaceForm *side) {
        return !button->isHidden() && !side->choice().at.isValid();
    };
    const bool writesLeft = isWritable(m_toLeft, m_source);
    const bool writesRight = isWritable(m_toRight, m_destination);
    // A folder of files is always the source of the survey. A salvaged side may just have lost its keys.
    m_deletes->setVisible(m_result && salvagedSides().isEmpty() &&
                          (((writesRight || (writesLeft && hasFolder())) &&
                            survey()->onlyInDestination() + m_result->counts().only[1] > 0) ||
                           (writesLeft && !hasFolder() &&
                            survey()->counts().of(KeyPair::Standing::New) + m_result->counts().only[0] > 0)));
    setObjection(*m_open,
                 m_ignore->rules().concernValues()
                     ? tr("Side by Side stages changes without the ignore rules. Turn them off first.")
                     : QString());
    m_open->setVisible(m_result && m_list->current() && !hasFolder() && !m_source->choice().at.isValid() &&
                       !m_destination->choice().at.isValid());
}

void DifferencesPage::compareCurrent()
{
    if (!m_sideBySide) {
        m_sideBySide = new ComparePage(this);
        setBody(m_sideBySide);
        connect(m_sideBySide, &ComparePage::left, this, [this] {
            showSideBySide(false);
            m_list->setFocus(Qt::OtherFocusReason);
        });
    }
    QList<ComparePage::Source> sources;
    for (const Place &place : {*m_source->place(), *m_destination->place()}) {
        if (sources.isEmpty() || sources.first().keys != place.keys)
            sources += ComparePage::Source{m_places.nameOf(place), place.keys,
                                           [place] { OpenPlaces::lead(place, ToStage()); }};
    }
    const SharedPair pair = m_list->current();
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
    card().setVisible(!isShown);
    m_list->setVisible(!isShown);
    m_sideBySide->setVisible(isShown);
    QWidget *const first = isCollapsed() ? static_cast<QWidget *>(m_compare) : m_source;
    setFirstFocus(*this, isShown ? m_sideBySide : first);
}

void DifferencesPage::stageFor(const PlaceForm &side)
{
    const bool isForSource = &side == m_source && !hasFolder();
    const bool deletes = m_deletes->isChecked();
    const ValueOrigin origin = originOf(&side == m_source ? *m_destination : *m_source);
    const QString ifNone =
        hasFolder() ? tr("Nothing was staged: the cluster cannot store these files, or the keys have no "
                         "file and deletions are turned off.")
                    : tr("Nothing was staged: these keys cannot be copied in this direction, and deletions "
                         "are turned off.");
    inBackground(
        this,
        [=, result = m_result, rows = m_list->selected()] {
            return result->promote(rows, isForSource ? 0 : 1, deletes);
        },
        [=, this, place = *side.place()](const RuledComparison::Promotion &promotion) {
            message().dismiss();
            stage(
                place, [=] { return changesOfComparison(promotion.rows, isForSource, deletes, origin); },
                ifNone, IgnoreForm::refusedText(promotion.refusals));
        });
}

} // namespace etcdscope
