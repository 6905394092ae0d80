// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/fieldcatalog.h"
#include "core/query/query.h"
#include "ui/widgets/filterfield.h"

namespace etcdscope {

class Preferences;

/// The field for a query. It colours the parts of a condition, underlines a mistake, and completes fields and
/// values. Escape closes the completion first. Numbers are read in the language of the window.
class QueryField final : public FilterField
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(QueryField)

public:
    explicit QueryField(QWidget *parent = nullptr);
    ~QueryField() override;

    [[nodiscard]] const Query &query() const { return m_query; }
    /// Takes the text and the options. QueryText::isLiteral holds until the user edits the text.
    void setQuery(const QueryText &text);
    /// Takes all but the text and the language of numbers.
    void setOptions(const QueryText &options);
    void setCatalog(const FieldCatalog &catalog);
    /// Returns a button with a star, which keeps the query by name in `preferences` and offers those that are
    /// kept. The caller gives it a place. `preferences` is borrowed.
    [[nodiscard]] QWidget *makeStar(Preferences &preferences, QWidget *parent);

signals:
    void queryChanged();
    /// The user has chosen a kept query, which the field has now. It counts as Enter.
    void keptChosen();
    /// The user types a condition, and the catalog is empty: give one with setCatalog().
    void catalogWanted();

private:
    Query m_query;
};

} // namespace etcdscope
