// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/openplaces.h"

#include "core/edit/writes/keyspace.h"
#include "ui/workspace/environmentlook.h"
#include "ui/workspace/opentabs.h"
#include "ui/workspace/workspacespec.h"
#include "ui/workspace/writetarget.h"

#include <algorithm>

namespace etcdscope {

void OpenPlaces::add(const Place &place)
{
    m_places += place;
    connect(place.target, &WriteTarget::textChanged, this, &OpenPlaces::changed);
    connect(&place.keys->feed(), &LiveFeed::historyReplaced, this, &OpenPlaces::historyReplaced);
    emit changed();
}

void OpenPlaces::removeAllOf(const Workspace &workspace)
{
    m_places.removeIf([&workspace](const Place &place) { return place.workspace == &workspace; });
    emit changed();
}

std::optional<Place> OpenPlaces::find(const KeySpace *keys) const
{
    const auto found = std::ranges::find(m_places, keys, &Place::keys);
    return found == m_places.end() ? std::nullopt : std::optional(*found);
}

QString OpenPlaces::nameOf(const Place &place) const
{
    const QString name = place.target->text();
    const QString address = place.target->address();
    QList<Place> namesakes = m_places;
    namesakes.removeIf([&name](const Place &other) { return other.target->text() != name; });
    if (namesakes.size() < 2)
        return name;
    const auto isThere = [&address](const Place &other) { return other.target->address() == address; };
    if (!address.isEmpty() && std::ranges::count_if(namesakes, isThere) == 1)
        return tr("%1 (%2)").arg(name, address);
    const auto own = std::ranges::find(namesakes, place.keys, &Place::keys);
    return tr("%1 (%2)").arg(name, QString::number(own - namesakes.begin() + 1));
}

QString OpenPlaces::choiceOf(const Place &place) const
{
    const QString environment = environmentLabel(place.target->environment());
    return environment.isEmpty() ? nameOf(place) : nameOf(place) + QStringLiteral(" · ") + environment;
}

void OpenPlaces::lead(const Place &place, Destination destination)
{
    place.tab->openTabs.showTab(place.tab->session);
    const auto setApi = [&place](auto &to) {
        if constexpr (requires { to.api; })
            to.api = place.keys->store().api();
    };
    std::visit(setApi, destination);
    Workspace::lead(place.workspace, destination);
}

} // namespace etcdscope
