// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/readingline.h"

#include "core/connections/profiles/pastedkey.h"
#include "ui/text/query/searchtext.h"
#include "ui/widgets/accessibility/announce.h"

#include <QLineEdit>
#include <QPushButton>
#include <QStringList>

#include <utility>

namespace etcdscope {

namespace {

std::vector<SearchReading> readingsOfFilter(const Query &typed)
{
    const KeyPattern &pattern = typed.text().pattern;
    const std::optional<NamedKey> pasted = readPastedKey(pattern.text);
    if (!pasted && (typed.kind() != Query::Kind::Plain || !typed.asSeparateWords().isEmpty()))
        return {{.pattern = pattern}};
    return readingsOf(pattern, pasted);
}

} // namespace

ReadingLine *ReadingLine::forPlainField(QLineEdit &field, QWidget *parent)
{
    auto *const line = new ReadingLine(field, parent);
    connect(&field, &QLineEdit::textChanged, line, [line](const QString &text) {
        line->setTypedQuery(Query(QueryText{.pattern = {.text = text}, .isLiteral = true}),
                            Choice::FirstMatch);
        emit line->effectiveFilterChanged();
    });
    return line;
}

ReadingLine::ReadingLine(QLineEdit &field, QWidget *parent)
    : NoteLine(Glyph::Search, field.objectName() + QLatin1String("Reading"), parent)
    , m_field(field)
{
    setContentsMargins(12, 2, 12, 2);
    connect(this, &NoteLine::linkClicked, this, &ReadingLine::onLinkClicked);
}

void ReadingLine::setTypedQuery(const Query &typed, Choice choice)
{
    QueryText widened = m_typed;
    widened.inValues = true;
    const bool addsValues = !m_typed.inValues && typed.text() == widened;
    m_typed = typed.text();
    if (addsValues && m_isFixed)
        return useQueryInterpretation(m_index);
    m_readings = choice == Choice::Exact ? std::vector<SearchReading>{{.pattern = m_typed.pattern}}
                                         : readingsOfFilter(typed);
    m_isFixed = false;
    useQueryInterpretation(choice == Choice::Widest ? m_readings.size() - 1 : 0);
}

bool ReadingLine::reportMatches(bool hasMatches, bool isComplete)
{
    m_isFixed = m_isFixed || hasMatches;
    if (!m_isFixed && isComplete && m_index + 1 < m_readings.size()) {
        useQueryInterpretation(m_index + 1);
        emit effectiveFilterChanged();
        return true;
    }
    const bool isText = m_query.kind() == Query::Kind::Plain && !m_filter.isEmpty();
    const bool findsNothing = isText && isComplete && !hasMatches;
    if (std::exchange(m_findsNothing, findsNothing) != findsNothing)
        showInterpretationNote();
    return false;
}

QPushButton &ReadingLine::link() const
{
    return *findChild<QPushButton *>();
}

void ReadingLine::useQueryInterpretation(size_t index)
{
    const bool isPasted = m_readings.back().kind == SearchReading::Kind::Pasted;
    QueryText text = m_typed;
    text.pattern = m_readings[index].pattern;
    text.isLiteral = text.isLiteral || index > 0 || isPasted;
    text.inValues = text.inValues && !isPasted;
    m_index = index;
    m_query = Query(text);
    m_filter = TextFilter(text.pattern);
    m_findsNothing = false;
    showInterpretationNote();
}

void ReadingLine::showInterpretationNote()
{
    const SearchReading &reading = m_readings[m_index];
    // A filter only trims a pasted key and does not look it up, so the note describes it as trimmed text.
    QStringList parts{reading.kind == SearchReading::Kind::Pasted
                          ? readingText(SearchReading::Kind::Trimmed, {.text = reading.pattern.text})
                          : readingText(reading.kind, reading.pattern)};
    if (m_findsNothing)
        parts += tr("Try a shorter text, or * for any characters.");
    parts.removeAll(QString());
    const QString text = parts.join(QStringLiteral(" · "));
    setText(text, m_findsNothing ? tr("Clear Filter") : m_index > 0 ? tr("Exact Text") : QString());
    announce(*this, text);
}

void ReadingLine::onLinkClicked()
{
    m_field.setFocus(Qt::OtherFocusReason); // the link has the focus, and is about to be hidden
    if (m_findsNothing)
        return m_field.clear();
    m_isFixed = true;
    useQueryInterpretation(0);
    emit effectiveFilterChanged();
}

} // namespace etcdscope
