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
    QStringList work = {}; ///< "5 staged changes", "2 edited keys"; empty = no work waits

    /// After an hour, a good state turns grey and speaks in the past. A bad one keeps its mark.
    [[nodiscard]] static RowStatus of(const KnownHealth &health, const QDateTime &now);
    void setWork(qsizetype staged, qsizetype edited);

    bool operator==(const RowStatus &) const = default;
};

/// A row below the saved connections.
struct RecentItem
{
    enum class Kind { Address, File, Folder };

    Kind kind = Kind::Address;
    QString id; ///< names its RowStatus; for a file or a folder, the path
    QString title;
    QString second = {}; ///< a smaller line below the title

    bool operator==(const RecentItem &) const = default;
};

/// "2 need attention, 1 does not answer". Empty if there is nothing of the kind.
[[nodiscard]] QString healthSummary(const QList<RowStatus> &statuses);

} // namespace etcdscope
