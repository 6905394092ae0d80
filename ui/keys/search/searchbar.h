// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/keymatcher.h"
#include "ui/workspace/keytext.h"

#include <QWidget>

#include <optional>

class QToolButton;

namespace etcdscope {

class FilterField;
class KeySpace;
class SearchNote;
class SearchResults;
class ValueSearch;

/// The one field for finding keys. The user types a part of a name or value to search for it, or a whole key
/// to go there. In the field are the modes of the search.
class SearchBar final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SearchBar)

public:
    /// All but the parent are borrowed.
    SearchBar(KeySpace &keys, SearchResults &names, ValueSearch &values, QWidget *parent = nullptr);

    /// The line that says what was searched. It belongs below the field, but is no part of it.
    [[nodiscard]] SearchNote &note() const { return *m_note; }

    [[nodiscard]] QSize sizeHint() const override;

    /// Whether the user searches for something, so that the results should be visible.
    [[nodiscard]] bool isActive() const;
    [[nodiscard]] QString text() const;
    [[nodiscard]] KeyPattern pattern() const; ///< empty unless isActive()
    /// Types the text for the user.
    void setText(const QString &text);
    void clear();
    /// Gives the focus to the field, for a search.
    void focusText();
    /// Gives the focus to the field with this key in it, selected, like the address in a browser. Nothing is
    /// searched for until the user changes it.
    void focusAddress(const QByteArray &key);
    /// Whether the user wants to go to a key: focusAddress() came last.
    [[nodiscard]] bool isAddress() const { return m_address.has_value(); }
    /// Returns the key that the text names.
    [[nodiscard]] TypedKey typedKey() const;
    /// Shows at the field why the text names no key.
    void showProblem(const QString &problem);

    /// Whether the values are searched too.
    [[nodiscard]] bool searchesValues() const;
    void searchValuesToo();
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
    void resizeEvent(QResizeEvent *event) override;

private:
    void buildModes();
    void showModeMenu();
    QToolButton *addMode(const QString &sign, const QString &name, const QString &help,
                         const char *objectName, bool isSwitch = false);
    [[nodiscard]] bool handleKey(const QKeyEvent &event);
    [[nodiscard]] QByteArray serverPrefix() const;
    void startSearch();
    void startValueSearch();
    void actOnServer();
    void actOnValues();
    void dropAddress();
    void updateLook();

    KeySpace &m_keys;
    SearchResults &m_results;
    ValueSearch &m_valueSearch;
    std::optional<QString> m_address; // what focusAddress() put into the field
    SearchNote *m_note;
    FilterField *m_field;
    QWidget *m_controls; // inside the field
    QToolButton *m_case = nullptr;
    QToolButton *m_expression = nullptr;
    QToolButton *m_fuzzy = nullptr;
    QToolButton *m_values = nullptr;
    QToolButton *m_clear = nullptr;
    QToolButton *m_modeMenu = nullptr; // takes the place of the modes in a narrow field
    qint64 m_valuesSince = 0;          // position of the feed when the search in values began
};

} // namespace etcdscope
