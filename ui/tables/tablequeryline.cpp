// SPDX-License-Identifier: Apache-2.0
#include "ui/tables/tablequeryline.h"

#include "core/query/query.h"
#include "core/query/querytext.h"
#include "core/tables/foldertable.h"
#include "core/tables/tablecontents.h"
#include "ui/query/filterfacts.h"
#include "ui/query/queryfield.h"
#include "ui/query/queryline.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/format.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QString>
#include <QVBoxLayout>

namespace etcdscope {

TableQueryLine::TableQueryLine(FolderTable &table, QueryField &field, QWidget *parent)
    : QWidget(parent)
    , m_table(table)
    , m_line(new QueryLine(this))
    , m_readAll(new QPushButton(tr("Read All"), this))
    , m_allKeys(new QPushButton(tr("Search All Keys"), this))
{
    m_line->setObjectName(QStringLiteral("tableQueryLine"));
    m_line->setContentsMargins(12, 4, 12, 4);
    m_readAll->setObjectName(QStringLiteral("tableReadAll"));
    m_allKeys->setObjectName(QStringLiteral("tableSearchAllKeys"));
    auto *const links = new QHBoxLayout;
    links->setContentsMargins(12, 0, 12, 0);
    links->setSpacing(12);
    for (QPushButton *const link : {m_readAll, m_allKeys}) {
        setButtonRole(*link, ButtonRole::Link);
        links->addWidget(link);
    }
    links->addStretch(1);
    auto *const column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_line);
    column->addLayout(links);

    connect(m_line, &QueryLine::queryProposed, &field, [&field](const QueryText &text) {
        field.setFocus(Qt::OtherFocusReason);
        field.setQuery(text);
    });
    connect(m_readAll, &QPushButton::clicked, &field, [&table, &field] {
        field.setFocus(Qt::OtherFocusReason);
        table.readAll();
    });
    connect(m_allKeys, &QPushButton::clicked, this, &TableQueryLine::allKeysRequested);
    connect(&table, &FolderTable::changed, this, &TableQueryLine::refresh);
    refresh();
}

void TableQueryLine::refresh()
{
    const TableContents &contents = *m_table.contents();
    const auto read = qint64(contents.rows.size());
    const Query query = contents.outcome.shownQuery();
    const bool isSearched = query.kind() == Query::Kind::Plain || query.kind() == Query::Kind::Condition;
    const bool isPart = isSearched && !m_table.isComplete();
    QString scope;
    if (isPart && m_table.total() > read && !m_table.scope().isSlot)
        scope = tr("Searched only %1 of %2 rows.").arg(formatNumber(read), formatNumber(m_table.total()));
    else if (isPart)
        scope = tr("Searched only the first %Ln row(s).", nullptr, int(read));
    m_line->setFacts(FilterFacts::of(contents.outcome, scope, m_table.isComplete()));
    m_readAll->setVisible(isPart && !m_table.isReading() && m_table.canReadMore());
    m_allKeys->setVisible(isPart && !m_table.isReading() && !query.mistake());
}

} // namespace etcdscope
