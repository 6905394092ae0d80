// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDateTime>
#include <QString>

namespace etcdscope {

class KeySpace;
class RevisionClock;
struct StoreFeatures;

/// The parsed text of a revision field: a number (see readPosition()) or a time (see readPastTime()).
struct TypedRevision
{
    /// 0 if the text gives no revision. For a time, this is the lowest revision that the store may have had
    /// then. So a read shows no later change, and a compaction or a watch loses no later change.
    qint64 revision = 0;
    bool isTime = false;
    /// For a time: a sentence that names its revision and the uncertainty, or says why there is none.
    QString note = {};
    /// If a time gave no revision: the last revision known before that time, or else the first revision with
    /// a known time. 0 = there is none.
    qint64 nearest = 0;

    [[nodiscard]] bool isRefusedTime() const { return isTime && revision == 0; }
};

[[nodiscard]] TypedRevision readRevision(const QString &text, const RevisionClock &clock,
                                         const StoreFeatures &features, const QDateTime &now);
[[nodiscard]] TypedRevision readRevision(const QString &text, KeySpace &keys,
                                         const QDateTime &now = QDateTime::currentDateTime());

[[nodiscard]] QString revisionFieldHint();

/// Parses the same field repeatedly. "10 min ago" counts from when that text was first parsed, so that the
/// revision does not move between a preview and its run.
class RevisionReader final
{
public:
    [[nodiscard]] TypedRevision read(const QString &text, KeySpace &keys) const;

private:
    mutable QString m_text;
    mutable QDateTime m_typedAt;
};

} // namespace etcdscope
