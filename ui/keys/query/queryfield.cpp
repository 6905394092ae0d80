// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/query/queryfield.h"

#include "core/keys/query/fields/fieldcatalog.h"
#include "core/keys/query/language/completion.h"
#include "core/keys/query/language/querytext.h"
#include "core/keys/query/language/querytree.h"
#include "core/keys/query/query.h"
#include "ui/keys/query/completionpopup.h"
#include "ui/keys/query/querystar.h"
#include "ui/text/query/querysentences.h"
#include "ui/widgets/accessibility/systemkeys.h"
#include "ui/widgets/fields/filterfield.h"
#include "ui/widgets/style/palette.h"

#include <QEvent>
#include <QFont>
#include <QFontMetrics>
#include <QInputMethodEvent>
#include <QKeyEvent>
#include <QList>
#include <QLocale>
#include <QString>
#include <QTextCharFormat>

#include <algorithm>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

Syntax syntaxOfToken(QueryToken::Kind kind)
{
    switch (kind) {
    case QueryToken::Kind::Field:
    case QueryToken::Kind::Fact:
        return Syntax::Name;
    case QueryToken::Kind::Keyword:
        return Syntax::Literal;
    case QueryToken::Kind::Literal:
        return Syntax::String;
    case QueryToken::Kind::Operator:
    case QueryToken::Kind::Bracket:
        break;
    }
    return Syntax::Punctuation;
}

bool isParsed(const Query &query)
{
    return query.kind() == Query::Kind::Condition || query.kind() == Query::Kind::Mistaken;
}

} // namespace

QueryField::QueryField(QWidget *parent)
    : FilterField(parent)
    , m_query(QueryText{.numbers = QLocale()})
{
    setObjectName(QStringLiteral("queryField"));
    // textEdited() comes before textChanged(), and query() must be current for the receivers of both.
    connect(this, &QLineEdit::textEdited, this, [this] {
        m_isTyping = true;
        updateQueryFromTypedText();
        startCompleting(Completing::ByItself);
    });
    connect(this, &QLineEdit::textChanged, this, [this] {
        if (text() == m_query.text().pattern.text)
            return;
        m_isTyping = false;
        stopCompleting();
        updateQueryFromTypedText();
    });
    connect(this, &QLineEdit::cursorPositionChanged, this, [this] {
        if (cursorPosition() != m_completesAt)
            stopCompleting();
        if (m_query.mistake())
            recolour();
    });
}

QueryField::~QueryField()
{
    disconnect(this, nullptr, this, nullptr);
    delete m_popup.data();
}

void QueryField::setQuery(const QueryText &text)
{
    m_isTyping = false;
    stopCompleting();
    m_isGiven = true;
    const QueryText oldReading = interpretedQuery().text();
    const Query old = std::exchange(m_query, Query(Query(text).inLanguage(QLocale())));
    reinterpretQuery();
    const QString shown = m_query.text().pattern.text;
    setMaxLength(std::max(maxLength(), int(shown.size())));
    if (shown != this->text())
        setText(shown);
    recolour();
    if (m_query.text() != old.text() || (m_readingLine && interpretedQuery().text() != oldReading))
        emit queryChanged();
}

void QueryField::setOptions(const QueryText &options)
{
    QueryText text = options;
    text.pattern.text = m_query.text().pattern.text;
    text.numbers = m_query.text().numbers;
    if (text == m_query.text())
        return;
    stopCompleting();
    applyQueryText(text);
}

void QueryField::updateQueryFromTypedText()
{
    QueryText typed = m_query.text();
    if (typed.pattern.text == text())
        return;
    m_isGiven = false;
    typed.pattern.text = text();
    typed.isLiteral = false;
    if (typed.pattern.kind == KeyPattern::Kind::Wildcard || typed.pattern.kind == KeyPattern::Kind::Words)
        typed.pattern.kind = KeyPattern::Kind::Substring; // editing ends these modes; no button can
    typed.numbers = QLocale();
    applyQueryText(typed);
    m_hasAskedForCatalog = m_hasAskedForCatalog && isParsed(m_query);
}

void QueryField::applyQueryText(const QueryText &text)
{
    m_query = Query(text);
    reinterpretQuery();
    recolour();
    emit queryChanged();
}

