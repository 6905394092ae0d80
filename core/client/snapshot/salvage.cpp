// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/salvage.h"

#include "core/client/snapshot/boltlayout.h"
#include "core/client/snapshot/boltsalvager.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "core/client/snapshot/treesurvey.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <memory>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

constexpr size_t maxGaps = 1'000;
constexpr qint64 salvagePieceSize = 256 * 1024;

/// The offset at which the trailing zeros of the file's first `end` bytes begin. `end` if there are none.
qint64 startOfLastZeros(const RawFile &file, qint64 end, const SnapshotProgress &progress)
{
    FileWindow window(file);
    while (end > 0 && !progress.stop.isStopped()) {
        const qint64 size = std::min(salvagePieceSize, end);
        const QByteArrayView piece = window.bytes(end - size, size).value_or(QByteArrayView());
        const auto last = std::find_if(piece.rbegin(), piece.rend(), [](char byte) { return byte != '\0'; });
        if (last != piece.rend())
            return end - (last - piece.rbegin());
        end -= size;
    }
    return end;
}

class Salvage final
{
public:
    Salvage(SnapshotContents &contents, SnapshotProgress &progress)
        : m_contents(contents)
        , m_file(contents.file)
        , m_progress(progress)
        , m_loss(contents.facts.loss.value_or(DatabaseLoss()))
        , m_isPackingDamaged(contents.facts.loss.has_value())
    {
    }

    std::optional<SnapshotFault> run()
    {
        if (auto fault = readLessDamagedTree())
            return fault;
        TreeSurvey::Findings &findings = m_survey->findings;
        const bool hasChecksum = m_loss.missingBytes == 0 && m_contents.hasChecksum();
        // In a snapshot, both meta pages point to the same tree, so losing one loses no commit.
        m_loss.usesOlderMeta = m_loss.usesOlderMeta && !hasChecksum;

        // Verify the checksum now if the file looks damaged, or if the user chose certain or uncertain keys.
        // Otherwise it is verified after opening. If pages are lost, it cannot match and is skipped.
        const bool isAsked = m_contents.facts.choice.keys != RecoveryChoice::Keys::Best;
        if (hasChecksum && !findings.hasLost && (looksDamaged() || isAsked)) {
            m_contents.isChecksumVerified = m_contents.matchesChecksum(m_progress);
            if (!m_contents.isChecksumVerified) {
                if (!findings.hasAlignedZeros)
                    markGarbled(QStringLiteral("checksum mismatch"));
            } else if (looksDamaged() && !findings.hasBadStructure &&
                       !readIntactDatabase(m_contents, m_progress)) {
                m_contents.facts.loss.reset();
                return std::nullopt;
            }
        }

        if (m_contents.facts.choice.readsLoosePages && !findings.holes.empty()) {
            m_progress.total = m_file.size();
            if (!m_survey->readLoosePages())
                return SnapshotFault{SnapshotFault::Kind::Cancelled};
        }
        m_survey->moveTo(m_contents);
        if (!m_contents.order.build(m_progress.stop))
            return SnapshotFault{SnapshotFault::Kind::Cancelled};
        if (!hasChecksum || looksDamaged())
            checkVersionChainOfEachKey();
        if (looksDamaged())
            m_contents.facts.loss = buildLossReport();
        if (m_progress.stop.isStopped())
            return SnapshotFault{SnapshotFault::Kind::Cancelled};
        return std::nullopt;
    }

private:
    [[nodiscard]] bool looksDamaged() const
    {
        const TreeSurvey::Findings &findings = m_survey->findings;
        const bool isFileDamaged = m_isPackingDamaged || m_loss.isGarbled || m_loss.missingBytes > 0;
        return isFileDamaged || findings.hasDamage() || findings.hasBadStructure || findings.hasAlignedZeros;
    }

    void markGarbled(const QString &detail)
    {
        m_loss.isGarbled = true;
        if (m_survey->findings.detail.isEmpty())
            m_survey->findings.detail = detail;
    }

