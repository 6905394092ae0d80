// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/search/searchbar.h"

#include "core/base/printable.h"
#include "core/edit/keyspace.h"
#include "core/keys/valuesearch.h"
#include "core/models/searchresults.h"
#include "ui/keys/search/searchnote.h"
#include "ui/keys/search/searchtext.h"
#include "ui/keys/search/switchbutton.h"
#include "ui/widgets/filterfield.h"
#include "ui/widgets/format.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/storetext.h"

#include <QApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QMenu>
#include <QSignalBlocker>
#include <QToolButton>
#include <QToolTip>

namespace etcdscope {

namespace {
constexpr int leastWidthForModes = 350;
} // namespace

SearchBar::SearchBar(KeySpace &keys, SearchResults &names, ValueSearch &values, QWidget *parent)
    : QWidget(parent)
    , m_keys(keys)
    , m_results(names)
    , m_valueSearch(values)
    , m_note(new SearchNote(parent))
    , m_field(new FilterField(this))
    , m_controls(new QWidget(this))
{
    setObjectName(QStringLiteral("searchBar"));
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_field->setObjectName(QStringLiteral("keyFilter"));
    m_field->setPlaceholderText(tr("Search, or type a full key"));
    m_field->setAccessibleName(m_field->placeholderText());
    m_field->installEventFilter(this);
    m_field->showFindShortcut();
    m_field->setControls(m_controls);
    auto *const whole = new QHBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, 0);
    whole->addWidget(m_field);
    auto *const line = new QHBoxLayout(m_controls);
    line->setContentsMargins(0, 0, 0, 0);
    line->setSpacing(2);
    buildModes();
    for (QToolButton *button : {m_case, m_expression, m_fuzzy, m_values, m_modeMenu, m_clear})
        line->addWidget(button);

    connect(m_field, &QLineEdit::textChanged, this, &SearchBar::startSearch);
    connect(m_field, &FilterField::listRequested, this, &SearchBar::listRequested);
    connect(m_field, &FilterField::left, this, &SearchBar::left);
    connect(m_note, &SearchNote::serverRequested, this, &SearchBar::actOnServer);
    connect(m_note, &SearchNote::loadedRequested, this, [this] {
        m_results.showLoaded();
        focusText();
    });
    connect(m_note, &SearchNote::valuesToggled, this, &SearchBar::actOnValues);
    const auto progressed = [this] {
        updateScope();
        emit changed();
    };
    connect(&names, &SearchResults::progressed, this, progressed);
    connect(&values, &ValueSearch::progressed, this, progressed);
    connect(&keys.feed(), &LiveFeed::historyReplaced, this, &SearchBar::startValueSearch);
    connect(&keys.feed(), &LiveFeed::stateChanged, this, [this] {
        if (m_keys.feed().state() == LiveFeed::State::Comparing && !m_keys.feed().isPolling())
            startValueSearch(); // the keys are being reloaded
    });
    updateLook();
    updateScope();
}

