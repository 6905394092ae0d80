// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/queryrows.h"

#include "core/keys/query/query.h"
#include "core/keys/search/keymatcher.h"
#include "ui/keys/query/queryfield.h"
#include "ui/keys/query/queryline.h"
#include "ui/text/keytext.h"
#include "ui/text/query/querysentences.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/noteline.h"
#include "ui/workspace/readingline.h"

#include <QApplication>
#include <QEvent>
#include <QKeyEvent>
#include <QStringList>

#include <utility>

namespace etcdscope {

namespace {

/// Whether the query has a search option that can only be turned on in the Keys page, such as Match Case.
bool hasPatternOptions(const QueryText &text)
{
    return text.pattern.kind != KeyPattern::Kind::Substring || text.pattern.matchCase;
}

} // namespace

QueryRows::QueryRows(const QString &name, FormLayout &form, QWidget *parent)
    : QObject(parent)
    , m_field(new QueryField(parent))
    , m_options(new NoteLine(Glyph::Search, name + QLatin1String("QueryOptions"), parent))
    , m_line(new QueryLine(parent))
{
    m_field->setObjectName(name + QLatin1String("Query"));
    m_field->setAccessibleName(tr("Key filter"));
    m_field->setPlaceholderText(tr("text, or e.g. status = active"));
    m_field->installEventFilter(this);
    m_line->setObjectName(name + QLatin1String("QueryLine"));
    form.addRow(tr("Only keys that &match"), m_field);
    m_reading = m_field->makeInterpretationLine(parent);
    m_reading->setContentsMargins({});
    form.addRow(QString(), m_reading);
    form.addRow(QString(), m_options);
    form.addRow(QString(), m_line);
    connect(m_field, &QueryField::queryChanged, this, &QueryRows::applyChangedQuery);
    connect(m_field, &QueryField::returnPressed, this, &QueryRows::querySubmitted);
    connect(m_field, &QueryField::savedQueryChosen, this, &QueryRows::querySubmitted);
    connect(m_reading, &ReadingLine::effectiveFilterChanged, this, &QueryRows::querySubmitted);
    connect(m_field, &QueryField::fieldCatalogRequested, this, [this] {
        if (!m_hasSample)
            emit completionSampleRequested();
    });
    connect(m_options, &NoteLine::linkClicked, this, &QueryRows::toggleOrResetSearchOptions);
    connect(m_line, &QueryLine::queryProposed, this, [this](const QueryText &text) {
        setQuery(text);
        emit querySubmitted();
    });
}

QueryRows::~QueryRows() = default;

void QueryRows::enableSavedQueries(Preferences &preferences)
{
    m_field->setControls(m_field->makeSavedQueriesButton(preferences, m_field));
}

const Query &QueryRows::query() const
{
    return m_field->interpretedQuery();
}

void QueryRows::setQuery(const QueryText &text)
{
    m_field->setQuery(text.isEmpty() ? QueryText() : text);
}

QString QueryRows::problem() const
{
    if (!query().mistake())
        return {};
    if (query().kind() == Query::Kind::Mistaken) // m_line already explains the mistake
        return tr("Correct the query first.");
    return tr("Finish the query first. %1").arg(queryMistakeSentence(query()));
}

bool QueryRows::eventFilter(QObject *, QEvent *event)
{
    if (event->type() != QEvent::KeyPress || static_cast<QKeyEvent *>(event)->key() != Qt::Key_Escape)
        return false;
    event->ignore();
    return true;
}

void QueryRows::applyChangedQuery()
{
    const bool isEmpty = query().text().isEmpty();
    if (std::exchange(m_hadText, !isEmpty) && isEmpty) // reset the options if the text was cleared
        m_field->setOptions({});
    showOptions();
    showTally(std::nullopt);
    emit changed();
}

void QueryRows::showOptions()
{
    const QueryText &text = m_field->query().text();
    const bool isPlain = m_field->query().kind() == Query::Kind::Plain;
    QStringList sentences;
    if (isPlain)
        sentences += text.inValues ? tr("Names and values are searched.") : tr("Only names are searched.");
    if (text.pattern.kind == KeyPattern::Kind::RegularExpression)
        sentences += tr("The text is a regular expression.");
    if (text.pattern.kind == KeyPattern::Kind::Fuzzy)
        sentences += tr("The text is a fuzzy pattern.");
    if (text.pattern.matchCase)
        sentences += tr("The search is case-sensitive.");
    m_options->setText(sentences.join(u' '), isPlain && text.inValues  ? tr("Search Names Only")
                                             : hasPatternOptions(text) ? tr("Reset Options")
                                                                       : tr("Include Values"));
}

void QueryRows::toggleOrResetSearchOptions()
{
    QueryText text = m_field->query().text();
    const bool searchesValues = text.inValues && m_field->query().kind() == Query::Kind::Plain;
    if (searchesValues || !hasPatternOptions(text))
        text.inValues = !searchesValues;
    else
        text.pattern = {text.pattern.text};
    m_field->setOptions(text);
}

void QueryRows::showTally(const std::optional<QueryTally> &tally)
{
    if (query().text().isEmpty())
        return m_line->setFacts({});
    const QString searched = tally ? tr("Searched %1.").arg(keysText(tally->searched)) : QString();
    const bool findsNothing = query().kind() == Query::Kind::Mistaken || (tally && tally->matches == 0);
    m_line->setFacts({.query = query(),
                      .tally = tally,
                      .scope = QString(m_remark + u' ' + searched).trimmed(),
                      .asText = findsNothing && query().couldBeText() ? tr("Search as text") : QString()});
    if (tally && tally->seen.sampledValueCount() > 0)
        m_field->setCatalog(tally->seen);
    if (tally) { // Queue reportMatches(), which may change the query: the page is still showing this result.
        QMetaObject::invokeMethod(
            this,
            [this, text = query().text(), hasMatches = tally->matches > 0] {
                reportMatches(text, hasMatches);
            },
            Qt::QueuedConnection);
    }
}

/// If nothing matched, the text may be reinterpreted, for example as separate words. That is not allowed once
/// the user has acted on the query: while the form is locked, or a modal dialog is open.
void QueryRows::reportMatches(const QueryText &searched, bool hasMatches)
{
    const bool isInUse = !m_field->isEnabled() || QApplication::activeModalWidget() != nullptr;
    if (searched == query().text())
        m_reading->reportMatches(hasMatches, m_field->isVisible() && !isInUse);
}

void QueryRows::loadCompletionSample(SourceChoice choice, KeySpace *keys)
{
    // Use a dummy condition, which makes the source decode the values and collect their field names.
    choice.query = {.pattern = {QStringLiteral("has name")}};
    choice.namesOnly = true;
    m_hasSample = true;
    m_sampled = KeySource::open(choice, keys);
    readSample();
}

void QueryRows::readSample()
{
    constexpr qint64 sampledKeys = 2'000;
    m_sampling = m_sampled->next();
    m_sampling.then(this, [this](const Result<SharedPart> &part) {
        const QueryTally tally = m_sampled->facts().tally;
        if (part && *part && tally.searched < sampledKeys)
            readSample();
        else
            m_sampled.reset();
        m_field->setCatalog(tally.seen);
    });
}

void QueryRows::forgetSample()
{
    m_sampling.cancel();
    m_sampled.reset();
    m_hasSample = false;
    m_field->setCatalog({});
}

} // namespace etcdscope
