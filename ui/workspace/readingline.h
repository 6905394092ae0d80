// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/query.h"
#include "core/keys/search/searchreading.h"
#include "core/keys/search/textfilter.h"
#include "ui/widgets/noteline.h"

#include <vector>

class QLineEdit;
class QPushButton;

namespace etcdscope {

/// Chooses how a filter's text is interpreted, such as exactly or as a pattern, and says so below the field.
///
/// The page filters by filter() or query(), and calls reportMatches(). If nothing matched, the next
/// interpretation from readingsOf() is tried. One that matches, or the last, stays until the text changes.
class ReadingLine final : public NoteLine
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ReadingLine)

public:
    enum class Choice {
        FirstMatch,
        Widest, ///< use the loosest interpretation at once, to match keys that do not exist yet
        Exact,
    };

    /// Creates the line for a plain text filter. A QueryField creates its own line.
    [[nodiscard]] static ReadingLine *forPlainField(QLineEdit &field, QWidget *parent);
    /// `field` must already have its object name. The line's label gets that name + "Reading".
    ReadingLine(QLineEdit &field, QWidget *parent);

    /// Sets the filter text, and starts choosing its interpretation anew. One that has matched stays if
    /// `typed` only adds the values, so that no result is lost. Does not emit effectiveFilterChanged().
    void setTypedQuery(const Query &typed, Choice choice);
    [[nodiscard]] const Query &query() const { return m_query; }
    [[nodiscard]] const TextFilter &filter() const { return m_filter; }
    /// Call this after each filtering. `isComplete` is false while more rows are about to be searched.
    /// Returns true if it has switched to the next interpretation of the text, and emitted
    /// effectiveFilterChanged().
    bool reportMatches(bool hasMatches, bool isComplete = true);
    /// The line's link button, for a page that sets its tab order by hand.
    [[nodiscard]] QPushButton &link() const;

signals:
    /// The filter or its interpretation has changed, so the page must filter again.
    void effectiveFilterChanged();

private:
    void useQueryInterpretation(size_t index);
    void showInterpretationNote();
    void onLinkClicked();

    QLineEdit &m_field;
    QueryText m_typed;
    std::vector<SearchReading> m_readings = {SearchReading()};
    size_t m_index = 0;
    Query m_query;
    TextFilter m_filter;
    bool m_isFixed = false;
    bool m_findsNothing = false;
};

} // namespace etcdscope
