// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/results/querystatus.h"

#include "core/edit/writes/keyspace.h"
#include "ui/keys/browser/results/columncheck.h"
#include "ui/keys/browser/search/conditionsearch.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/query/querysentences.h"
#include "ui/text/query/rightstext.h"
#include "ui/text/query/searchtext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/style/flatstyle.h"

#include <QHBoxLayout>
#include <QPainter>
#include <QProgressBar>
#include <QPushButton>
#include <QStringList>

namespace etcdscope {

QueryStatus::QueryStatus(KeySpace &keys, ConditionSearch &search, QWidget *parent)
    : QWidget(parent)
    , m_keys(keys)
    , m_search(search)
    , m_columns(new ColumnCheck(keys, search, this))
    , m_line(new QueryLine(this))
    , m_progress(new QProgressBar(this))
    , m_stop(newLinkButton(QStringLiteral("queryStop"), {}, this))
{
    setObjectName(QStringLiteral("queryStatus"));
    m_progress->setObjectName(QStringLiteral("queryProgress"));
    m_progress->setAccessibleName(tr("Keys searched"));
    m_progress->setTextVisible(false);
    m_progress->setRange(0, 1'000);
    m_progress->setFixedSize(80, 4);
    auto *const row = new QHBoxLayout(this);
    row->setContentsMargins(12, 5, 8, 6);
    row->addWidget(m_line, 1);
    row->addWidget(m_progress);
    row->addWidget(m_stop);
    connect(m_line, &QueryLine::queryProposed, this, &QueryStatus::queryProposed);
    connect(m_columns, &ColumnCheck::changed, this, &QueryStatus::columnWarningChanged);
    connect(m_stop, &QPushButton::clicked, this, [this] {
        if (m_search.search().state() == QuerySearch::State::Reading)
            m_search.stop();
        else
            m_search.run();
    });
    hide();
}

void QueryStatus::showTextSearchStatus(const Query &query, const QuerySearch &values, qint64 names)
{
    if (query.kind() != Query::Kind::Plain)
        return showFacts({}, false);
    QueryLine::Facts facts{.query = query,
                           .scope = querySkippedSentence(values.tally()),
                           .warning = rightsText({}),
                           .skipsEncrypted = values.tally().encrypted > 0};
    if (names == 0 && values.state() == QuerySearch::State::Complete &&
        !queryHints(query, values.tally()).isEmpty()) {
        facts.tally = values.tally(); // QueryLine derives its hints and the skipped keys from this
        facts.scope = completeText(values);
    }
    showFacts(facts, false);
}

void QueryStatus::showCondition(qint64 names, bool listsText)
{
    const QuerySearch &search = m_search.search();
    QueryLine::Facts facts{.query = m_search.typedQuery()};
    if (facts.query.couldBeText() && names > 0 && !listsText)
        facts.asText = tr("%Ln name(s) contain this text", nullptr, int(names));
    else if (facts.query.couldBeText() && !listsText &&
             (!m_search.isSearchForTypedQuery() || search.rowCount() == 0))
        facts.asText = tr("Search as text");
    if (!m_search.isSearchForTypedQuery()) {
        facts.scope = waitingText(listsText);
        return showFacts(facts, false);
    }
    facts.tally = search.tally();
    facts.isComplete = search.state() == QuerySearch::State::Complete;
    facts.count =
        facts.isComplete ? keysText(search.rowCount()) : tr("%1 so far").arg(formatNumber(search.rowCount()));
    facts.scope = searchedText();
    QStringList warnings{rightsText(search.deniedRanges()), m_columns->missingFieldsWarning()};
    if (m_keys.leases() && !m_keys.store().features().changes) // a snapshot with leases: warn about @ttl
        warnings += snapshotTimeText(search.query());
    warnings.removeAll(QString());
    facts.warning = warnings.join(u' ');
    showFacts(facts, !facts.isComplete);
}

QString QueryStatus::waitingText(bool listsText) const
{
    const Query &typed = m_search.typedQuery();
    QStringList sentences;
    if (typed.kind() == Query::Kind::Condition)
        sentences += listsText             ? tr("Press Enter to search the field.")
                     : typed.needsValues() ? tr("Press Enter to read the values.")
                                           : tr("Press Enter to read the keys.");
    if (listsText)
        sentences += tr("The keys below contain this text.");
    else if (m_search.search().rowCount() > 0)
        sentences += tr("Gray rows are from the previous search.");
    return sentences.join(u' ');
}

/// Returns "Searched 12 keys at revision 5", and names the revision up to which later changes were matched.
QString QueryStatus::completeText(const QuerySearch &search) const
{
    const StoreFeatures features = m_keys.store().features();
    const QString keys = keysText(search.tally().searched);
    const QString at = positionText(features, search.searchedAt().value);
    return search.position() > search.searchedAt()
               ? tr("Searched %1 at %2, and the changes up to %3.")
                     .arg(keys, at, positionText(features, search.position().value))
               : tr("Searched %1 at %2.").arg(keys, at);
}

QString QueryStatus::searchedText() const
{
    const QuerySearch &search = m_search.search();
    const StoreFeatures features = m_keys.store().features();
    const qint64 searched = search.tally().searched;
    QStringList sentences;
    if (search.state() == QuerySearch::State::Complete)
        sentences += completeText(search);
    else if (search.expectedKeyCount() >= searched && search.expectedKeyCount() > 0)
        sentences +=
            tr("%1 of %2 loaded.").arg(formatNumber(searched), formatNumber(search.expectedKeyCount()));
    else
        sentences += tr("%1 loaded.").arg(formatNumber(searched));
    if (search.state() == QuerySearch::State::Stopped)
        sentences += search.error() ? errorSentence(*search.error()) : tr("Stopped.");
    if (search.state() == QuerySearch::State::Complete && features.changes && !search.isLive())
        sentences += tr("Later changes are not shown yet.");
    if (const QString scope = scopeNames(m_keys.feed().ranges().minus(search.deniedRanges()));
        !scope.isEmpty())
        sentences += tr("Only %1 was searched.").arg(scope);
    if (features.hiddenKeys)
        sentences += hiddenKeysText();
    if (m_hasOthers)
        sentences += tr("Only the %1 were searched.", "v3 keys").arg(spaceName(m_keys.store()));
    return sentences.join(u' ');
}

QString QueryStatus::rightsText(const KeyRanges &denied) const
{
    QStringList sentences;
    if (m_isLimitedByRights)
        sentences += tr("This user may only read some of the keys. The others were not searched.");
    if (!denied.isEmpty())
        sentences += scopeNames(denied).isEmpty() ? tr("This user may not read the keys.")
                                                  : tr("This user may not read %1.").arg(scopeNames(denied));
    return sentences.join(u' ');
}

void QueryStatus::showFacts(const QueryLine::Facts &facts, bool hasProgress)
{
    const QuerySearch &search = m_search.search();
    const bool isReading = search.state() == QuerySearch::State::Reading;
    m_line->setFacts(facts);
    m_progress->setVisible(hasProgress && isReading && search.expectedKeyCount() > 0);
    if (search.expectedKeyCount() > 0)
        m_progress->setValue(int(1'000 * search.tally().searched / search.expectedKeyCount()));
    m_stop->setText(isReading ? tr("Stop") : tr("Continue"));
    m_stop->setVisible(hasProgress);
    setVisible(!m_line->isHidden());
}

void QueryStatus::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.fillRect(rect(), palette().color(QPalette::Base));
    painter.fillRect(QRect(0, height() - 1, width(), 1), palette().color(QPalette::Midlight));
}

} // namespace etcdscope
