// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/query.h"
#include "core/keys/search/searchreading.h"
#include "ui/keys/browser/search/readingchooser.h"
#include "ui/text/keytext.h"

#include <QWidget>

#include <optional>

class QAbstractButton;

namespace etcdscope {

class CatalogSample;
class ConditionSearch;
class FrameRow;
class KeySpace;
class Preferences;
class QueryField;
class SearchNote;
class SearchResults;

/// The one field for finding keys. The user types a part of a name or value to search for it, a condition, or
/// a whole key to go there.
class SearchBar final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SearchBar)

public:
    /// All but the parent are borrowed. `kept` has the queries that the user keeps by name.
    SearchBar(KeySpace &keys, SearchResults &results, ConditionSearch &conditions, Preferences &kept,
              QWidget *parent = nullptr);

    /// The line with the options of the search. It belongs below the field, and hides itself without a
    /// search.
    [[nodiscard]] QWidget &options() const;
    /// The line that says what was searched. It belongs below the field, but is no part of it.
    [[nodiscard]] SearchNote &note() const { return *m_note; }

    [[nodiscard]] QSize sizeHint() const override;

    /// Whether the user searches for something, so that the results should be visible.
    [[nodiscard]] bool isActive() const;
    [[nodiscard]] QString text() const;
    /// The text as it is read. Empty unless isActive().
    [[nodiscard]] const Query &query() const { return m_query; }
    /// The same in its exact reading.
    [[nodiscard]] Query exactQuery() const;
    [[nodiscard]] SearchReading::Kind reading() const { return m_reading.kind(); }
    /// Whether Enter has to wait until it is known which reading has a match.
    [[nodiscard]] bool isChoosingReading() const;
    /// Whether the text is read as a condition, also as one with a mistake.
    [[nodiscard]] bool isCondition() const;
    /// Types the text for the user, and sets the modes. With `runs`, a condition does not wait for Enter. No
    /// other reading is tried, so a saved query keeps its meaning.
    void setQuery(const QueryText &text, bool runs);
    /// Types this key or folder, and opens it.
    void goTo(const QByteArray &name);
    /// Stops a search that reads. False if there is none.
    bool stopReading();
    void clear();
    /// Gives the focus to the field, for a search.
    void focusText();
    /// The same, but an empty field gets the text that clear() has last removed. Returns whether it did.
    bool focusLastText();
    /// The same, but what is typed next goes on with the text.
    void focusEnd();
    /// Gives the focus to the field with this key in it, selected, like the address in a browser. Nothing is
    /// searched for until the user changes it.
    void focusAddress(const QByteArray &key);
    /// Whether the user still types over the key of focusAddress(). The text is searched like any other, but
    /// Back does not return to it, unless the user goes on to the results.
    [[nodiscard]] bool isAddress() const { return m_address.has_value(); }
    /// Returns the key that the text names.
    [[nodiscard]] TypedKey typedKey() const;
    /// Shows at the field why the text names no key.
    void showProblem(const QString &problem);

    /// Whether the values are searched for the text too.
    [[nodiscard]] bool searchesValues() const;
    void searchValuesToo();
    /// Stops searching the values or sorting, or continues it.
    void toggleFullSearch();
    /// Whether searchServer() would ask for something.
    [[nodiscard]] bool canSearchServer() const;
    void searchServer();
    /// Call this when more or fewer keys are loaded than before.
    void updateScope();

signals:
    /// isActive() or the results may have changed.
    void changed();
    /// Enter, or Ctrl+Enter, which means exactly the typed key.
    void entered(bool exactly);
    /// Give the focus to the list.
    void listRequested();
    /// Give the focus to the widget that had it before.
    void left();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void buildModes();
    QAbstractButton *addMode(QAbstractButton *button, const QString &sign, const QString &name,
                             const QString &help, const char *objectName);
    [[nodiscard]] bool handleKey(const QKeyEvent &event);
    [[nodiscard]] QByteArray serverPrefix() const;
    void takeModes();
    void startSearch();
    void searchReading();
    void tryNextReading();
    void updateCatalog();
    void searchAsText();
    void searchExactText();
    void actOnServer();
    void dropAddress();
    void keepAddressAsSearch();
    void updateLook();

    KeySpace &m_keys;
    SearchResults &m_results;
    ConditionSearch &m_conditions;
    CatalogSample *m_sample;
    Query m_query;
    ReadingChooser m_reading;
    QString m_lastText;
    std::optional<QString> m_address; // what focusAddress() put into the field
    SearchNote *m_note;
    QueryField *m_field;
    QWidget *m_controls; // inside the field
    FrameRow *m_options;
    QAbstractButton *m_case = nullptr;
    QAbstractButton *m_expression = nullptr;
    QAbstractButton *m_fuzzy = nullptr;
    QAbstractButton *m_values = nullptr;
    QWidget *m_star = nullptr;
    QAbstractButton *m_clear = nullptr;
};

} // namespace etcdscope