    std::optional<SnapshotFault> readLessDamagedTree()
    {
        FileWindow window(m_file);
        std::array<bolt::Meta, 2> metas = bolt::metasOf(window);
        for (bolt::Meta &meta : metas)
            meta.isIntact = meta.isIntact && meta.pages <= bolt::mostPages && meta.rootPage < bolt::mostPages;
        auto &[newer, older] = metas;
        if (!newer.isIntact) {
            const std::optional<qint64> pageSize = BoltSalvager::guessPageSize(m_file);
            if (!pageSize && !newer.hasMagic)
                return SnapshotFault{SnapshotFault::Kind::NoDatabase};
            newer = {.pageSize = pageSize.value_or(bolt::usualPage)};
            newer.pages = quint64(m_file.size() / newer.pageSize);
            older = {};
        }
        const qint64 size = qint64(newer.pages) * newer.pageSize;
        m_loss.missingBytes = std::max<qint64>(0, size - m_file.size());
        m_progress.total = std::min(size, m_file.size());

        m_survey = std::make_unique<TreeSurvey>(m_file, newer, m_progress);
        if (auto fault = m_survey->readAllBuckets())
            return fault;
        if (!older.isIntact) {
            recordBadMetaPages(window, newer);
            return std::nullopt;
        }
        const TreeSurvey::Findings &first = m_survey->findings;
        if (older.rootPage == newer.rootPage || (first.holes.empty() && !first.isMetaDamaged()))
            return std::nullopt;

        // Try the older meta page: if the last commit only partly reached the disk, the previous tree may be
        // intact. If a later commit has reused that tree's pages, the survey reports them as misplaced.
        auto other = std::make_unique<TreeSurvey>(m_file, older, m_progress);
        if (other->readAllBuckets() || !(damageRankOf(other->findings) < damageRankOf(first)))
            return std::nullopt;
        TreeSurvey::Findings &second = other->findings;
        second.hasLost = true; // the older tree lacks at least the last commit
        second.hasChanged = second.hasChanged || first.hasChanged;
        second.badPages = std::max(second.badPages, first.badPages);
        second.detail = first.detail;
        m_loss.usesOlderMeta = true;
        m_survey = std::move(other);
        return std::nullopt;
    }

    /// A sort key for choosing between the trees of the two meta pages. Smaller means more certain data.
    static std::tuple<qint64, bool, bool> damageRankOf(const TreeSurvey::Findings &findings)
    {
        const bool hasNoCertain =
            findings.areNewestRevisionsLost() || findings.hasChanged || findings.hasMisplaced;
        return {hasNoCertain ? TreeSurvey::noEnd.first : findings.lastUncertainRevision(),
                findings.isMetaDamaged(), !findings.holes.empty()};
    }

    /// Records that one or both meta pages are invalid. `left` is the one in use. Even if it is intact, the
    /// last commit counts as possibly missing, because the invalid page may have been newer.
    void recordBadMetaPages(FileWindow &window, const bolt::Meta &left)
    {
        using enum BoltSalvager::Damage::Kind;
        m_loss.usesOlderMeta = left.isIntact;
        int lost = 0;
        for (const qint64 offset : {qint64(0), left.pageSize}) {
            const QByteArrayView meta = window.bytes(offset, 80).value_or(QByteArrayView());
            if (std::ranges::all_of(meta, [](char byte) { return byte == '\0'; })) {
                m_survey->findings.addDamage({Lost, "a meta page is lost", offset});
                ++lost;
            }
        }
        if (lost < (left.isIntact ? 1 : 2)) {
            ++m_survey->findings.badPages;
            markGarbled(QStringLiteral("a meta page has a wrong checksum"));
        }
    }

    /// Sets isGarbled if a key's version cannot follow its previous one. Gaps and compactions are exempt.
    void checkVersionChainOfEachKey()
    {
        constexpr size_t ahead = 16;
        TreeSurvey::Findings &findings = m_survey->findings;
        if (findings.areNewestRevisionsLost() || findings.isMetaDamaged())
            return;
        const VersionLog &log = m_contents.log;
        const qint64 lastLost = findings.holes.empty() ? -1 : findings.holes.back().lastRevision();
        const DatabaseLoss holes{.doubted = rangesOf(findings.holes, {})};
        const std::span<const KeyOrder::Life> lives = m_contents.order.within(KeyRange::all());
        StoredVersion former;
        for (size_t i = 0; i < lives.size() && !m_progress.stop.isStopped(); ++i) {
            if (i + 2 * ahead < lives.size()) { // prefetch, because key order is not memory order
                log.expectAddress(lives[i + 2 * ahead].number);
                log.expectKey(lives[i + ahead].number);
            }
            const StoredVersion version = log.at(lives[i].number);
            if (former.key != version.key)
                former = {};
            // After a real compaction, a key has at most one version up to that revision. If it has two,
            // ignore finishedCompactRev: another program may have written it without removing anything.
            if (former.modRevision > 0 && version.modRevision <= findings.finishedCompaction &&
                holes.isCertain(former.modRevision))
                findings.finishedCompaction = 0;
            // Check the succession only if no lost revision can lie between. But always check a deletion
            // whose key ends with a zero byte: the key ends the record, so zeroed bytes may have changed it.
            const bool mustFollow =
                former.modRevision > lastLost || (version.isDelete() && version.key.endsWith('\0'));
            if (version.modRevision > m_contents.facts.compacted.value && mustFollow &&
                !isValidSuccessor(version, former))
                markGarbled(
                    QStringLiteral("the version of a key at revision %1 does not follow the former one")
                        .arg(version.modRevision));
            former = version;
        }
    }