void SearchBar::buildModes()
{
    m_case = addMode(tr("Aa", "sign on a button: match case"), tr("Match case"),
                     tr("Treats upper and lower case as different"), "searchMatchCase");
    m_expression = addMode(tr(".*", "sign on a button: regular expression"), tr("Regular expression"),
                           tr("Uses Perl syntax. Write bytes that are not UTF-8 as \\x80 to \\xff."),
                           "searchExpression");
    m_fuzzy = addMode(tr("≈", "sign on a button: fuzzy search"), tr("Fuzzy"),
                      tr("Finds the letters in this order, even with others between them"), "searchFuzzy");
    m_values =
        addMode(tr("in values", "on a button: search in values too"), tr("In values"),
                tr("Also searches the values. This loads them from the cluster."), "searchValues", true);
    m_values->setProperty("remembered", false); // it reads much
    m_modeMenu = addMode(QStringLiteral("▾"), tr("Search options"), tr("Case, expressions and values"),
                         "searchOptions");
    m_modeMenu->setCheckable(false);
    connect(m_modeMenu, &QToolButton::clicked, this, &SearchBar::showModeMenu);
    m_clear = addMode({}, tr("Clear Search"), tr("Back to the tree (Esc)"), "searchClear");
    m_clear->setCheckable(false);
    m_clear->setFocusPolicy(Qt::NoFocus);
    m_clear->setIcon(glyphIcon(Glyph::Close));
    m_clear->setIconSize(QSize(12, 12));
    const auto exclude = [this](QToolButton *one, QToolButton *other) {
        connect(one, &QToolButton::toggled, this, [this, other](bool isOn) {
            if (isOn) {
                const QSignalBlocker quiet(other); // one search, not two
                other->setChecked(false);
            }
            startSearch();
        });
    };
    exclude(m_expression, m_fuzzy);
    exclude(m_fuzzy, m_expression);
    connect(m_case, &QToolButton::toggled, this, &SearchBar::startSearch);
    connect(m_values, &QToolButton::toggled, this, [this] {
        if (isActive())
            m_address.reset();
        startValueSearch();
        updateScope();
        emit changed();
    });
    connect(m_clear, &QToolButton::clicked, this, [this] {
        clear();
        emit left();
    });
}

void SearchBar::showModeMenu()
{
    auto *const menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (QToolButton *const mode : {m_case, m_expression, m_fuzzy, m_values}) {
        QAction *const action = menu->addAction(mode->accessibleName(), mode, &QToolButton::toggle);
        action->setCheckable(true);
        action->setChecked(mode->isChecked());
    }
    menu->popup(m_modeMenu->mapToGlobal(m_modeMenu->rect().bottomLeft()));
}

QToolButton *SearchBar::addMode(const QString &sign, const QString &name, const QString &help,
                                const char *objectName, bool isSwitch)
{
    QToolButton *const button = isSwitch ? new SwitchButton(m_controls) : new QToolButton(m_controls);
    button->setObjectName(QLatin1String(objectName));
    button->setText(sign);
    button->setCheckable(true);
    button->setAutoRaise(true);
    button->setFocusPolicy(Qt::TabFocus);
    button->setFixedHeight(fontMetrics().height() + 6);
    button->setAccessibleName(name);
    button->setAccessibleDescription(help);
    button->setToolTip(plainToolTip(tr("%1: %2", "name of a mode, what it does").arg(name, help)));
    button->setProperty("remembered", true);
    button->installEventFilter(this);
    return button;
}

KeyPattern SearchBar::pattern() const
{
    KeyPattern pattern;
    if (isActive())
        pattern.text = m_field->text();
    pattern.matchCase = m_case->isChecked();
    if (m_expression->isChecked())
        pattern.kind = KeyPattern::Kind::RegularExpression;
    else if (m_fuzzy->isChecked())
        pattern.kind = KeyPattern::Kind::Fuzzy;
    return pattern;
}

bool SearchBar::isActive() const
{
    return !m_field->text().isEmpty() && m_field->text() != m_address;
}

QString SearchBar::text() const
{
    return m_field->text();
}

void SearchBar::setText(const QString &text)
{
    m_address.reset();
    m_field->setText(text);
}

