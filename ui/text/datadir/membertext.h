// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/findings.h"
#include "core/datadir/memberfiles.h"

#include <QCoreApplication>
#include <QString>
#include <QStringList>

#include <vector>

namespace etcdscope {

/// One fault of a member's files in words. All texts are plain.
struct MemberFaultText
{
    [[nodiscard]] static MemberFaultText of(const MemberFault &fault, const MemberFiles &files);

    QString id = {}; ///< such as "wal-checksum"; scripts rely on it
    Severity severity = Severity::Note;
    QString word = {};      ///< for a tab or the status line: "Damaged log"
    QString headline = {};  ///< "etcd-3 does not start because its write-ahead log is damaged."
    QString etcdWords = {}; ///< "etcd stops with “crc mismatch”."; empty = it starts, or that is not known
    QString detail = {};    ///< where the fault is
    QStringList steps = {}; ///< what to do: the most urgent first, and the safe way before others
    QStringList numbered =
        {}; ///< those of `steps` that follow each other; the rest are remarks or other ways
};

/// What the window, the verbs and the report say about a data directory. All texts are plain.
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
        enum class Mark { Good, Warning, Critical, Plain };

        Mark mark = Mark::Plain;
        QString title = {};
        QString line = {};   ///< "31,201 keys at r 48,210"
        QString note = {};   ///< muted
        qint64 revision = 0; ///< that `line` ends with; 0 = none
    };

    /// The member's name, else its id, else the name of the folder.
    [[nodiscard]] static QString name(const MemberFiles &files);
    /// Name, member, cluster, version, term and last index. What the files do not say is "unknown".
    [[nodiscard]] static std::vector<Fact> identity(const MemberFiles &files);
    /// The same in one line, without what is unknown.
    [[nodiscard]] static QString identityLine(const MemberFiles &files);

    /// The worst fault. Without any: a note with an empty id and word, "Nothing is wrong with these files."
    [[nodiscard]] static MemberFaultText verdict(const MemberFiles &files);
    /// All faults, worst first.
    [[nodiscard]] static std::vector<MemberFaultText> faults(const MemberFiles &files);
    /// That a member runs on the files. Empty if none does.
    [[nodiscard]] static QString inUse(const MemberFiles &files);
    /// Says that the v2 keys are left out; empty if the files show none.
    [[nodiscard]] static QString v2Keys(const MemberFiles &files);

    [[nodiscard]] static Card databaseCard(const MemberFiles &files);
    [[nodiscard]] static Card logCard(const MemberFiles &files);
    /// The database with the agreed requests. If it has uncertain keys: what the tab has, each kind by
    /// itself.
    [[nodiscard]] static Card savedCard(const MemberFiles &files);
    /// The card in the English words that the report prints. Scripts match them.
    [[nodiscard]] static Card asReported(Card card);
};

} // namespace etcdscope
