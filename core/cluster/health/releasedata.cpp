// SPDX-License-Identifier: Apache-2.0
//
// What is known of etcd's releases. This file has only data. Each entry names the public page that says so.
// The newest patches and the releases with a fix are those of CHANGELOG/ in https://github.com/etcd-io/etcd.
// "Updating the data of etcd's releases" in docs/releasing.md says how to bring it up to date.
#include "core/cluster/health/releases.h"

#include <QDate>
#include <QString>

#include <vector>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

std::vector<ReleaseLine> knownReleaseLines()
{
    using enum ReleaseLine::Caveat;
    return {
        {.newest = {3, 2, 32},
         .neededForNext = {3, 2, 31},
         .guide = u"https://etcd.io/docs/v3.7/upgrades/upgrade_3_3/"_s},
        {.newest = {3, 3, 27}, .guide = u"https://etcd.io/docs/v3.7/upgrades/upgrade_3_4/"_s},
        {.newest = {3, 4, 45},
         .supportEnd = QDate(2026, 6, 1),
         .supportSource = u"https://etcd.io/blog/2026/june-patch-release/"_s,
         .caveat = NoRollingWithAuthentication,
         .guide = u"https://etcd.io/docs/v3.7/upgrades/upgrade_3_5/"_s},
        // Supported for one year after 3.7.0, which came on 2026-07-08.
        {.newest = {3, 5, 37},
         .isSupported = true,
         .supportEnd = QDate(2027, 7, 8),
         .supportSource = u"https://etcd.io/blog/2026/etcd-370-beta/"_s,
         .neededForNext = {3, 5, 32},
         .caveat = DropsV2,
         .guide = u"https://etcd.io/docs/v3.7/upgrades/upgrade_3_6/"_s},
        {.newest = {3, 6, 18},
         .isSupported = true,
         .supportSource = u"https://etcd.io/blog/2026/dec-15-patch-release/"_s,
         .neededForNext = {3, 6, 11},
         .guide = u"https://etcd.io/docs/v3.7/upgrades/upgrade_3_7/"_s},
        {.newest = {3, 7, 5},
         .isSupported = true,
         .supportSource = u"https://etcd.io/blog/2026/dec-15-patch-release/"_s},
    };
}

/// Where etcd's tests/robustness/README.md says "v3.4 or earlier", the affected span here begins at 3.4.0.
std::vector<ReleaseFault> knownReleaseFaults()
{
    using enum ReleaseFault::Kind;
    using enum ReleaseFault::Needs;
    return {
        {.kind = CrashUnderLoad,
         .spans = {{{3, 5, 0}, {3, 5, 3}}},
         .source =
             u"https://github.com/etcd-io/etcd/blob/main/Documentation/postmortems/v3.5-data-inconsistency.md"_s},
        {.kind = SingleVoterCrash,
         .needs = OneVoter,
         .spans = {{{3, 4, 0}, {3, 4, 21}}, {{3, 5, 0}, {3, 5, 5}}},
         .source = u"https://github.com/etcd-io/etcd/issues/14370"_s},
        // A regression. Its cause came with the pull requests 14230 (3.4.20) and 14227 (3.5.5).
        {.kind = RightsAfterSnapshot,
         .needs = Authentication,
         .spans = {{{3, 4, 20}, {3, 4, 22}}, {{3, 5, 5}, {3, 5, 6}}},
         .source = u"https://github.com/etcd-io/etcd/issues/14571"_s},
        // Versions before 3.3 have this issue too. They are left out, because their changelogs name no fix.
        {.kind = RightsAfterRestart,
         .needs = Authentication,
         .spans = {{{3, 3, 0}, {3, 3, 21}}, {{3, 4, 0}, {3, 4, 8}}},
         .source = u"https://github.com/etcd-io/etcd/issues/11651"_s},
        {.kind = CrashInDefragmentation,
         .needs = SeveralMembers,
         .isRare = true,
         .spans = {{{3, 5, 0}, {3, 5, 6}}},
         .source = u"https://github.com/etcd-io/etcd/pull/14733"_s},
        {.kind = LeftoverOfDefragmentation,
         .isRare = true,
         .spans = {{{3, 3, 0}, {3, 3, 19}}, {{3, 4, 0}, {3, 4, 4}}},
         .source = u"https://github.com/etcd-io/etcd/pull/11613"_s},
        {.kind = SnapshotInDefragmentation,
         .needs = SeveralMembers,
         .isRare = true,
         .spans = {{{3, 4, 0}, {3, 4, 38}}, {{3, 5, 0}, {3, 5, 23}}, {{3, 6, 0}, {3, 6, 5}}},
         .source = u"https://github.com/etcd-io/etcd/issues/20271"_s},
        // Only 3.7 has the fix. In older versions, etcd's faulty removeNeedlessRangeReqs() is still called.
        {.kind = OldRevisionInTransaction,
         .needs = SeveralMembers,
         .isRare = true,
         .spans = {{{3, 4, 0}, {3, 7, 0}}},
         .source = u"https://github.com/etcd-io/etcd/issues/18667"_s},
        {.kind = LeasesRevokedByOldLeader,
         .needs = SeveralMembers,
         .isRare = true,
         .spans = {{{3, 4, 0}, {3, 4, 31}}, {{3, 5, 0}, {3, 5, 13}}},
         .source = u"https://github.com/etcd-io/etcd/pull/17425"_s},
        {.kind = CrashInCompaction,
         .isRare = true,
         .spans = {{{3, 4, 0}, {3, 4, 32}}, {{3, 5, 0}, {3, 5, 14}}},
         .source = u"https://github.com/etcd-io/etcd/pull/17865"_s},
        // The changelog of 3.4 names no fix.
        {.kind = ForcedNewCluster,
         .needs = SeveralMembers,
         .isRare = true,
         .spans = {{{3, 4, 0}, {3, 5, 22}}, {{3, 6, 0}, {3, 6, 1}}},
         .source = u"https://github.com/etcd-io/etcd/pull/20339"_s},
        {.kind = PromotionNotStored,
         .needs = SeveralMembers,
         .isRare = true,
         .spans = {{{3, 5, 1}, {3, 5, 20}}},
         .source = u"https://github.com/etcd-io/etcd/pull/19563"_s},
    };
}

} // namespace

const Releases &Releases::builtInCatalog()
{
    static const Releases releases{.date = QDate(2026, 12, 16),
                                   .lines = knownReleaseLines(),
                                   .faults = knownReleaseFaults(),
                                   .listSource = u"https://github.com/etcd-io/etcd/tree/main/CHANGELOG"_s,
                                   .policySource = u"https://etcd.io/docs/v3.7/op-guide/versioning/"_s,
                                   .upgradeSource = u"https://etcd.io/docs/v3.7/upgrades/upgrading-etcd/"_s,
                                   .securitySource = u"https://etcd.io/docs/v3.7/op-guide/security/"_s};
    return releases;
}

} // namespace etcdscope
