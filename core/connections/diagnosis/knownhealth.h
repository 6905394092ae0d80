// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDateTime>
#include <QJsonObject>
#include <QString>

namespace etcdscope {

struct ClusterState;
struct Error;

/// What was last seen of a cluster's health, and when. A plain value without keys or secrets.
struct KnownHealth
{
    enum class Verdict {
        Unknown,  ///< never seen
        Well,     ///< every member has passed every check
        Partial,  ///< there is no finding, but a part of the cluster could not be examined
        Warning,  ///< the worst finding is a warning
        Critical, ///< the worst finding is critical
        NoAnswer,
        Refused, ///< something answered, but TLS or the login failed, or it is no etcd
    };

    Verdict verdict = Verdict::Unknown;
    QDateTime seen;
    QDateTime answered;      ///< when the cluster last answered; invalid = never
    QString words;           ///< the worst finding, or why there was no answer; the caller of of() sets it
    int members = 0;         ///< 0 = the members could not be listed
    int answering = 0;       ///< the number of members that reported their status
    qint64 databaseSize = 0; ///< bytes, of the largest database; 0 = unknown
    qint64 quota = 0;        ///< the quota of the member with the largest database, in bytes; 0 = unknown
    QString version;         ///< the newest version of any member

    /// Takes the verdict from Health. It is Unknown while answers are still awaited and there is no finding.
    [[nodiscard]] static KnownHealth of(const ClusterState &state, const QDateTime &now);
    [[nodiscard]] static KnownHealth of(const Error &error, const QDateTime &now);

    [[nodiscard]] QJsonObject toJson() const;
    /// Invalid JSON gives Verdict::Unknown.
    [[nodiscard]] static KnownHealth fromJson(const QJsonObject &json);

    bool operator==(const KnownHealth &) const = default;
};

} // namespace etcdscope
