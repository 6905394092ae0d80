// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/search/searchbar.h"

#include "core/apps/definitions/apps.h"
#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/models/searchresults.h"
#include "ui/keys/browser/search/conditionsearch.h"
#include "ui/keys/browser/search/searchnote.h"
#include "ui/keys/query/catalogsample.h"
#include "ui/keys/query/queryfield.h"
#include "ui/text/format.h"
#include "ui/text/query/searchtext.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"

#include <QApplication>
#include <QCheckBox>
#include <QKeyEvent>
#include <QSignalBlocker>
#include <QToolButton>
#include <QToolTip>

#include <utility>

namespace etcdscope {

namespace {

/// Widens the search for a DNS name to the keys in which an app stores that name.
KeyPattern withDnsRecords(const KeyPattern &typed, KeySpace &keys)
{
    if (typed.kind != KeyPattern::Kind::Substring || !typed.text.contains(u'.'))
        return typed;
    const QByteArray path = pathOfDnsName(typed.text.trimmed().toUtf8());
    QStringList choices{QRegularExpression::escape(typed.text)};
    for (const AppInstallation &app : Apps::of(keys).installations()) {
        for (const AppObjectType &type : app.definition->types) {
            const QByteArray key = app.root + type.path.literalPrefix() + path;
            if (type.hasDnsNames &&
                (keys.index().find(key) || keys.index().findDirectory(QByteArray(key + '/'))))
                choices +=
                    QStringLiteral("^%1(?=/|$)").arg(QRegularExpression::escape(QString::fromUtf8(key)));
        }
    }
    return choices.size() > 1
               ? KeyPattern{choices.join(u'|'), KeyPattern::Kind::RegularExpression, typed.matchCase}
               : typed;
}

} // namespace

SearchBar::SearchBar(KeySpace &keys, SearchResults &results, ConditionSearch &conditions, Preferences &kept,
                     QWidget *parent)
    : QWidget(parent)
    , m_keys(keys)
    , m_results(results)
    , m_conditions(conditions)
    , m_sample(new CatalogSample(keys, this))
    , m_note(new SearchNote(parent))
    , m_field(new QueryField(this))
    , m_controls(new QWidget(this))
    , m_options(new FrameRow(FrameRow::Kind::Section, parent))
{
    setObjectName(QStringLiteral("searchBar"));
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_field->setObjectName(QStringLiteral("keyFilter"));
    m_field->setPlaceholderText(tr("Search keys"));
    m_field->setAccessibleName(tr("Search, or type a full key"));
    m_field->installEventFilter(this);
    m_field->showFindShortcut();
    m_field->setControls(m_controls);
    newRow(this)->addWidget(m_field);
    QHBoxLayout *const line = newRow(m_controls, 2);
    buildModes();
    m_options->setObjectName(QStringLiteral("searchOptions"));
    m_options->parts().setContentsMargins(8, 0, 8, 1);
    m_options->parts().setSpacing(4);
    for (QAbstractButton *button : {m_case, m_expression, m_fuzzy, m_values})
        m_options->parts().addWidget(button);
    m_options->parts().addStretch(1);
    m_star = m_field->makeSavedQueriesButton(kept, m_controls);
    m_star->installEventFilter(this);
    line->addWidget(m_star);
    line->addWidget(m_clear);

    connect(m_field, &QueryField::queryChanged, this, &SearchBar::startSearch);
    connect(&Apps::of(keys), &Apps::installationsChanged, this, [this] {
        if (isActive() && !isCondition())
            startSearch();
    });
    connect(m_field, &QueryField::savedQueryChosen, this,
            [this] { setQuery(QueryText(m_field->query().text()), true); });
    connect(m_field, &QueryField::fieldCatalogRequested, m_sample, &CatalogSample::sampleValuesOnce);
    connect(m_sample, &CatalogSample::catalogChanged, this, &SearchBar::updateCatalog);
    connect(m_field, &FilterField::listRequested, this, &SearchBar::listRequested);
    connect(m_field, &FilterField::left, this, &SearchBar::left);
    connect(m_note, &SearchNote::serverRequested, this, &SearchBar::actOnServer);
    connect(m_note, &SearchNote::loadedRequested, this, [this] {
        m_results.showMatchesInLoadedKeys();
        focusText();
    });
    connect(m_note, &SearchNote::valuesToggled, this, &SearchBar::toggleFullSearch);
    connect(m_note, &SearchNote::exactTextRequested, this, &SearchBar::searchExactText);
    connect(&results, &SearchResults::searchProgressed, this, [this] {
        tryNextReading();
        updateScope();
        emit changed();
    });
    connect(&conditions, &ConditionSearch::restarted, this, &SearchBar::searchAsText);
    connect(&conditions, &ConditionSearch::changed, this, [this] {
        updateCatalog();
        emit changed();
    });
    updateLook();
    updateScope();
}

QWidget &SearchBar::options() const
{
    return *m_options;
}

void SearchBar::buildModes()
{
    const auto newButton = [this] {
        auto *const button = new QToolButton(m_options);
        button->setAutoRaise(true);
        return button;
    };
    m_case = addMode(newButton(), tr("Aa", "sign on a button: match case"), tr("Match case"),
                     tr("Case-sensitive search"), "searchMatchCase");
    m_expression = addMode(
        newButton(), tr(".*", "sign on a button: regular expression"), tr("Regular expression"),
        tr("Uses Perl syntax. Write bytes that are not UTF-8 as \\x80 to \\xff."), "searchExpression");
    m_fuzzy = addMode(newButton(), tr("≈", "sign on a button: fuzzy search"), tr("Fuzzy"),
                      tr("Matches characters in order, with gaps"), "searchFuzzy");
    m_values = addMode(new QCheckBox(m_options), tr("in values", "on a button: search in values too"),
                       tr("In values"), tr("Also searches the values. This loads them from the cluster."),
                       "searchValues");
    m_clear = addMode(newButton(), {}, tr("Clear Search"), tr("Back to the tree (Esc)"), "searchClear");
    m_clear->setCheckable(false);
    m_clear->setFocusPolicy(Qt::NoFocus);
    m_clear->setIcon(glyphIcon(Glyph::Close));
    m_clear->setIconSize(QSize(12, 12));
    const auto exclude = [this](QAbstractButton *one, QAbstractButton *other) {
        connect(one, &QAbstractButton::toggled, this, [this, other](bool isOn) {
            if (isOn) {
                const QSignalBlocker quiet(other); // one search, not two
                other->setChecked(false);
            }
            takeModes();
        });
    };
    exclude(m_expression, m_fuzzy);
    exclude(m_fuzzy, m_expression);
    connect(m_case, &QAbstractButton::toggled, this, &SearchBar::takeModes);
    connect(m_values, &QAbstractButton::toggled, this, &SearchBar::takeModes);
    connect(m_clear, &QAbstractButton::clicked, this, [this] {
        clear();
        emit left();
    });
}

QAbstractButton *SearchBar::addMode(QAbstractButton *button, const QString &sign, const QString &name,
                                    const QString &help, const char *objectName)
{
    button->setObjectName(QLatin1String(objectName));
    button->setText(sign);
    button->setCheckable(true);
    button->setFocusPolicy(Qt::TabFocus);
    button->setFixedHeight(fontMetrics().height() + 6);
    button->setAccessibleName(name);
    button->setAccessibleDescription(help);
    button->setToolTip(plainToolTip(tr("%1: %2", "name of a mode, what it does").arg(name, help)));
    button->setProperty("remembered", button->inherits("QToolButton")); // "in values" reads much
    return button;
}

bool SearchBar::isActive() const
{
    return !m_field->text().isEmpty() && m_field->text() != m_address;
}

QString SearchBar::text() const
{
    return m_field->text();
}

Query SearchBar::exactQuery() const
{
    return reading() == SearchReading::Kind::Exact ? m_query : Query(m_reading.typed());
}

bool SearchBar::isChoosingReading() const
{
    return !m_results.hasMatches() && m_results.isSearching() &&
           (m_reading.canTryNextReading() || reading() != SearchReading::Kind::Exact);
}

bool SearchBar::isCondition() const
{
    return m_query.text().pattern.kind == KeyPattern::Kind::Substring &&
           (m_query.kind() == Query::Kind::Condition || m_query.kind() == Query::Kind::Mistaken);
}

void SearchBar::setQuery(const QueryText &text, bool runs)
{
    m_address.reset();
    m_field->setQuery(m_reading.restoreQuery(text));
    startSearch();
    if (runs)
        m_conditions.run();
}

void SearchBar::searchExactText()
{
    QueryText exact = m_field->query().text();
    exact.pattern.kind = KeyPattern::Kind::Substring;
    exact.isLiteral = true;
    setQuery(exact, false);
    focusEnd();
}

void SearchBar::goTo(const QByteArray &name)
{
    QueryText text = m_field->query().text();
    text.pattern = {.text = printable(name), .matchCase = text.pattern.matchCase};
    text.isLiteral = true;
    setQuery(text, false);
    emit entered(false);
}

bool SearchBar::stopReading()
{
    if (m_conditions.isSearchForTypedQuery() && m_conditions.search().state() == QuerySearch::State::Reading)
        m_conditions.stop();
    else if (m_results.fullSearch().state() == QuerySearch::State::Reading)
        toggleFullSearch();
    else
        return false;
    return true;
}

void SearchBar::clear()
{
    if (isActive() && !isAddress())
        m_lastText = m_field->text();
    m_address.reset();
    m_field->clear();
}

void SearchBar::focusText()
{
    if (m_address)
        clear();
    m_field->setFocus(Qt::ShortcutFocusReason);
    m_field->selectAll();
}

bool SearchBar::focusLastText()
{
    focusText();
    if (isActive() || m_lastText.isEmpty())
        return false;
    m_field->setText(m_lastText);
    m_field->selectAll();
    return true;
}

void SearchBar::focusEnd()
{
    m_field->setFocus(Qt::OtherFocusReason);
    m_field->end(false);
}

void SearchBar::focusAddress(const QByteArray &key)
{
    m_address = printable(key);
    m_field->setFocus(Qt::ShortcutFocusReason); // first: Orca does not name a field whose cursor moved before
    m_field->setText(*m_address);
    startSearch(); // also if the text is the same
    m_field->selectAll();
}

TypedKey SearchBar::typedKey() const
{
    if (reading() == SearchReading::Kind::Pasted && !m_reading.pastedKey()->bytes.isEmpty())
        return readTypedKey(printable(m_reading.pastedKey()->bytes));
    return readTypedKey(reading() == SearchReading::Kind::Trimmed ? m_query.text().pattern.text
                                                                  : m_field->text());
}

void SearchBar::showProblem(const QString &problem)
{
    QToolTip::showText(mapToGlobal(QPoint(0, height())), plainToolTip(problem), this);
}

bool SearchBar::searchesValues() const
{
    return m_results.searchesValues();
}

void SearchBar::searchValuesToo()
{
    m_address.reset();
    m_values->setChecked(true);
    startSearch();
}

void SearchBar::takeModes()
{
    QueryText options = m_field->query().text();
    options.pattern.matchCase = m_case->isChecked();
    const KeyPattern::Kind former = options.pattern.kind;
    const bool hasNoButton = former == KeyPattern::Kind::Wildcard || former == KeyPattern::Kind::Words;
    options.pattern.kind = m_expression->isChecked() ? KeyPattern::Kind::RegularExpression
                           : m_fuzzy->isChecked()    ? KeyPattern::Kind::Fuzzy
                           : hasNoButton             ? former
                                                     : KeyPattern::Kind::Substring;
    options.inValues = m_values->isChecked();
    m_field->setOptions(options);
}

void SearchBar::startSearch()
{
    QueryText text = m_field->query().text();
    if (m_address == m_field->text() && !std::exchange(text.isLiteral, true))
        m_field->setOptions(text); // until the user edits it, an address names a key
    const auto check = [](QAbstractButton *mode, bool isOn) {
        const QSignalBlocker quiet(mode);
        mode->setChecked(isOn);
    };
    check(m_case, text.pattern.matchCase);
    check(m_expression, text.pattern.kind == KeyPattern::Kind::RegularExpression);
    check(m_fuzzy, text.pattern.kind == KeyPattern::Kind::Fuzzy);
    check(m_values, text.inValues);
    if (!isActive())
        text.pattern.text.clear();
    if (m_field->text().isEmpty())
        m_sample->markOutdated();
    m_reading.setTyped(text);
    searchReading();
    tryNextReading(); // after a change of mode, the names may be searched already
}

void SearchBar::tryNextReading()
{
    if (m_reading.tryNextReading(m_results))
        searchReading();
}

void SearchBar::searchReading()
{
    m_query = Query(m_reading.text());
    if (isCondition() && !m_query.couldBeText())
        m_address.reset();
    m_field->setInterpretedQuery(reading() == SearchReading::Kind::Exact ? std::nullopt
                                                                         : std::optional(m_query));
    updateLook();
    m_conditions.setTyped(isCondition() ? m_query : Query());
    searchAsText();
    updateScope();
    emit changed();
}

/// What could be a condition is searched in the values only until it is run as a condition.
void SearchBar::searchAsText()
{
    const QueryText text = isCondition() && !m_query.couldBeText() ? QueryText() : m_query.text();
    const bool isRunAsCondition = isCondition() && m_conditions.isSearchForTypedQuery();
    const bool inValues = text.inValues && !isRunAsCondition && !m_reading.isChoosingByName();
    const auto fault = m_results.start(withDnsRecords(text.pattern, m_keys), inValues ? text : QueryText());
    m_note->setFault(fault ? tr("Invalid regular expression: %1 (at character %2)")
                                 .arg(fault->detail, formatNumber(fault->position + 1))
                           : QString());
}

void SearchBar::toggleFullSearch()
{
    QuerySearch &search = m_results.fullSearch();
    search.state() == QuerySearch::State::Stopped ? search.resume() : search.stop();
    updateScope();
    emit changed();
}

void SearchBar::updateCatalog()
{
    m_field->setCatalog(m_conditions.catalog().sampledValueCount() > 0 ? m_conditions.catalog()
                                                                       : m_sample->catalog());
}

// --- the server ---

/// What the server would be asked for, within what the session shows: what was typed, or the one prefix there
/// that begins with it.
QByteArray SearchBar::serverPrefix() const
{
    const QByteArray typed = m_results.loadedKeySearch().matcher().literalPrefix();
    const KeyRanges meant = m_keys.feed().ranges().within(KeyRange::prefix(typed));
    const bool isOne = meant.size() == 1 && meant.front() == KeyRange::prefix(meant.front().begin);
    return isOne ? meant.front().begin : typed;
}

bool SearchBar::canSearchServer() const
{
    const QByteArray prefix = serverPrefix();
    return isActive() && !m_keys.feed().isComplete() && !prefix.isEmpty() &&
           m_keys.feed().ranges().covers(KeyRange::prefix(prefix));
}

void SearchBar::searchServer()
{
    m_results.searchServer(serverPrefix());
}

void SearchBar::actOnServer()
{
    const bool isServer = m_results.source() == SearchResults::Source::Server;
    if (isServer && m_results.serverSearch().isActive())
        m_results.cancelServerSearch();
    else if (isServer)
        m_results.searchServer(m_results.serverSearch().prefix());
    else
        searchServer();
}

void SearchBar::updateScope()
{
    if (!isActive())
        return;
    const bool isServer = m_results.source() == SearchResults::Source::Server;
    const KeyPattern &pattern = m_query.text().pattern;
    const bool isExact = reading() == SearchReading::Kind::Exact &&
                         pattern.kind != KeyPattern::Kind::Wildcard &&
                         pattern.kind != KeyPattern::Kind::Words;
    m_note->setScope(scopeText(m_keys, m_results, reading(), pattern));
    m_note->setOffersExactText(!isExact && m_results.rowCount() > 0 && !isServer);
    if (isServer)
        m_note->setServer(m_results.serverSearch().isActive() ? tr("Cancel") : tr("Reload"), {}, true);
    else if (canSearchServer())
        m_note->setServer(tr("Search Server for “%1…”").arg(shortPrefix(serverPrefix())),
                          tr("Loads up to %1 keys that start with exactly this text")
                              .arg(formatNumber(PrefixSearch::mostKeys)),
                          false);
    else
        m_note->setServer({}, {}, false);
    const QuerySearch::State state = m_results.fullSearch().state();
    const auto [done, all] = m_results.fullSearch().progress();
    if (state == QuerySearch::State::Reading || state == QuerySearch::State::Stopped)
        m_note->setProgress(SearchNote::Progress{
            .done = done, .all = all, .isStopped = state == QuerySearch::State::Stopped});
    else
        m_note->setProgress(std::nullopt);
}

// --- the field ---

bool SearchBar::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::KeyPress && watched == m_field)
        return handleKey(*static_cast<QKeyEvent *>(event));
    if (event->type() == QEvent::FocusOut)
        keepAddressAsSearch();
    if (event->type() == QEvent::FocusIn || event->type() == QEvent::FocusOut) {
        updateLook();
        QMetaObject::invokeMethod(this, &SearchBar::dropAddress, Qt::QueuedConnection);
    }
    return QWidget::eventFilter(watched, event);
}