ReadingLine *QueryField::makeInterpretationLine(QWidget *parent, ReadingLine::Choice choice)
{
    m_choice = choice;
    m_readingLine = new ReadingLine(*this, parent);
    connect(m_readingLine, &ReadingLine::effectiveFilterChanged, this, [this] {
        m_reading = m_readingLine->query();
        emit queryChanged();
    });
    return m_readingLine;
}

void QueryField::reinterpretQuery()
{
    if (!m_readingLine)
        return;
    m_readingLine->setTypedQuery(m_query, m_isGiven ? ReadingLine::Choice::Exact : m_choice);
    m_reading = m_readingLine->query();
}

QWidget *QueryField::makeSavedQueriesButton(Preferences &preferences, QWidget *parent)
{
    m_star = new QueryStar(*this, preferences, parent);
    connect(m_star, &QueryStar::savedQueryChosen, this, [this](const QueryText &text) {
        setFocus(Qt::OtherFocusReason);
        setQuery(text);
        emit savedQueryChosen();
    });
    return m_star;
}

std::optional<QuerySpan> QueryField::underlinedSpan() const
{
    const auto &mistake = m_query.mistake();
    if (!mistake || (m_isTyping && cursorPosition() == text().size() && isUnfinished(m_query)))
        return std::nullopt;
    QuerySpan span = mistake->span;
    if (text().mid(span.begin, span.end - span.begin).trimmed().isEmpty()) {
        // The span is blank because something is missing, so underline the word before it.
        const QString before = text().left(span.begin);
        for (span.begin = before.size(); span.begin > 0 && before[span.begin - 1].isSpace();)
            --span.begin;
        while (span.begin > 0 && !before[span.begin - 1].isSpace())
            --span.begin;
        span.end = std::max(span.end, span.begin + 1);
    }
    return span;
}

QFont QueryField::conditionFont() const
{
    QFont fixed = font();
    fixed.setFamilies({monospaceFont().family()});
    return fixed;
}

/// QLineEdit accepts text formats only through input method events. Their positions are relative to the
/// cursor, where the input method shows `composed` characters that are not in text() yet.
QList<QInputMethodEvent::Attribute> QueryField::textFormats(qsizetype composed) const
{
    QList<QInputMethodEvent::Attribute> attributes;
    const auto add = [&](QuerySpan span, const QTextCharFormat &format) {
        const qsizetype begin = span.begin - cursorPosition();
        const qsizetype end = span.end - cursorPosition();
        attributes.append({QInputMethodEvent::TextFormat, int(begin > 0 ? begin + composed : begin),
                           int(end - begin + (begin <= 0 && end >= 0 ? composed : 0)), format});
    };
    if (!isParsed(m_query))
        return attributes;
    QTextCharFormat fixed;
    fixed.setFontFamilies(conditionFont().families());
    add({0, text().size()}, fixed);
    for (const QueryToken &token : m_query.tokens()) {
        QTextCharFormat coloured;
        coloured.setForeground(syntaxText(palette(), syntaxOfToken(token.kind)));
        add(token.span, coloured);
    }
    if (const auto span = underlinedSpan()) {
        QTextCharFormat wave;
        wave.setUnderlineStyle(QTextCharFormat::WaveUnderline);
        wave.setUnderlineColor(syntaxText(palette(), Syntax::Invalid));
        wave.setForeground(syntaxText(palette(), Syntax::Invalid));
        add(*span, wave);
    }
    return attributes;
}

void QueryField::recolour()
{
    // Do nothing while an input method is composing: colours are sent as an event that would end that.
    if (m_isComposing || (!isParsed(m_query) && !m_isColoured))
        return;
    m_isColoured = isParsed(m_query);
    QInputMethodEvent event({}, textFormats(0));
    FilterField::inputMethodEvent(&event);
}

void QueryField::inputMethodEvent(QInputMethodEvent *event)
{
    m_isComposing = !event->preeditString().isEmpty();
    if (m_isComposing)
        stopCompleting();
    const bool changesText = !event->commitString().isEmpty() || event->replacementLength() != 0;
    if (m_isComposing && isParsed(m_query) && !changesText && !hasSelectedText()) {
        QInputMethodEvent coloured(event->preeditString(),
                                   textFormats(event->preeditString().size()) + event->attributes());
        FilterField::inputMethodEvent(&coloured);
        return;
    }
    FilterField::inputMethodEvent(event);
    recolour();
}

