// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/searchreading.h"
#include "core/keys/textfilter.h"
#include "core/query/query.h"
#include "ui/widgets/noteline.h"

#include <vector>

class QLineEdit;
class QPushButton;

namespace etcdscope {

/// Chooses how the text of a filter is read (see readingsOf()), and says so below the field.
///
/// The page filters by filter() or query(), and passes the result to reportMatches(). Without a match, the
/// next reading is tried. A reading that has matched stays until the text changes, and so does the last one.
class ReadingLine final : public NoteLine
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ReadingLine)

public:
    enum class Choice {
        FirstMatch,
        Widest, ///< the last reading at once, for keys that do not exist yet
        Exact,
    };

    /// Returns the line for a field without conditions. A QueryField makes its own.
    [[nodiscard]] static ReadingLine *forPlainField(QLineEdit &field, QWidget *parent);
    /// `field` is borrowed, and has its object name. That of the line's text is this name + "Reading".
    ReadingLine(QLineEdit &field, QWidget *parent);

    /// Starts anew with what the field has now. It does not emit changed().
    void setTyped(const Query &typed, Choice choice);
    [[nodiscard]] const Query &query() const { return m_query; }
    [[nodiscard]] const TextFilter &filter() const { return m_filter; }
    /// Call this whenever rows were filtered by the present reading. `isComplete` is false while more rows
    /// are about to be searched. Returns true if it has moved to the next reading, and emitted changed().
    bool reportMatches(bool hasMatches, bool isComplete = true);
    /// For a page that sets the order of Tab by hand.
    [[nodiscard]] QPushButton &link() const;

signals:
    /// The page has to filter again.
    void changed();

private:
    void useReading(size_t index);
    void showText();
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
