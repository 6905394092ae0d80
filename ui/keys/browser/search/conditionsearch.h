// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/fields/fieldcatalog.h"
#include "core/keys/query/query.h"
#include "core/keys/query/querysearch.h"

#include <QList>
#include <QObject>

#include <optional>

namespace etcdscope {

class KeySpace;

/// Runs the condition in the search field, and holds its columns, groups and order. A condition that needs no
/// request runs as it is typed. Any other waits for run(); until then, search() has the previous results.
class ConditionSearch final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ConditionSearch)

public:
    ConditionSearch(KeySpace &keys, QObject *parent);

    /// `query` is a condition, possibly with a syntax error. An empty query ends the search.
    void setTyped(const Query &query);
    /// Searches for the typed condition, or continues a search for it that was stopped.
    void run();
    void stop();

    [[nodiscard]] const Query &typedQuery() const { return m_typed; }
    [[nodiscard]] QuerySearch &search() { return m_search; }
    [[nodiscard]] const QuerySearch &search() const { return m_search; }
    /// Whether search() belongs to typedQuery(). An unfinished last term, such as "and status.", is ignored.
    [[nodiscard]] bool isSearchForTypedQuery() const;
    /// The fields seen in the results or, if there are none, in all searched values. It may be empty.
    [[nodiscard]] const FieldCatalog &catalog() const;

    // The user's columns, grouping and order last until setTyped() gets an empty query.

    [[nodiscard]] const QueryLayout &layout() const { return m_layout; }
    [[nodiscard]] bool hasChosenColumns() const { return m_hasChosenColumns; }
    void setColumnShown(const QuerySubject &subject, bool isShown);
    void groupBy(const std::optional<QuerySubject> &subject);
    /// Sorts in ascending order. Sorting by the same subject again reverses the order.
    void sortBy(const QuerySubject &subject);

signals:
    /// The results, or the value of any getter, may have changed.
    void changed();
    void layoutChanged();
    void restarted();

private:
    [[nodiscard]] bool showsProblems() const;
    void restartIfRulesChanged();
    void start();
    void runIfNoReadIsNeeded();
    void updateDefaultColumns();
    void applyLayout();

    KeySpace &m_keys;
    QuerySearch m_search;
    Query m_typed;
    Query m_started;
    FormatRules m_rules; // the rules with which m_started was run
    QueryLayout m_layout{.isNatural = true};
    bool m_hasChosenColumns = false;
    bool m_hasUsualColumns = false;
};

} // namespace etcdscope
