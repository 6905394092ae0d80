// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/query.h"

#include <QTimer>
#include <QWidget>

namespace etcdscope {

class ChangeSearch;
class KeySpace;
class NoteLine;
class QueryField;
class QueryLine;
class ReadingLine;

/// The lines below the search field of a History. They say how the text is read, and how far the search has
/// come. The bar also makes the field, which the page gives a place.
class HistorySearchBar final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HistorySearchBar)

public:
    /// `keys` is borrowed.
    HistorySearchBar(KeySpace &keys, QWidget *parent);

    [[nodiscard]] QueryField &field() const { return *m_field; }
    /// Emits queryChanged() at once.
    void setQuery(const QueryText &text);
    /// `search` is borrowed. `scope` says what it has searched, as a sentence. `isListComplete` is false
    /// while more changes may come.
    void showSearch(ChangeSearch &search, const QString &scope, bool hasMatches, bool isListComplete);

signals:
    /// Emitted when the user pauses in typing.
    void queryChanged(const etcdscope::Query &query);
    /// The user has stopped or resumed the search.
    void searchToggled();

private:
    void emitQuery();

    QueryField *m_field;
    ReadingLine *m_reading = nullptr;
    QueryLine *m_line;
    NoteLine *m_progress;
    ChangeSearch *m_search = nullptr;
    QTimer m_typing;
};

} // namespace etcdscope
