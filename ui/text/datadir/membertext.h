// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/memberfiles.h"
#include "core/cluster/health/findings.h"
#include "ui/text/marks.h"

#include <QCoreApplication>
#include <QString>
#include <QStringList>

#include <vector>

namespace etcdscope {

/// Describes one problem in a member's data directory. All texts are plain text.
struct MemberFaultText
{
    [[nodiscard]] static MemberFaultText of(const MemberFault &fault, const MemberFiles &files);
    /// Good for the verdict that nothing is wrong.
    [[nodiscard]] Tone tone() const { return id.isEmpty() ? Tone::Good : severityTone(severity); }

    QString id = {}; ///< such as "wal-checksum"; scripts rely on it
    Severity severity = Severity::Note;
    QString word = {};      ///< for a tab or the status line: "Damaged WAL"
    QString headline = {};  ///< "etcd-3 does not start because its WAL is damaged."
    QString etcdWords = {}; ///< "etcd stops with “crc mismatch”."; empty = it starts, or that is not known
    QString detail = {};    ///< where the fault is
    QStringList steps = {}; ///< what to do: the most urgent first, and the safe way before others
    QStringList numbered =
        {}; ///< the `steps` that form a numbered sequence; the others are remarks or alternatives
};

/// What the window, the subcommands and the report say about a data directory. All texts are plain.
class MemberFilesText final
{
    Q_DECLARE_TR_FUNCTIONS(MemberFilesText)

public:
    struct Fact
    {
        QString label = {};
        QString value = {};
    };
    struct Card
    {
        Tone tone = Tone::Muted; ///< Good, Warning or Error; Muted = the card gives no verdict
        QString title = {};
        QString line = {};   ///< "31,201 keys at revision 48,210"
        QString note = {};   ///< a second line, shown in a muted colour
        qint64 revision = 0; ///< the revision that `line` names; 0 = none
    };

    /// The member's name, else its id, else the name of the folder.
    [[nodiscard]] static QString name(const MemberFiles &files);
    /// Name, member, cluster, version, term and last index. What the files do not say is "unknown".
    [[nodiscard]] static std::vector<Fact> identity(const MemberFiles &files);

    /// The worst fault. If there is none: "No problems found in these files.", with an empty `id` and `word`.
    [[nodiscard]] static MemberFaultText verdict(const MemberFiles &files);
    /// Sorted by severity, the worst first.
    [[nodiscard]] static std::vector<MemberFaultText> faults(const MemberFiles &files);
    /// Warns that a member is running on the files. Empty if none is.
    [[nodiscard]] static QString inUse(const MemberFiles &files);
    /// Says why the newest writes may be missing. Empty unless MemberFiles::mayLackWrites().
    [[nodiscard]] static QString missingWrites(const MemberFiles &files);
    /// Counts the requests that may have been committed, but are not applied. Empty if none changes a key.
    [[nodiscard]] static QString omittedRequests(const MemberFiles &files);
    /// Says that the v2 keys are left out; empty if the files show none.
    [[nodiscard]] static QString v2Keys(const MemberFiles &files);

    [[nodiscard]] static Card databaseCard(const MemberFiles &files);
    [[nodiscard]] static Card logCard(const MemberFiles &files);
    /// The card "Recoverable data": the database plus the committed WAL requests. If some keys are uncertain,
    /// it counts the tab's certain and uncertain keys separately.
    [[nodiscard]] static Card savedCard(const MemberFiles &files);
};

} // namespace etcdscope
