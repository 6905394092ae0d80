// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QString>

namespace etcdscope {

class EmptyView;
class KeySpace;
class QuerySearch;
class SearchBar;
class SearchResults;
class SimilarNames;

/// Says in the place of the tree or of the search results why no key is listed there, and offers the next
/// step. Owned by the key browser, which decides when the notice is on screen.
class NoKeysNotice final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(NoKeysNotice)

public:
    /// All but the parent are borrowed.
    NoKeysNotice(KeySpace &keys, const SearchResults &found, SearchBar &search, EmptyView &view,
                 QObject *parent);

    /// Finds out the reason again. The browser calls this for every change while no key is listed.
    void update();

    /// The text for a server that refuses every key.
    void setRefusal(const QString &refusal) { m_refusal = refusal; }
    /// Whether the notice may offer to make a key; true in the beginning. Returns whether that is new.
    bool setWritable(bool writable);
    /// The cluster serves another API too, which has its own tree.
    void setHasOthers() { m_hasOthers = true; }

signals:
    /// The user wants the keys to be read again.
    void refreshRequested();
    void signInRequested();
    void newKeyRequested();
    /// The notice cleared the search or sent it to the server. The list shall take the focus.
    void searchContinued();

private:
    /// What the button of the view does.
    enum class Remedy { None, Refresh, SignIn, NewKey, ClearSearch, SearchServer, SearchValues, GoOn };

    void takeRemedy();
    void sayNoResult();
    void sayNoKeys();
    void showSimilarNames();
    void say(const QString &title, const QString &text, Remedy remedy, const QString &button = {});

    KeySpace &m_keys;
    const SearchResults &m_found;
    const QuerySearch &m_values;
    SearchBar &m_search;
    EmptyView &m_view;
    SimilarNames *m_similar;
    QString m_refusal;
    Remedy m_remedy = Remedy::None;
    bool m_writable = true;
    bool m_hasOthers = false;
};

} // namespace etcdscope
