// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/fieldcatalog.h"
#include "core/query/query.h"
#include "core/query/querysearch.h"

#include <QList>
#include <QObject>

#include <optional>

namespace etcdscope {

class KeySpace;

/// The search for the condition in the field, with its columns, groups and order. A condition that reads
/// nothing runs as it is typed. Any other waits for run(), and until then search() has the former condition.
class ConditionSearch final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ConditionSearch)

public:
    /// `keys` is borrowed.
    ConditionSearch(KeySpace &keys, QObject *parent);

    /// Takes a Condition or a Mistaken query. An empty one ends the search.
    void setTyped(const Query &query);
    /// Searches for the typed condition, or continues a search for it that was stopped.
    void run();
    void stop();

    [[nodiscard]] const Query &typed() const { return m_typed; }
    [[nodiscard]] QuerySearch &search() { return m_search; }
    [[nodiscard]] const QuerySearch &search() const { return m_search; }
    /// Whether search() has the results of typed(). An unfinished last part makes no difference.
    [[nodiscard]] bool isCurrent() const;
    /// The fields of the results, or else of the values that were searched. It may be empty.
    [[nodiscard]] const FieldCatalog &catalog() const;

    // These choices hold until the search ends.

    [[nodiscard]] const QueryLayout &layout() const { return m_layout; }
    [[nodiscard]] bool hasChosenColumns() const { return m_hasChosenColumns; }
    void setColumnShown(const QuerySubject &subject, bool isShown);
    void groupBy(const std::optional<QuerySubject> &subject);
    /// The same subject again turns the order round.
    void sortBy(const QuerySubject &subject);

signals:
    /// Any of the answers above, or the results, may have changed.
    void changed();
    void layoutChanged();
    /// A search for another condition has begun.
    void restarted();

private:
    [[nodiscard]] bool showsProblems() const;
    void followRules();
    void start();
    void runIfFree();
    void followSearch();
    void applyLayout();

    KeySpace &m_keys;
    QuerySearch m_search;
    Query m_typed;
    Query m_started;
    FormatRules m_rules; // of m_started
    QueryLayout m_layout{.isNatural = true};
    bool m_hasChosenColumns = false;
    bool m_hasUsualColumns = false;
};

} // namespace etcdscope