    /// Whether `version` can directly follow `former`. For a key's first version, pass a default `former`.
    static bool isValidSuccessor(const StoredVersion &version, const StoredVersion &former)
    {
        if (version.isDelete())
            return !former.isDelete();
        return version.version == former.version + 1 &&
               version.createRevision == (former.isDelete() ? version.modRevision : former.createRevision);
    }

    /// Merges the revisions of `holes` and `singles` into sorted ranges that do not overlap.
    [[nodiscard]] std::vector<DatabaseLoss::Gap> rangesOf(const std::vector<TreeSurvey::Hole> &holes,
                                                          const std::vector<qint64> &singles) const
    {
        std::vector<DatabaseLoss::Gap> all;
        all.reserve(holes.size() + singles.size());
        for (const TreeSurvey::Hole &hole : holes) {
            const qint64 first = hole.begin.first;
            const qint64 last = hole.end == TreeSurvey::noEnd
                                    ? std::max(first, m_contents.facts.position.value)
                                    : hole.lastRevision();
            all.push_back({std::min(first, last), last});
        }
        for (const qint64 revision : singles)
            all.push_back({revision, revision});
        std::ranges::sort(all, {}, &DatabaseLoss::Gap::first);
        std::vector<DatabaseLoss::Gap> apart;
        for (const DatabaseLoss::Gap &gap : all) {
            if (apart.empty() || gap.first > apart.back().last + 1)
                apart.push_back(gap);
            apart.back().last = std::max(apart.back().last, gap.last);
        }
        return apart;
    }

    /// Marks the value in which the file's trailing zeros begin as uncertain. An interrupted download into a
    /// preallocated file leaves zeros from any byte on, not only from a sector boundary.
    void markValueAtTrailingZeros()
    {
        const PageUse &pages = m_contents.pages;
        const qint64 zeros = startOfLastZeros(m_file, pages.allBytes, m_progress);
        std::vector<qint64> &zeroed = m_survey->findings.zeroed;
        if (pages.allBytes - zeros < pages.pageSize)
            return;
        for (VersionNumber number = 0; number < m_contents.log.size(); ++number) {
            const StoredVersion version = m_contents.log.at(number);
            if (version.valueOffset <= zeros && version.valueOffset + version.valueSize > zeros &&
                std::ranges::find(zeroed, version.modRevision) == zeroed.end())
                zeroed.push_back(version.modRevision);
        }
    }

    DatabaseLoss buildLossReport()
    {
        markValueAtTrailingZeros();
        const TreeSurvey::Findings &findings = m_survey->findings;
        DatabaseLoss loss = m_loss;
        loss.isGarbled = loss.isGarbled || findings.hasChanged || findings.hasMisplaced;
        loss.isEndLost = findings.areNewestRevisionsLost();
        loss.uncertainUpTo = loss.isGarbled || loss.isEndLost ? m_contents.facts.position.value
                                                              : findings.lastUncertainRevision();
        loss.gaps = rangesOf(findings.holes, {});
        loss.gaps.resize(std::min(loss.gaps.size(), maxGaps));
        loss.doubted = rangesOf(findings.holes, findings.zeroed);
        m_contents.lostRevisions = loss.doubted;
        if (loss.isEndLost)
            m_contents.lostRevisions.back().last = TreeSurvey::noEnd.first;
        std::erase_if(loss.doubted, [&loss](const DatabaseLoss::Gap &gap) {
            return loss.isEndLost || gap.last <= loss.uncertainUpTo;
        });
        loss.zeroedValues = qint64(findings.zeroed.size());
        loss.badPages = findings.badPages;
        loss.looseVersions = findings.looseVersions;
        loss.damagedBuckets = findings.damagedBuckets;
        if (loss.detail.isEmpty() && loss.missingBytes > 0)
            loss.detail =
                QStringLiteral("%1 of %2 bytes").arg(m_file.size()).arg(m_file.size() + loss.missingBytes);
        if (loss.detail.isEmpty())
            loss.detail = !findings.detail.isEmpty() ? findings.detail
                                                     : QStringLiteral("a value has a sector of zeros");
        return loss;
    }

    SnapshotContents &m_contents;
    const RawFile &m_file;
    SnapshotProgress &m_progress;
    DatabaseLoss m_loss;
    const bool m_isPackingDamaged;
    std::unique_ptr<TreeSurvey> m_survey;
};

} // namespace

std::optional<SnapshotFault> salvageDatabase(SnapshotContents &contents, SnapshotProgress &progress)
{
    return Salvage(contents, progress).run();
}

} // namespace etcdscope
