// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/fields/fieldcatalog.h"
#include "core/keys/query/query.h"
#include "ui/widgets/fields/filterfield.h"
#include "ui/workspace/readingline.h"

#include <QFont>
#include <QInputMethodEvent>
#include <QList>
#include <QPointer>

#include <optional>

namespace etcdscope {

class CompletionPopup;
class Preferences;
class QueryStar;

/// The field for a query. It colours the parts of a condition, underlines a mistake, and completes fields and
/// values. Escape closes the completion first. Numbers are read in the language of the window.
///
/// Completion opens by itself only in a condition, and elsewhere on Ctrl+Space. The popup's help link sends a
/// QWhatsThisClickedEvent to the window.
class QueryField final : public FilterField
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(QueryField)

public:
    explicit QueryField(QWidget *parent = nullptr);
    ~QueryField() override;

    [[nodiscard]] const Query &query() const { return m_query; }
    /// The query that is searched and saved: query(), or another interpretation, such as a wildcard pattern.
    [[nodiscard]] const Query &interpretedQuery() const { return m_reading ? *m_reading : m_query; }
    /// Creates the ReadingLine, which chooses how the text is interpreted and says so. The caller adds it to
    /// a layout. A new interpretation emits queryChanged(). A query from setQuery() is never reinterpreted.
    [[nodiscard]] ReadingLine *
    makeInterpretationLine(QWidget *parent, ReadingLine::Choice choice = ReadingLine::Choice::FirstMatch);
    /// Sets interpretedQuery(), for an owner that chooses the text's interpretation without a ReadingLine.
    void setInterpretedQuery(const std::optional<Query> &reading) { m_reading = reading; }
    /// The span of the mistake to underline. None while the user is typing an unfinished query at its end.
    [[nodiscard]] std::optional<QuerySpan> underlinedSpan() const;
    /// Sets the text and the options. QueryText::isLiteral and the Wildcard and Words modes last until the
    /// user edits the text. Numbers that the UI's locale would misread are rewritten.
    void setQuery(const QueryText &text);
    /// Sets the search options. The text and the locale of its numbers stay as they are.
    void setOptions(const QueryText &options);
    void setCatalog(const FieldCatalog &catalog);
    /// Creates the star button, which saves and lists named queries in `preferences` (borrowed). The caller
    /// adds it to a layout. Alt+Down opens its menu.
    [[nodiscard]] QWidget *makeSavedQueriesButton(Preferences &preferences, QWidget *parent);

signals:
    void queryChanged();
    /// The user has chosen a saved query, which is now in the field. Treat it like Enter.
    void savedQueryChosen();
    /// Completion needs fields, but the catalog is empty. The receiver should call setCatalog().
    void fieldCatalogRequested();

protected:
    bool event(QEvent *event) override;
    void inputMethodEvent(QInputMethodEvent *event) override;

private:
    enum class Completing { No, ByItself, OnRequest };

    void updateQueryFromTypedText();
    void applyQueryText(const QueryText &text);
    void reinterpretQuery();
    void endTyping();
    [[nodiscard]] QFont conditionFont() const;
    [[nodiscard]] QList<QInputMethodEvent::Attribute> textFormats(qsizetype composed) const;
    void recolour();
    void startCompleting(Completing how);
    void updateCompletions(bool keepsChoice);
    void stopCompleting();

    Query m_query;
    std::optional<Query> m_reading;
    QPointer<ReadingLine> m_readingLine;
    ReadingLine::Choice m_choice = ReadingLine::Choice::FirstMatch;
    bool m_isGiven = false; // the text is from setQuery()
    FieldCatalog m_catalog;
    QPointer<CompletionPopup> m_popup; // a child of the window, made when it is first needed
    QPointer<QueryStar> m_star;
    Completing m_completing = Completing::No; // not reset when the popup hides for lack of entries
    int m_completesAt = -1;
    bool m_hasAskedForCatalog = false;
    bool m_isTyping = false;
    bool m_isComposing = false;
    bool m_isColoured = false;
};

} // namespace etcdscope
