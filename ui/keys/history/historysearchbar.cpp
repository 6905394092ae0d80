// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/historysearchbar.h"

#include "core/history/revisions/changesearch.h"
#include "ui/keys/query/catalogsample.h"
#include "ui/keys/query/filterfacts.h"
#include "ui/keys/query/queryfield.h"
#include "ui/text/errortext.h"
#include "ui/widgets/layout/layouts.h"

#include <QBoxLayout>

namespace etcdscope {

HistorySearchBar::HistorySearchBar(KeySpace &keys, QWidget *parent)
    : QWidget(parent)
    , m_field(new QueryField(parent))
    , m_line(new QueryLine(this))
    , m_progress(new NoteLine(Glyph::Search, QStringLiteral("historySearch"), this))
{
    constexpr int typingPause = 150; // milliseconds
    m_field->setObjectName(QStringLiteral("sinceFilter"));
    m_field->setPlaceholderText(tr("Search names and values"));
    m_field->setAccessibleName(m_field->placeholderText());
    m_reading = m_field->makeInterpretationLine(this);
    m_field->setOptions({.inValues = true});
    m_line->setObjectName(QStringLiteral("historyQueryLine"));
    m_line->setContentsMargins(12, 4, 12, 4);
    QVBoxLayout *const lines = newColumn(this);
    lines->addWidget(m_reading);
    lines->addWidget(m_line);
    lines->addWidget(m_progress);
    m_progress->makeRowOfPage();

    m_typing.setSingleShot(true);
    m_typing.setInterval(typingPause);
    connect(&m_typing, &QTimer::timeout, this, &HistorySearchBar::emitQuery);
    connect(m_field, &QueryField::queryChanged, &m_typing, qOverload<>(&QTimer::start));
    connect(m_line, &QueryLine::queryProposed, this, [this](const QueryText &text) {
        m_field->setFocus(Qt::OtherFocusReason);
        setQuery(text);
    });
    connect(m_progress, &NoteLine::linkClicked, this, [this] {
        m_search->isSearching() ? m_search->stop() : m_search->resume();
        emit searchToggled();
    });
    auto *const sample = new CatalogSample(keys, this);
    connect(m_field, &QueryField::fieldCatalogRequested, sample, &CatalogSample::sampleValuesOnce);
    connect(sample, &CatalogSample::catalogChanged, this,
            [this, sample] { m_field->setCatalog(sample->catalog()); });
}

void HistorySearchBar::setQuery(const QueryText &text)
{
    QueryText withValues = text;
    withValues.inValues = true;
    m_field->setQuery(withValues);
    emitQuery();
}

void HistorySearchBar::emitQuery()
{
    m_typing.stop();
    emit queryChanged(m_field->interpretedQuery());
}

void HistorySearchBar::showSearch(ChangeSearch &search, const QString &scope, bool hasMatches,
                                  bool isListComplete)
{
    m_search = &search;
    m_line->setFacts(FilterFacts::of(search.outcome(), scope, search.isComplete()));
    if (search.isSearching() && search.searchedCount() > 0)
        m_progress->setText(tr("Searching…"), tr("Stop"));
    else if (search.error())
        m_progress->setText(tr("The search has failed. %1").arg(errorSentence(*search.error())), tr("Retry"));
    else
        m_progress->setText(search.isComplete() || search.isSearching() ? QString()
                                                                        : tr("The search was stopped."),
                            tr("Continue"));
    if (!m_typing.isActive()) // otherwise the matches are those of an earlier text
        m_reading->reportMatches(hasMatches, isListComplete && search.isComplete());
}

} // namespace etcdscope
