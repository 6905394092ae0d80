// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tables/tablequeryline.h"

#include "core/apps/tables/foldertable.h"
#include "core/apps/tables/keytype.h"
#include "core/apps/tables/tablecontents.h"
#include "core/apps/tables/tablefilter.h"
#include "core/keys/query/language/querytext.h"
#include "core/keys/query/language/querytree.h"
#include "core/keys/query/query.h"
#include "ui/keys/query/filterfacts.h"
#include "ui/keys/query/queryfield.h"
#include "ui/keys/query/queryline.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/query/querysentences.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/readingline.h"

#include <QLineEdit>
#include <QPushButton>
#include <QString>
#include <QStringList>

namespace etcdscope {

TableQueryLine::TableQueryLine(FolderTable &table, QueryField &field, QWidget *parent)
    : QWidget(parent)
    , m_table(table)
    , m_line(new QueryLine(this))
    , m_stop(newLinkButton(QStringLiteral("tableFilterStop"), {}, this))
    , m_readAll(newLinkButton(QStringLiteral("tableReadAll"), tr("Load All"), this))
    , m_allKeys(newLinkButton(QStringLiteral("tableSearchAllKeys"), tr("Search All Keys"), this))
{
    m_line->setObjectName(QStringLiteral("tableQueryLine"));
    m_line->setContentsMargins(12, 4, 12, 4);
    auto *const lineRow = new QHBoxLayout;
    lineRow->setContentsMargins(0, 0, 12, 0);
    lineRow->addWidget(m_line, 1);
    lineRow->addWidget(m_stop);
    auto *const links = new QHBoxLayout;
    links->setContentsMargins(12, 0, 12, 0);
    links->setSpacing(12);
    for (QPushButton *const link : {m_readAll, m_allKeys})
        links->addWidget(link);
    links->addStretch(1);
    QVBoxLayout *const column = newColumn(this);
    ReadingLine *const reading = field.makeInterpretationLine(this);
    column->addWidget(reading);
    column->addLayout(lineRow);
    column->addLayout(links);

    connect(m_line, &QueryLine::queryProposed, &field, [&field](const QueryText &text) {
        field.setFocus(Qt::OtherFocusReason);
        field.setQuery(text);
    });
    connect(m_stop, &QPushButton::clicked, &table, [&table] {
        if (!table.stopFilter())
            table.resumeFilter();
    });
    connect(&field, &QLineEdit::returnPressed, &table, &FolderTable::resumeFilter);
    connect(m_readAll, &QPushButton::clicked, &field, [&table, &field] {
        field.setFocus(Qt::OtherFocusReason);
        table.readAll();
    });
    connect(m_allKeys, &QPushButton::clicked, this, &TableQueryLine::allKeysRequested);
    connect(&table, &FolderTable::changed, this, &TableQueryLine::refresh);
    connect(&table, &FolderTable::changed, reading, [&table, reading] {
        const TableContents &contents = *table.contents();
        // Test the table's query, not the field's: only the table recognizes a condition with a column name.
        if (table.filtering() == FolderTable::Filtering::Done &&
            contents.outcome.query.kind() == Query::Kind::Plain)
            reading->reportMatches(!contents.shown.empty(), !table.isReading());
    });
    refresh();
}

void TableQueryLine::refresh()
{
    const bool isStopped = m_table.filtering() == FolderTable::Filtering::Stopped;
    const bool isOpen = isStopped || m_table.filtering() == FolderTable::Filtering::Slow;
    m_stop->setText(isStopped ? tr("Search Again") : tr("Stop"));
    m_stop->setVisible(isOpen);
    if (!isOpen)
        return showOutcome();
    m_line->setFacts({.query = queryOfTable(m_table.query().filter, m_table.contents()->layout),
                      .isComplete = false,
                      .scope = isStopped ? tr("Stopped before all rows were searched.") : tr("Searching…")});
    m_readAll->hide();
    m_allKeys->hide();
}

void TableQueryLine::showOutcome()
{
    const TableContents &contents = *m_table.contents();
    const auto read = qint64(contents.rows.size());
    const Query query = contents.outcome.shownQuery();
    const bool isSearched = query.kind() == Query::Kind::Plain || query.kind() == Query::Kind::Condition;
    const bool isPart = isSearched && !m_table.isComplete();
    QStringList scope;
    if (isPart && m_table.total() > read && !m_table.scope().isSlot)
        scope += tr("Searched only %1 of %2 rows.").arg(formatNumber(read), formatNumber(m_table.total()));
    else if (isPart)
        scope += tr("Searched only the first %Ln row(s).", nullptr, int(read));
    const bool mayMisunderstandKey = query.uses(QuerySubject::Kind::Key) &&
                                     !m_table.scope().prefix.isEmpty() &&
                                     (contents.shown.empty() || contents.layout.keyType != KeyType());
    if (mayMisunderstandKey && !queryHintsText(query, contents.outcome.byQuery).contains(u"@key"))
        scope += tr("@key is the whole name as it is stored, and begins with “%1”.")
                     .arg(shortName(m_table.scope().prefix));
    QueryLine::Facts facts = FilterFacts::of(contents.outcome, scope.join(u' '), m_table.isComplete());
    if (facts.tally)
        facts.tally->searched -= contents.unsearchedFolders;
    m_line->setFacts(facts);
    m_readAll->setVisible(isPart && !m_table.isReading() && m_table.canReadMore());
    m_allKeys->setVisible(isPart && !m_table.isReading() && !query.mistake());
}

} // namespace etcdscope