/// An address that the user left as it was is no search.
void SearchBar::dropAddress()
{
    if (m_address && !isActive() && QApplication::focusWidget() && !isAncestorOf(QApplication::focusWidget()))
        clear();
}

void SearchBar::keepAddressAsSearch()
{
    if (isActive() && std::exchange(m_address, std::nullopt))
        emit changed();
}

bool SearchBar::handleKey(const QKeyEvent &event)
{
    const bool isEnter = event.key() == Qt::Key_Return || event.key() == Qt::Key_Enter;
    if (isEnter && m_field->text().isEmpty()) {
        emit listRequested();
        return true;
    }
    if (isEnter) {
        emit entered(event.modifiers() & Qt::ControlModifier);
        return true;
    }
    if (event.key() == Qt::Key_Escape && !m_field->text().isEmpty()) {
        if (!stopReading()) {
            clear();
            emit left();
        }
        return true;
    }
    return false;
}

void SearchBar::updateLook()
{
    m_options->setVisible(isActive());
    m_star->setVisible(!m_field->text().isEmpty() || isAncestorOf(QApplication::focusWidget()));
    m_clear->setVisible(!m_field->text().isEmpty());
}

QSize SearchBar::sizeHint() const
{
    return {280, fieldHeight(fontMetrics())};
}

} // namespace etcdscope
