// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDateTime>
#include <QList>
#include <QString>
#include <QStringList>

namespace etcdscope {

struct KnownHealth;

/// What the list of connections shows beside a name. All texts are plain text.
struct RowStatus
{
    enum class Mark { None, Well, Neutral, Silent, Checking, Warning, Critical };

    Mark mark = Mark::None;
    QString health = {};   ///< "Healthy"
    QString facts = {};    ///< the second line: "3 members · 2.0 GiB of 4 GiB · etcd 3.6.6"
    QString seen = {};     ///< "2 min ago"
    QDateTime seenAt = {}; ///< for the tooltip
    QStringList work = {}; ///< "5 staged changes", "2 edited keys"; empty = no unsaved work

    /// After an hour, "Healthy" becomes a grey "Was healthy". A warning or an error keeps its mark.
    [[nodiscard]] static RowStatus of(const KnownHealth &health, const QDateTime &now);
    void setUnsavedWorkCounts(qsizetype staged, qsizetype edited);

    bool operator==(const RowStatus &) const = default;
};

/// A recently opened address, file or folder, listed below the saved connections.
struct RecentItem
{
    enum class Kind { Address, File, Folder };

    Kind kind = Kind::Address;
    QString id; ///< the key of its RowStatus; for a file or a folder, the path
    QString title;
    QString second = {}; ///< a smaller line below the title

    bool operator==(const RecentItem &) const = default;
};

/// Returns a text such as "2 need attention, 1 unreachable". Empty if no connection has a problem.
[[nodiscard]] QString healthSummary(const QList<RowStatus> &statuses);

} // namespace etcdscope
