// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/fieldcatalog.h"
#include "core/query/query.h"
#include "ui/widgets/filterfield.h"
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
/// Completion opens by itself only in a condition, and elsewhere on Ctrl+Space. Its link to the manual is a
/// QWhatsThisClickedEvent for the window.
class QueryField final : public FilterField
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(QueryField)

public:
    explicit QueryField(QWidget *parent = nullptr);
    ~QueryField() override;

    [[nodiscard]] const Query &query() const { return m_query; }
    /// The query that is saved: query(), unless the text was read in another way.
    [[nodiscard]] const Query &reading() const { return m_reading ? *m_reading : m_query; }
    /// Returns the line that chooses reading() from now on, and says which it is. queryChanged() also tells
    /// of another reading. A query from setQuery() is read exactly. The caller gives the line a place.
    [[nodiscard]] ReadingLine *makeReadingLine(QWidget *parent,
                                               ReadingLine::Choice choice = ReadingLine::Choice::FirstMatch);
    /// For an owner that chooses the reading without a ReadingLine.
    void setReading(const std::optional<Query> &reading) { m_reading = reading; }
    /// The place of the mistake. None while the user is only typing on at the end.
    [[nodiscard]] std::optional<QuerySpan> underlined() const;
    /// Takes the text and the options. QueryText::isLiteral, wildcards and words hold until the user edits
    /// the text. Numbers that the language of the window would misread are respelled.
    void setQuery(const QueryText &text);
    /// Takes all but the text and the language of numbers.
    void setOptions(const QueryText &options);
    void setCatalog(const FieldCatalog &catalog);
    /// Returns a button with a star, which keeps the query by name in `preferences` and offers those that are
    /// kept. The caller gives it a place, and Alt+Down opens it. `preferences` is borrowed.
    [[nodiscard]] QWidget *makeStar(Preferences &preferences, QWidget *parent);

signals:
    void queryChanged();
    /// The user has chosen a kept query, which the field has now. It counts as Enter.
    void keptChosen();
    /// The user types a condition, and the catalog is empty: give one with setCatalog().
    void catalogWanted();

protected:
    bool event(QEvent *event) override;
    void inputMethodEvent(QInputMethodEvent *event) override;

private:
    enum class Completing { No, ByItself, OnRequest };

    void readText();
    void take(const QueryText &text);
    void restartReading();
    void endTyping();
    [[nodiscard]] QFont conditionFont() const;
    [[nodiscard]] QList<QInputMethodEvent::Attribute> formats(qsizetype composed) const;
    void recolour();
    void startCompleting(Completing how);
    void complete(bool keepsChoice);
    void stopCompleting();

    Query m_query;
    std::optional<Query> m_reading;
    QPointer<ReadingLine> m_readingLine;
    ReadingLine::Choice m_choice = ReadingLine::Choice::FirstMatch;
    bool m_isGiven = false; // the text is from setQuery()
    FieldCatalog m_catalog;
    QPointer<CompletionPopup> m_popup; // a child of the window, made when it is first needed
    QPointer<QueryStar> m_star;
    Completing m_completing = Completing::No; // also while there is nothing to offer yet
    int m_completesAt = -1;
    bool m_hasAskedForCatalog = false;
    bool m_isTyping = false;
    bool m_isComposing = false;
    bool m_isColoured = false;
};

} // namespace etcdscope
