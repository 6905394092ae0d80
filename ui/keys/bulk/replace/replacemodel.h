// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/replace/keyreplacer.h"
#include "core/values/content/secrets/secretrules.h"

#include <QAbstractListModel>
#include <QHash>

#include <deque>
#include <vector>

namespace etcdscope {

/// The preview of Replace in Keys: a row for each key, followed by a row for each of its matches. It is a
/// flat list, because a QTreeView with 100,000 expanded rows stalls at every insertion.
class ReplaceModel final : public QAbstractListModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ReplaceModel)

public:
    struct Counts
    {
        qsizetype keys = 0;
        qsizetype matches = 0;
        qsizetype checkedKeys = 0;
        qsizetype checkedMatches = 0;
    };
    /// A match within its line, shortened for one row.
    struct Excerpt
    {
        QString before;
        QString matched;
        QString replacement;
        QString after;
    };

    using QAbstractListModel::QAbstractListModel;

    /// `keys` must be sorted. Inserts only its skipped keys if `takesSkipped`, and otherwise only the rest.
    void add(const QList<KeyMatches> &keys, bool takesSkipped);
    /// Removes all rows, but remembers the unchecked matches, which stay unchecked when they are added again.
    /// If such a key's text has changed by then, all its matches are unchecked.
    void clear();
    void forgetUncheckedMatches() { m_unchecked.clear(); }
    /// The excerpts are masked by these rules; null = not at all.
    void setSecrets(std::shared_ptr<const SecretRules> secrets);
    void setAllChecked(bool isChecked);
    /// Shows or hides the matches of a key. `row` must be the row of a key.
    void setExpanded(int row, bool isExpanded);
    [[nodiscard]] bool isExpanded(int row) const { return row + 1 < rowCount() && matchAt(row + 1) >= 0; }

    [[nodiscard]] const Counts &counts() const { return m_counts; }
    [[nodiscard]] const KeyMatches &keyAt(int row) const { return *m_rows[size_t(row)].key; }
    /// The index in KeyMatches::matches; -1 for the row of a key.
    [[nodiscard]] int matchAt(int row) const { return m_rows[size_t(row)].match; }
    [[nodiscard]] Excerpt excerptAt(int row) const;
    [[nodiscard]] static QString skipReason(const KeyMatches &key);

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;

private:
    struct Row
    {
        KeyMatches *key = nullptr;
        int match = -1;
    };
    struct Unchecked
    {
        QByteArray text;
        QList<KeyMatches::Match> matches;
    };

    [[nodiscard]] QByteArray maskedPart(const KeyMatches &key, qsizetype begin, qsizetype end) const;
    void restoreChecks(KeyMatches &key);
    void setRowChecked(const Row &row, bool isChecked);
    void adjustCheckedCounts(const KeyMatches &key, int sign);
    void insert(int position, const std::vector<Row> &rows);

    std::deque<KeyMatches> m_keys;
    std::vector<Row> m_rows;
    QHash<QByteArray, Unchecked> m_unchecked;
    std::shared_ptr<const SecretRules> m_secrets;
    mutable QHash<const KeyMatches *, std::vector<SecretSpan>> m_secretSpans; // cache for maskedPart()
    Counts m_counts;
};

} // namespace etcdscope
