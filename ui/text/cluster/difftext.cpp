// SPDX-License-Identifier: Apache-2.0
#include "ui/text/cluster/difftext.h"

#include "core/base/async/refusingalarm.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"

#include <algorithm>

namespace etcdscope {

namespace {

QString comparedName(const ComparedMember &member)
{
    return shortName(member.name.toUtf8());
}

} // namespace

QString DiffText::verdict(const DifferingKeys &result)
{
    if (result.count > 0)
        return (result.isComplete() ? tr("The members differ in %1", "3 keys")
                                    : tr("The members differ in at least %1", "3 keys"))
            .arg(keysText(result.count));
    if (!result.isComplete())
        return result.compared > 0 || result.isFinished ? tr("Not everything could be compared")
                                                        : tr("Nothing was compared");
    return result.hashesDifferAt.isValid() ? tr("The current keys are equal, but the hashes differed")
                                           : tr("The members have the same current keys");
}

QString DiffText::scope(const DifferingKeys &result)
{
    if (result.compared == 0)
        return {};
    const QString keys = keysText(result.compared);
    if (!result.at.isValid())
        return tr("Compared %1, each member at its newest revision", "3 keys").arg(keys);
    if (result.at == result.lastAt)
        return tr("Compared %1 at revision %2", "3 keys").arg(keys, formatNumber(result.at.value));
    return tr("Compared %1 at revision %2 and, after a compaction, at revision %3", "3 keys")
        .arg(keys, formatNumber(result.at.value), formatNumber(result.lastAt.value));
}

QStringList DiffText::notComparedSentences(const DifferingKeys &result)
{
    QStringList sentences;
    if (result.error)
        sentences += result.error->kind == ErrorKind::Compacted
                         ? tr("A member has compacted the revision at which the members were compared.")
                         : errorSentence(*result.error);
    for (const ComparedMember &member : result.members) {
        if (member.error) {
            const QString why = refusingAlarm(*member.error) == "CORRUPT"
                                    ? tr("It rejects reads while a CORRUPT alarm is active. Copy its "
                                         "member/snap/db file, and open that here as a snapshot.")
                                    : errorSentence(*member.error);
            sentences +=
                (member.newest.isValid() ? tr("%1 was not read to the end. %2") : tr("%1 was not read. %2"))
                    .arg(comparedName(member), why);
        } else if (member.isBehind) {
            sentences += tr("%1 stays behind the others, at revision %2. Later changes were not compared.")
                             .arg(comparedName(member), formatNumber(member.newest.value));
        }
    }
    if (result.isLimitedByRights)
        sentences += tr("Keys that this user may not read were not compared.");
    if (!result.isFinished && result.compared > 0)
        sentences += tr("The comparison has ended before the last key.");
    if (const auto listed = qint64(result.keys.size()); listed < result.count)
        sentences += tr("The list has only the first %1.", "10,000 keys").arg(keysText(listed));
    if (result.count > 0 && !result.at.isValid())
        sentences += tr("Keys that were being written can differ in a healthy cluster.");
    return sentences;
}

QStringList DiffText::conclusions(const DifferingKeys &result)
{
    // Each key can have a majority while no two members agree, as when they have 5, 10 and 15 keys.
    const auto agrees = [](const ComparedMember &member) { return member.oddKeys == 0 && !member.error; };
    const bool hasMajority = 2 * std::ranges::count_if(result.members, agrees) > std::ssize(result.members) &&
                             std::ranges::count(result.keys, -1, &DifferingKey::majorityVariant) == 0;
    if (result.count > 0 && !hasMajority)
        return {tr("No majority of the members is known to have the same keys. Save a snapshot of each "
                   "before you repair anything.")};
    QStringList sentences;
    for (const ComparedMember &member : result.members) {
        if (member.oddKeys > 0)
            sentences += tr("%1 differs from the majority in %2.", "m3, 3 keys")
                             .arg(comparedName(member), keysText(member.oddKeys));
    }
    if (result.count > 0)
        return sentences;
    if (!result.isComplete())
        return {tr("No difference was found so far. The members may still differ in what was not compared.")};
    if (result.hashesDifferAt.isValid())
        return {tr("At revision %1, the members differed in their history: in older revisions or deleted "
                   "keys. Reads of the past and watches can return these until a compaction discards them. "
                   "Compare the hashes again after it.")
                    .arg(formatNumber(result.hashesDifferAt.value))};
    return {
        tr("Older revisions, deleted keys, leases and users were not compared. Compare Hashes also covers "
           "older revisions and deleted keys.")};
}

QString DiffText::oddMembers(const DifferingKeys &result, const DifferingKey &key)
{
    QStringList names;
    for (size_t i = 0; i < key.members.size(); ++i) {
        if (key.isOutlier(i))
            names += comparedName(result.members[i]);
    }
    return names.isEmpty() ? tr("No majority") : names.join(tr(", "));
}

QString DiffText::differingFieldNames(const DifferingKey &key)
{
    using enum KeyOnMember::State;
    const auto first = std::ranges::find(key.members, Present, &KeyOnMember::state);
    const auto differs = [&](auto field) {
        return std::ranges::any_of(key.members, [&](const KeyOnMember &one) {
            return one.state == Present && one.*field != (*first).*field;
        });
    };
    QStringList words;
    if (std::ranges::count(key.members, Missing, &KeyOnMember::state) > 0)
        words += tr("existence");
    if (differs(&KeyOnMember::valueVariant))
        words += tr("value");
    if (differs(&KeyOnMember::createRevision) || differs(&KeyOnMember::modRevision))
        words += tr("revision");
    if (differs(&KeyOnMember::version))
        words += tr("version");
    if (differs(&KeyOnMember::lease))
        words += tr("lease");
    return words.join(tr(", "));
}

QString DiffText::summary(const KeyOnMember &key)
{
    if (key.state != KeyOnMember::State::Present)
        return key.state == KeyOnMember::State::Missing ? tr("Missing") : tr("Not read");
    return tr("%1, revision %2", "12 B, 7").arg(formatSize(key.size), formatNumber(key.modRevision));
}

QString DiffText::details(const KeyOnMember &key)
{
    if (key.state != KeyOnMember::State::Present)
        return {};
    const QString version = formatNumber(key.version);
    const QString created = formatNumber(key.createRevision);
    return key.lease == 0 ? tr("version %1, created at %2, no lease").arg(version, created)
                          : tr("version %1, created at %2, lease %3")
                                .arg(version, created, leaseText(key.lease.stored()));
}

} // namespace etcdscope
