// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/results/querypage.h"

#include "core/edit/writes/keyspace.h"
#include "ui/keys/browser/results/conditionmodel.h"
#include "ui/keys/browser/results/resultdelegate.h"
#include "ui/keys/browser/results/resultpreview.h"
#include "ui/keys/browser/results/resulttable.h"
#include "ui/keys/browser/search/conditionsearch.h"
#include "ui/widgets/layout/pagestack.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/workspace/pageframe.h"

#include <QSplitter>

namespace etcdscope {

QueryPage::QueryPage(KeySpace &keys, ConditionSearch &search, QWidget *parent)
    : QWidget(parent)
    , m_search(search)
    , m_stack(new PageStack(this))
    , m_empty(new EmptyView(this))
    , m_model(new ConditionModel(keys, search, this))
    , m_table(new ResultTable(*m_model, ResultDelegate::groupIndent, this))
    , m_preview(new ResultPreview(keys, this))
{
    setObjectName(QStringLiteral("queryPage"));
    m_table->setObjectName(QStringLiteral("queryResults"));
    m_empty->setObjectName(QStringLiteral("queryEmpty"));
    auto *const parts = new QSplitter(Qt::Vertical, this);
    parts->addWidget(m_table);
    parts->addWidget(m_preview);
    parts->setCollapsible(0, false);
    parts->setSizes({7'500, 2'500});
    m_stack->addWidget(m_empty);
    m_stack->addWidget(parts);
    framePage(*this, {.content = m_stack});
    connect(m_empty, &EmptyView::activated, &search, &ConditionSearch::run);
    connect(m_preview, &ResultPreview::openRequested, m_table, &ResultTable::chooseCurrent);
    connect(m_table, &ResultTable::selectionOrRowsChanged, this, &QueryPage::updatePreview);
}

bool QueryPage::hasResults() const
{
    return m_search.isSearchForTypedQuery() && m_table->model()->rowCount() > 0;
}

void QueryPage::showSearchState()
{
    const bool isCurrent = m_search.isSearchForTypedQuery();
    const QuerySearch::State state = m_search.search().state();
    const bool canRun = !isCurrent && m_search.typedQuery().kind() == Query::Kind::Condition;
    const QString title = !isCurrent                              ? tr("Not searched yet")
                          : state == QuerySearch::State::Complete ? tr("No matching keys")
                          : state == QuerySearch::State::Stopped  ? tr("The search was stopped")
                                                                  : tr("Searching…");
    m_empty->setContent(title, {}, canRun ? tr("Search") : QString());
    const bool hasRows = m_search.search().rowCount() > 0;
    if (!hasRows && m_stack->widget(1)->isAncestorOf(window()->focusWidget()))
        emit m_table->upPressedOnFirstRow();
    m_stack->setCurrentIndex(hasRows ? 1 : 0);
    m_stack->widget(1)->setEnabled(isCurrent);
}

void QueryPage::updatePreview()
{
    if (!isVisible())
        return;
    const QByteArray key = m_table->currentKey();
    m_preview->showCurrentValue(key, m_model->revisionAt(m_table->currentIndex().row()),
                                m_search.search().query());
}

void QueryPage::showEvent(QShowEvent *)
{
    updatePreview();
}

} // namespace etcdscope
