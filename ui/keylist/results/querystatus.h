// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/querytext.h"
#include "ui/query/queryline.h"

#include <QWidget>

class QProgressBar;
class QPushButton;

namespace etcdscope {

class ColumnCheck;
class ConditionSearch;
class KeyRanges;
class KeySpace;
class QuerySearch;

/// The row below the field: the QueryLine with what was searched, and a button that stops or continues the
/// search for a condition. It is hidden while it has nothing to say.
class QueryStatus final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(QueryStatus)

public:
    /// Both are borrowed.
    QueryStatus(KeySpace &keys, ConditionSearch &search, QWidget *parent);

    /// For plain text, which `names` contain. `values` is its search in the values, if there is one.
    void showText(const Query &query, const QuerySearch &values, qint64 names);
    /// For the typed condition. `names` contain its text. `listsText`: the matches of the text are listed,
    /// not the results of a condition.
    void showCondition(qint64 names, bool listsText);
    /// The cluster serves another API too, whose keys are not searched.
    void setHasOthers() { m_hasOthers = true; }
    /// Whether the user's rights leave keys out of every search. It is said from the next show…() on.
    void setLimitedByRights(bool isLimited) { m_isLimitedByRights = isLimited; }
    [[nodiscard]] bool isLimitedByRights() const { return m_isLimitedByRights; }

signals:
    void queryProposed(const etcdscope::QueryText &text);
    /// showCondition() would say something else, although the search has not changed.
    void outdated();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    [[nodiscard]] QString waitingText(bool listsText) const;
    [[nodiscard]] QString completeText(const QuerySearch &search) const;
    [[nodiscard]] QString searchedText() const;
    [[nodiscard]] QString rightsText(const KeyRanges &denied) const;
    void present(const QueryLine::Facts &facts, bool hasProgress);

    KeySpace &m_keys;
    ConditionSearch &m_search;
    ColumnCheck *m_columns;
    QueryLine *m_line;
    QProgressBar *m_progress;
    QPushButton *m_stop;
    bool m_hasOthers = false;
    bool m_isLimitedByRights = false;
};

} // namespace etcdscope
