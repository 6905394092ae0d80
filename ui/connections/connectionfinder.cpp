// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/connectionfinder.h"

#include "core/connections/profiles/profilestore.h"
#include "ui/text/connections/profiletext.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

ConnectionFinder::ConnectionFinder(const ProfileStore &store, std::function<void(const QUuid &id)> open,
                                   QObject *parent)
    : Finder(parent)
    , m_store(store)
    , m_open(std::move(open))
{
}

QString ConnectionFinder::title() const
{
    return tr("Connections");
}

void ConnectionFinder::search(const QString &text)
{
    m_found.clear();
    const auto profiles = text.isEmpty() ? QList<Profile>() : m_store.profiles();
    for (const Profile &profile : profiles) {
        int rank = matchRank(profileTitle(profile), text);
        if (rank > 3 &&
            (profile.folder + profile.endpoints).join(QLatin1Char('\n')).contains(text, Qt::CaseInsensitive))
            rank = 3;
        if (rank <= 3)
            m_found.append({.name = profileTitle(profile),
                            .place = profilePlace(profile),
                            .rank = rank,
                            .open = [this, id = profile.id] { m_open(id); }});
    }
    std::ranges::stable_sort(m_found, {}, &Found::rank);
    m_found.resize(std::min(most, m_found.size()));
}

} // namespace etcdscope