void SearchBar::clear()
{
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

void SearchBar::focusAddress(const QByteArray &key)
{
    m_address = printable(key);
    m_field->setFocus(Qt::ShortcutFocusReason); // first: Orca does not name a field whose cursor moved before
    m_field->setText(*m_address);
    m_field->selectAll();
}

TypedKey SearchBar::typedKey() const
{
    return readTypedKey(m_field->text());
}

void SearchBar::showProblem(const QString &problem)
{
    QToolTip::showText(mapToGlobal(QPoint(0, height())), plainToolTip(problem), this);
}

bool SearchBar::searchesValues() const
{
    return m_values->isChecked() && !m_address; // an address names a key
}

void SearchBar::searchValuesToo()
{
    m_address.reset();
    m_values->setChecked(true);
    startSearch();
}

void SearchBar::startSearch()
{
    updateLook();
    const auto fault = m_results.setPattern(pattern());
    m_note->setFault(fault ? tr("Not a regular expression: %1 (at character %2)")
                                 .arg(fault->detail, formatNumber(fault->position + 1))
                           : QString());
    if (!fault)
        startValueSearch();
    updateScope();
    emit changed();
}

void SearchBar::startValueSearch()
{
    KeyPattern wanted = searchesValues() ? pattern() : KeyPattern();
    if (wanted.kind == KeyPattern::Kind::Fuzzy)
        wanted.kind = KeyPattern::Kind::Substring; // in a long text nearly everything would match
    KeyMatcher matcher(wanted);
    m_valuesSince = m_keys.feed().position().value;
    if (!matcher.isEmpty() || m_valueSearch.state() != ValueSearch::State::Idle)
        m_valueSearch.start(std::move(matcher), m_keys.feed().ranges());
}

void SearchBar::actOnValues()
{
    if (m_valueSearch.state() == ValueSearch::State::Stopped)
        m_valueSearch.resume();
    else
        m_valueSearch.stop();
}

// --- the server ---

/// What the server would be asked for, within what the session shows: what was typed, or the one prefix there
/// that begins with it.
QByteArray SearchBar::serverPrefix() const
{
    const QByteArray typed = m_results.search().matcher().literalPrefix();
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
    if (isServer && m_results.server().isActive())
        m_results.cancelServer();
    else if (isServer)
        m_results.searchServer(m_results.server().prefix());
    else
        searchServer();
}

void SearchBar::updateScope()
{
    if (!isActive())
        return;
    const bool isServer = m_results.source() == SearchResults::Source::Server;
    QString text = scopeText(m_keys, m_results);
    if (searchesValues())
        text += QStringLiteral(" · ") + valuesText(m_keys, m_valueSearch);
    if (searchesValues() && m_valuesSince > 0 && m_keys.feed().position().value != m_valuesSince)
        text = tr("values as of %1, F5 reloads · %2")
                   .arg(positionText(m_keys.store().features(), m_valuesSince), text);
    m_note->setScope(text);
    if (isServer)
        m_note->setServer(m_results.server().isActive() ? tr("Cancel") : tr("Reload"), {}, true);
    else if (canSearchServer())
        m_note->setServer(tr("Search the Server for “%1…”").arg(shortPrefix(serverPrefix())),
                          tr("Loads up to %1 keys that start with exactly this text")
                              .arg(formatNumber(PrefixSearch::mostKeys)),
                          false);
    else
        m_note->setServer({}, {}, false);
    const ValueSearch::State state = m_valueSearch.state();
    if (state == ValueSearch::State::Reading || state == ValueSearch::State::Stopped)
        m_note->setProgress(SearchNote::Progress{.done = m_valueSearch.searched(),
                                                 .all = valuesToSearch(m_keys, m_valueSearch),
                                                 .isStopped = state == ValueSearch::State::Stopped});
    else
        m_note->setProgress(std::nullopt);
}

// --- the field ---

bool SearchBar::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::KeyPress && watched == m_field)
        return handleKey(*static_cast<QKeyEvent *>(event));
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
        clear();
        emit left();
        return true;
    }
    return false;
}

/// The modes are there while somebody searches.
void SearchBar::updateLook()
{
    const bool isUsed = !m_field->text().isEmpty() || isAncestorOf(QApplication::focusWidget());
    const bool hasRoom = width() >= leastWidthForModes;
    for (QToolButton *button : {m_case, m_expression, m_fuzzy})
        button->setVisible(isUsed && (hasRoom || button->isChecked()));
    m_values->setVisible(isUsed && hasRoom); // the results show whether it is on
    m_modeMenu->setVisible(isUsed && !hasRoom);
    m_clear->setVisible(!m_field->text().isEmpty());
}

void SearchBar::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    updateLook();
}

QSize SearchBar::sizeHint() const
{
    return {280, fieldHeight(fontMetrics())};
}

} // namespace etcdscope