void QueryField::setCatalog(const FieldCatalog &catalog)
{
    m_catalog = catalog;
    if (m_completing != Completing::No)
        updateCompletions(true);
}

void QueryField::startCompleting(Completing how)
{
    // Do not open the popup for plain text, because it would take Tab, Down and Enter away from the page.
    const bool isCondition = isParsed(m_query) || text().startsWith(u'@');
    const bool isAsked = how == Completing::OnRequest || m_completing == Completing::OnRequest;
    const bool isUnwanted = how == Completing::ByItself && (text().isEmpty() || (!isCondition && !isAsked));
    if (m_isComposing || m_query.text().pattern.kind != KeyPattern::Kind::Substring || isUnwanted) {
        stopCompleting();
        return;
    }
    m_completing = isAsked ? Completing::OnRequest : Completing::ByItself;
    m_completesAt = cursorPosition();
    if (m_catalog.sampledValueCount() == 0 &&
        (how == Completing::OnRequest || (isParsed(m_query) && !std::exchange(m_hasAskedForCatalog, true))))
        emit fieldCatalogRequested();
    updateCompletions(false);
    if (how == Completing::ByItself && (!m_popup || !m_popup->isVisible()))
        m_completing = isCondition ? Completing::ByItself : Completing::No;
}

void QueryField::updateCompletions(bool keepsChoice)
{
    QList<QueryCompletion> completions = completionsAt(m_query.text(), cursorPosition(), m_catalog);
    const auto isTyped = [this](const QueryCompletion &one) {
        return one.text.compare(text().mid(one.replaces.begin, one.replaces.end - one.replaces.begin),
                                Qt::CaseInsensitive) == 0;
    };
    if (std::ranges::all_of(completions, isTyped) || !isVisible() || isWindow()) {
        if (m_popup)
            m_popup->hide();
        return;
    }
    if (m_popup && m_popup->parentWidget() != window())
        delete m_popup.data();
    if (!m_popup) {
        m_popup = new CompletionPopup(*this);
        connect(m_popup, &CompletionPopup::dismissed, this, &QueryField::stopCompleting);
        connect(m_popup, &CompletionPopup::chosen, this, [this](const QueryCompletion &completion) {
            setSelection(int(completion.replaces.begin),
                         int(completion.replaces.end - completion.replaces.begin));
            insert(completion.text);
            stopCompleting();
        });
    }
    const QString typed = text().left(cursorPosition()).mid(completions.first().replaces.begin);
    const int begin = cursorRect().center().x() -
                      QFontMetrics(isParsed(m_query) ? conditionFont() : font()).horizontalAdvance(typed);
    m_popup->showCompletions(completions, m_catalog.sampledValueCount(), std::min(begin, width()),
                             keepsChoice);
}

void QueryField::stopCompleting()
{
    m_completing = Completing::No;
    if (m_popup)
        m_popup->hide();
}

void QueryField::endTyping()
{
    m_isTyping = false;
    stopCompleting();
    recolour();
}

bool QueryField::event(QEvent *event)
{
    const QEvent::Type type = event->type();
    if (type == QEvent::KeyPress || type == QEvent::KeyRelease || type == QEvent::ShortcutOverride) {
        const auto &key = *static_cast<QKeyEvent *>(event);
        const bool asks = key.keyCombination() == systemkeys::complete;
        const bool opensStar =
            key.key() == Qt::Key_Down && key.modifiers().testFlag(Qt::AltModifier) && m_star;
        if ((asks || opensStar) && type != QEvent::KeyRelease) {
            if (type == QEvent::KeyPress && asks)
                startCompleting(Completing::OnRequest);
            else if (type == QEvent::KeyPress)
                m_star->click();
            event->accept();
            return true;
        }
        // End typing on any event of Enter, because a page's event filter may swallow the KeyPress.
        if (key.key() == Qt::Key_Return || key.key() == Qt::Key_Enter)
            endTyping();
    }
    const bool isHandled = FilterField::event(event);
    if (type == QEvent::FocusOut) {
        m_isComposing = false;
        endTyping();
    } else if (type == QEvent::Hide) {
        stopCompleting();
    } else if (type == QEvent::PaletteChange) {
        recolour();
    }
    return isHandled;
}

} // namespace etcdscope
