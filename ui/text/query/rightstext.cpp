// SPDX-License-Identifier: Apache-2.0
#include "ui/text/query/rightstext.h"

#include "core/base/printable.h"
#include "core/connections/session/session.h"
#include "ui/text/errortext.h"
#include "ui/text/query/searchtext.h"

#include <QCoreApplication>

namespace etcdscope {

namespace {

constexpr qsizetype mostNames = 4;

struct RightsWords
{
    Q_DECLARE_TR_FUNCTIONS(RightsWords)
};

QString joined(const QStringList &names)
{
    if (names.size() <= mostNames)
        return names.join(RightsWords::tr(", ", "between names of ranges of keys"));
    return RightsWords::tr("%1 and %n more", "names of ranges of keys", int(names.size() - mostNames))
        .arg(joined(names.first(mostNames)));
}

} // namespace

QString rangeName(const KeyRange &range)
{
    const QString begin = shortPrefix(range.begin);
    if (range == KeyRange::all())
        return RightsWords::tr("all keys");
    if (range.extent == KeyRange::Extent::Single || range == KeyRange::prefix(range.begin))
        return RightsWords::tr("“%1”", "a key or a prefix").arg(begin);
    if (range.extent == KeyRange::Extent::OpenEnd)
        return RightsWords::tr("all keys from “%1”", "a range of keys").arg(begin);
    return RightsWords::tr("“%1” up to “%2”", "a range of keys").arg(begin, shortPrefix(range.end));
}

QString scopeNames(const KeyRanges &ranges)
{
    if (ranges.covers(KeyRange::all()))
        return {};
    QStringList names;
    for (const KeyRange &range : ranges)
        names += rangeName(range);
    return joined(names);
}

QString missingText(const SessionRights &rights)
{
    QStringList names;
    for (const KeyRange &range : rights.unreadable())
        names += rangeName(range);
    if (names.isEmpty())
        return {};
    return RightsWords::tr("This user may not read %1. Some keys are not shown.").arg(joined(names));
}

/// Roles do not count while authentication is off. Then more is shown than they allow.
bool isLimitedByRights(const Session &session, Link &link)
{
    const std::optional<AccessRights> &rights = link.rights().rights();
    if (!rights || rights->everything)
        return false;
    const KeyRanges wanted = KeyRanges::prefixes(session.settings().prefixes);
    return !wanted.minus(rights->readable).minus(link.keys().feed().ranges()).isEmpty();
}

QString refusalText(const Session &session, const SessionRights &rights)
{
    const QString asked = scopeNames(KeyRanges::prefixes(session.settings().prefixes));
    if (rights.rights() && rights.rights()->readable.isEmpty() && !rights.rights()->everything)
        return RightsWords::tr("The user “%1” may not read any keys. Ask an administrator for a role.")
            .arg(printable(session.user()));
    if (rights.rights() && !rights.rights()->everything)
        return RightsWords::tr("The user “%1” may only read %2, but this session is limited to %3.")
            .arg(printable(session.user()), scopeNames(rights.rights()->readable), asked);
    const QString why = rights.error() ? RightsWords::tr("The user's permissions could not be checked: %1")
                                             .arg(errorSentence(*rights.error()))
                                       : RightsWords::tr("The user's permissions are unknown.");
    return RightsWords::tr("This user may not read %1. %2 Open the cluster with prefixes this user may read.")
        .arg(asked.isEmpty() ? RightsWords::tr("all keys") : asked, why);
}

} // namespace etcdscope
