// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/differencespage.h"

#include "core/edit/keyspace.h"
#include "ui/transfer/pairlist.h"
#include "ui/transfer/placeform.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/format.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/keytext.h"
#include "ui/workspace/transferrequest.h"

#include <QLabel>
#include <QPushButton>
#include <QStringList>

#include <algorithm>

namespace etcdscope {

DifferencesPage::DifferencesPage(OpenPlaces &places, QWidget *parent)
    : SurveyPage(QStringLiteral("differences"), places, parent)
    , m_toLeft(addButton(tr("Stage Copy to Left"), "ToLeft"))
    , m_toRight(addButton(tr("Stage Copy to Right"), "ToRight"))
    , m_compare(addButton(tr("Compare"), "Start"))
{
    setSides(new PlaceForm(QStringLiteral("left"), tr("&Left"), tr("Left &prefix"), places,
                           {.isSource = true}, this),
             new PlaceForm(QStringLiteral("right"), tr("&Right"), tr("Right prefi&x"), places, {}, this));
    setButtonRole(*m_compare, ButtonRole::Main);
    for (const PlaceForm *const side : {m_source, m_destination})
        connect(side, &PlaceForm::entered, m_compare, &QPushButton::click);
    connect(m_compare, &QPushButton::clicked, this, [this] {
        message().dismiss();
        startSurvey(Survey::Extent::BothWays);
    });
    connect(m_toLeft, &QPushButton::clicked, this, [this] { stageFor(*m_source); });
    connect(m_toRight, &QPushButton::clicked, this, [this] { stageFor(*m_destination); });
    connect(m_list, &PairList::selectionChanged, this, &DifferencesPage::offerStaging);
    refresh();
}

void DifferencesPage::present(const TransferRequest &request)
{
    const QList<Place> &all = m_places.all();
    const Workspace *const own = m_places.find(request.keys)->workspace;
    const auto other =
        std::ranges::find_if(all, [own](const Place &place) { return place.workspace != own; });
    m_source->choose(request.keys, request.prefix);
    m_destination->choose(other == all.end() ? request.keys : other->keys, request.prefix);
}

void DifferencesPage::refresh()
{
    using enum KeyPair::Standing;
    const Survey *const found = survey();
    m_compare->setVisible(!isWorking());
    setObjection(*m_compare, problem());
    if (!found) {
        m_list->showNothing(
            isWorking() ? QString() : tr("Compare two folders or clusters"),
            isWorking() ? QString()
                        : tr("Keys are matched by their names after the prefixes. To compare with another "
                             "cluster or a snapshot, open it in another tab."));
        if (!isWorking())
            status().setText(problem());
        return offerStaging();
    }
    const PairCounts &counts = found->counts();
    QStringList facts{tr("%1 same").arg(formatNumber(counts.of(Same))),
                      tr("%1 different").arg(formatNumber(counts.of(Changed) + counts.of(Conflicting))),
                      tr("%1 only left").arg(formatNumber(counts.of(New) + counts.of(Unfit))),
                      tr("%1 only right").arg(formatNumber(found->onlyInDestination()))};
    if (!found->hasAllRows())
        facts += tr("%1 are listed").arg(formatNumber(found->rows().size()));
    status().setText(facts.join(QStringLiteral(" · ")));
    if (found->rows().isEmpty() && found->hasAllRows())
        m_list->showNothing(counts.all() == 0 ? tr("No keys") : tr("No differences"),
                            counts.all() == 0
                                ? tr("Neither side has a key with its prefix.")
                                : tr("Both sides have the same names and values, and the same keys expire."));
    else
        m_list->showComparison(found->rows(), found->mapping());
    offerStaging();
}

void DifferencesPage::offerStaging()
{
    for (const auto &[button, side] : {std::pair{m_toLeft, m_source}, {m_toRight, m_destination}}) {
        button->setVisible(survey() && !survey()->rows().isEmpty() && side->keys() &&
                           side->keys()->store().features().changes);
        setObjection(*button, !m_list->hasSelection()       ? tr("Select the keys to copy first.")
                              : side->choice().at.isValid() ? tr("The past cannot be changed.")
                                                            : QString());
    }
}

void DifferencesPage::stageFor(const PlaceForm &side)
{
    stage(*side.place(), [rows = m_list->selected(), isLeft = &side == m_source] {
        return changesOfComparison(rows, isLeft);
    });
}

} // namespace etcdscope
