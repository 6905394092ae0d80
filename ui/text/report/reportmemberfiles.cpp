// SPDX-License-Identifier: Apache-2.0
#include "ui/text/datadir/losstext.h"
#include "ui/text/datadir/membertext.h"
#include "ui/text/report/reportdocument.h"
#include "ui/text/report/reportfacts.h"
#include "ui/text/report/reportfindings.h"
#include "ui/text/report/reportsections.h"

#include <QCoreApplication>
#include <QStringList>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

struct ReportFilesText
{
    Q_DECLARE_TR_FUNCTIONS(ReportFilesText)
};

QString joinedSentences(QStringList sentences, const QString &between = u" "_s)
{
    sentences.removeAll(QString());
    return withoutLogins(sentences.join(between));
}

} // namespace

std::vector<ReportFinding> storedFileFindings(const ReportFacts &facts)
{
    using enum Severity;
    if (!facts.snapshot)
        return {};
    const auto &[file, checksum, member, isChecksumCut, extraBytes, keys] = *facts.snapshot;
    std::vector<ReportFinding> findings;
    if (member) {
        for (const MemberFaultText &one : MemberFilesText::faults(*member))
            findings.push_back(
                {one.id, one.severity,
                 joinedSentences(QStringList{one.headline, one.etcdWords, one.detail} + one.steps)});
        if (member->mayLackWrites() && MemberFilesText::verdict(*member).severity == Note)
            findings.push_back({u"wal-not-applied"_s, Warning, MemberFilesText::missingWrites(*member)});
        if (member->isInUse)
            findings.push_back({u"in-use"_s, Note, MemberFilesText::inUse(*member)});
    }
    if (checksum == SnapshotInfo::Checksum::Differs)
        findings.push_back(
            {u"snapshot-checksum"_s, Critical,
             ReportFilesText::tr("The SHA-256 does not match. The file is damaged.") + u' ' +
                 ReportFilesText::tr(
                     "A tool may have opened it for writing, as etcdutl hashkv and etcd-dump-db do.")});
    if (isChecksumCut)
        findings.push_back({u"snapshot-checksum"_s, Critical, LossText::cutChecksum()});
    if (extraBytes > 0)
        findings.push_back({u"snapshot-extra-bytes"_s, Warning, LossText::extraBytes(extraBytes)});
    if (!member && !file.loss && !isChecksumCut && checksum == SnapshotInfo::Checksum::Absent)
        findings.push_back({u"snapshot-no-checksum"_s, Note,
                            ReportFilesText::tr("The file has no checksum, so its values cannot be verified. "
                                                "Restoring it needs --skip-hash-check.")});
    if (!member && !file.packing.isEmpty())
        findings.push_back({u"snapshot-compressed"_s, Note,
                            ReportFilesText::tr("Extract the snapshot from this file before restoring it.")});
    if (file.loss) {
        QStringList sentences{LossText::headline(*file.loss, member.get()), LossText::shownKeys(*file.loss),
                              LossText::keyCertaintyExplanation(*file.loss)};
        if (!member) // for a data directory, one of the findings above already has these details
            sentences << LossText::details(*file.loss)
                      << ReportFilesText::tr("Details: %1.").arg(file.loss->detail);
        findings.push_back({u"db-loss"_s, member ? Warning : Critical, joinedSentences(sentences)});
    }
    if (file.appliedRequests > 0)
        findings.push_back({u"requests-applied"_s, Note, LossText::appliedWalRequestsNote(file)});
    return findings;
}

void addMemberFilesSection(ReportDocument &document, const ReportFacts &facts)
{
    if (!facts.snapshot || !facts.snapshot->member)
        return;
    const MemberFiles &files = *facts.snapshot->member;
    ReportDocument::Table table;
    table.rows.resize(1);
    for (const MemberFilesText::Fact &fact : MemberFilesText::identity(files)) {
        table.columns.push_back({fact.label});
        table.rows.last() += withoutLogins(fact.value);
    }
    document.addHeading(2, ReportFilesText::tr("Data directory"));
    document.addTable(table);

    ReportDocument::Table parts{
        {{ReportFilesText::tr("Files")}, {.title = ReportFilesText::tr("Details"), .isProse = true}}};
    for (const MemberFilesText::Card &card :
         {MemberFilesText::databaseCard(files), MemberFilesText::logCard(files),
          MemberFilesText::savedCard(files)})
        parts.rows += {card.title, joinedSentences({card.line, card.note}, u" · "_s)};
    document.addTable(parts);
}

} // namespace etcdscope
