// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querytext.h"
#include "ui/keys/query/queryline.h"

#include <QWidget>

class QProgressBar;
class QPushButton;

namespace etcdscope {

class ColumnCheck;
class ConditionSearch;
class KeyRanges;
class KeySpace;
class QuerySearch;

/// The row below the search field: a QueryLine that says what was searched, and a button that stops or
/// continues the search for a condition. The row is hidden while the line is empty.
class QueryStatus final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(QueryStatus)

public:
    QueryStatus(KeySpace &keys, ConditionSearch &search, QWidget *parent);

    /// Shows the status of a text search. `names` counts the matching names; `values` is the value search.
    void showTextSearchStatus(const Query &query, const QuerySearch &values, qint64 names);
    /// Shows the status of the typed condition. `names` counts the key names that contain it as plain text.
    /// `listsText` is true if those keys are listed instead of the condition's results.
    void showCondition(qint64 names, bool listsText);
    /// The cluster serves another API too, whose keys are not searched.
    void setHasOtherApi() { m_hasOthers = true; }
    /// Sets whether the user may read only some keys. The next showTextSearchStatus() or showCondition()
    /// warns of that.
    void setLimitedByRights(bool isLimited) { m_isLimitedByRights = isLimited; }
    [[nodiscard]] bool isLimitedByRights() const { return m_isLimitedByRights; }

signals:
    void queryProposed(const etcdscope::QueryText &text);
    /// Call showCondition() again: a warning about the columns has changed.
    void columnWarningChanged();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    [[nodiscard]] QString waitingText(bool listsText) const;
    [[nodiscard]] QString completeText(const QuerySearch &search) const;
    [[nodiscard]] QString searchedText() const;
    [[nodiscard]] QString rightsText(const KeyRanges &denied) const;
    void showFacts(const QueryLine::Facts &facts, bool hasProgress);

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
