// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/pastchange.h"
#include "ui/edit/review/differencemodel.h"

#include <QSet>

namespace etcdscope {

class Preferences;
class RevisionClock;

/// Describes the keys that differ from an earlier state, which is the source of a restore. A key starts
/// checked unless restoring would delete it, or the user has unchecked it in an earlier list.
class RestoreModel final : public DifferenceModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RestoreModel)

public:
    /// `preferences` and `clock` are borrowed.
    RestoreModel(const Preferences &preferences, const RevisionClock &clock, QObject *parent);

    [[nodiscard]] Encoding encodingOf(const QByteArray &key) const;
    /// The keys are named without `folder`.
    void setChanges(const QList<PastChange> &changes, const QByteArray &folder);
    /// `matches` gets an item. Call it again when its answers have changed.
    void setFilter(std::function<bool(size_t)> matches, bool showsLeased);
    /// Counts the keys that pass setFilter().
    [[nodiscard]] qint64 countOf(PastChange::Kind kind) const;
    [[nodiscard]] const PastChange &changeAt(int row) const { return m_changes[qsizetype(itemOfRow(row))]; }
    [[nodiscard]] int rowOfKey(const QByteArray &key) const; ///< -1 if it has no row
    [[nodiscard]] QList<PastChange> shownChanges() const;    ///< in byte order
    [[nodiscard]] QList<PastChange> checkedChanges() const;
    /// "+ created", "~ changed", "− deleted", and what is not known.
    [[nodiscard]] static QString markOf(const PastChange &change);

    [[nodiscard]] QByteArray nameOf(size_t item) const override;
    [[nodiscard]] ListCell changeOf(size_t item) const override;
    [[nodiscard]] std::function<ReviewItem(size_t)> reviewItems() const override;

protected:
    [[nodiscard]] QString timeTextOf(size_t item) const override;
    [[nodiscard]] qint64 revisionOf(size_t item) const override;

private:
    [[nodiscard]] bool isFilteredOut(size_t item) const;
    [[nodiscard]] static QString leaseChangeText(const PastChange &change);

    const Preferences &m_preferences;
    const RevisionClock &m_clock;
    QList<PastChange> m_changes;
    QByteArray m_folder;
    std::function<bool(size_t)> m_matches;
    bool m_showsLeased = true;
    QSet<QByteArray> m_unchecked;
};

} // namespace etcdscope
