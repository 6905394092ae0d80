// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/querytext.h"
#include "ui/query/queryline.h"

#include <QWidget>

class QProgressBar;
class QPushButton;

namespace etcdscope {

class ConditionSearch;
class KeySpace;

/// The row below the field: the QueryLine with what was searched, and a button that stops or continues the
/// search for a condition. It is hidden while it has nothing to say.
class QueryStatus final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(QueryStatus)

public:
    /// Both are borrowed.
    QueryStatus(KeySpace &keys, ConditionSearch &search, QWidget *parent);

    /// For plain text. `skipped` says which values could not be searched.
    void showText(const Query &query, const QString &skipped);
    /// For the typed condition. `names` contain its text. `listsText`: the matches of the text are listed,
    /// not the results of a condition.
    void showCondition(qint64 names, bool listsText);
    /// The cluster serves another API too, whose keys are not searched.
    void setHasOthers() { m_hasOthers = true; }

signals:
    void queryProposed(const etcdscope::QueryText &text);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    [[nodiscard]] QString waitingText(bool listsText) const;
    [[nodiscard]] QString searchedText() const;
    void present(const QueryLine::Facts &facts, bool hasProgress);

    KeySpace &m_keys;
    ConditionSearch &m_search;
    QueryLine *m_line;
    QProgressBar *m_progress;
    QPushButton *m_stop;
    bool m_hasOthers = false;
};

} // namespace etcdscope
