// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querytree.h"

#include <QList>
#include <QWidget>

#include <functional>

class QMenu;

namespace etcdscope {

class ConditionSearch;
class MenuButton;
class ResultModel;
struct StoreFeatures;

/// The buttons "Group by", "Columns" and "⋯" beside the search field. The menu "⋯" has the sort order. In a
/// narrow window, the other two buttons move into that menu.
class LayoutButtons final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LayoutButtons)

public:
    LayoutButtons(ConditionSearch &search, ResultModel &results, const StoreFeatures &features,
                  QWidget *parent);

    void setNarrow(bool isNarrow);

private:
    void fillGroupMenu(QMenu &menu);
    void fillColumnMenu(QMenu &menu);
    void fillMoreMenu(QMenu &menu);
    void addSubjects(QMenu &menu, const QList<QuerySubject> &checked,
                     const std::function<void(const QuerySubject &, bool isOn)> &chosen);
    void showGrouping();

    ConditionSearch &m_search;
    ResultModel &m_results;
    const QList<QuerySubject> m_facts;
    MenuButton *m_group;
    MenuButton *m_columns;
};

} // namespace etcdscope
