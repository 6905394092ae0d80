// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDateTime>
#include <QString>

namespace etcdscope {

class KeySpace;
class RevisionClock;
struct StoreFeatures;

/// What the user has typed where a revision is asked for: a number as for readPosition(), or a time as for
/// readPastTime().
struct TypedRevision
{
    /// 0 = the text names none. For a time it is the lowest revision that the store may have been at. So a
    /// read shows nothing that came later, and a compaction or a watch loses nothing that came later.
    qint64 revision = 0;
    bool isTime = false;
    /// A sentence for a time: which revision that is and how uncertain, or why there is none.
    QString note = {};
    /// For a refused time: the last revision known before it, or else the first revision with a known time.
    /// 0 = there is none.
    qint64 nearest = 0;

    [[nodiscard]] bool isRefusedTime() const { return isTime && revision == 0; }
};

[[nodiscard]] TypedRevision readRevision(const QString &text, const RevisionClock &clock,
                                         const StoreFeatures &features, const QDateTime &now);
[[nodiscard]] TypedRevision readRevision(const QString &text, KeySpace &keys,
                                         const QDateTime &now = QDateTime::currentDateTime());

/// For the tooltip of a field that readRevision() reads.
[[nodiscard]] QString revisionFieldHint();

/// Reads a field that is read again and again. "10 min ago" counts from when the text was first read, so that
/// the revision does not move between a preview and its run.
class RevisionReader final
{
public:
    [[nodiscard]] TypedRevision read(const QString &text, KeySpace &keys) const;

private:
    mutable QString m_text;
    mutable QDateTime m_typedAt;
};

} // namespace etcdscope
