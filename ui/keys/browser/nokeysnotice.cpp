// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/nokeysnotice.h"

#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/query/querysearch.h"
#include "core/keys/search/similarnames.h"
#include "core/models/searchresults.h"
#include "ui/keys/browser/search/searchbar.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/query/rightstext.h"
#include "ui/text/query/searchtext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/lists/emptyview.h"

#include <utility>

namespace etcdscope {

NoKeysNotice::NoKeysNotice(KeySpace &keys, const SearchResults &found, SearchBar &search, EmptyView &view,
                           QObject *parent)
    : QObject(parent)
    , m_keys(keys)
    , m_found(found)
    , m_values(found.fullSearch())
    , m_search(search)
    , m_view(view)
    , m_similar(new SimilarNames(keys.index(), this))
{
    connect(m_similar, &SimilarNames::nameSearchFinished, this, &NoKeysNotice::showSimilarNames);
    connect(&found, &SearchResults::searchRestarted, this,
            [this] { m_similar->start({}); }); // it would slow the search
    connect(&view, &EmptyView::linkActivated, this,
            [this](qsizetype index) { m_search.goTo(m_similar->names().value(index)); });
    connect(&view, &EmptyView::activated, this, &NoKeysNotice::takeRemedy);
}

void NoKeysNotice::takeRemedy()
{
    switch (m_remedy) {
    case Remedy::None:
        break;
    case Remedy::Refresh:
        emit refreshRequested();
        break;
    case Remedy::SignIn:
        emit signInRequested();
        break;
    case Remedy::NewKey:
        emit newKeyRequested();
        break;
    case Remedy::ClearSearch:
        m_search.clear();
        emit searchContinued();
        break;
    case Remedy::SearchServer:
        m_search.searchServer();
        emit searchContinued();
        break;
    case Remedy::SearchValues:
        m_search.searchValuesToo();
        emit searchContinued();
        break;
    case Remedy::GoOn:
        m_search.toggleFullSearch();
        break;
    }
}

void NoKeysNotice::update()
{
    const bool isServer = m_found.source() == SearchResults::Source::Server;
    const bool isName = m_search.isActive() && !isServer &&
                        m_search.query().text().pattern.kind != KeyPattern::Kind::RegularExpression;
    if (const QByteArray typed = isName ? m_search.typedKey().bytes : QByteArray();
        typed != m_similar->searchedName())
        m_similar->start(typed);
    showSimilarNames();
    if (m_keys.index().rowCount(rootDirectory) > 0 || isServer)
        sayNoResult();
    else
        sayNoKeys();
}

void NoKeysNotice::showSimilarNames()
{
    QStringList names;
    for (const QByteArray &name : m_similar->names())
        names += printable(name);
    m_view.setLinks(tr("Similar names:"), names);
}

void NoKeysNotice::sayNoKeys()
{
    const LiveFeed &feed = m_keys.feed();
    const QString why = feed.lastError() ? errorText(*feed.lastError()) : QString();
    switch (feed.state()) {
    case LiveFeed::State::Loading:
        if (!feed.lastError())
            say(tr("Loading keys…"), {}, Remedy::None);
        else
            say(tr("Keys not loaded yet"), why, Remedy::Refresh, tr("Retry"));
        break;
    case LiveFeed::State::Idle:
        say(tr("No keys loaded"), tr("Loading was stopped."), Remedy::Refresh, tr("Load Keys"));
        break;
    case LiveFeed::State::Failed:
        if (feed.lastError()->kind == ErrorKind::Unauthenticated) {
            say(tr("Not signed in"), tr("Sign in to see the keys."), Remedy::SignIn, tr("Sign In…"));
            break;
        }
        say(tr("Cannot load keys"),
            feed.lastError()->kind == ErrorKind::PermissionDenied && !m_refusal.isEmpty() ? m_refusal : why,
            Remedy::Refresh, tr("Retry"));
        break;
    case LiveFeed::State::CatchingUp:
    case LiveFeed::State::Live:
    case LiveFeed::State::Reconnecting:
    case LiveFeed::State::Comparing:
        if (const QString absence = absenceText(m_keys.store().features().completeness); !absence.isEmpty())
            say(tr("No keys"), absence, Remedy::None);
        else if (!m_keys.store().features().changes)
            say(tr("No keys"), tr("The snapshot has no keys at its last revision."), Remedy::None);
        else if (const QString scope = scopeNames(feed.ranges()); scope.isEmpty() && m_hasOthers)
            say(tr("No %1", "v3 keys").arg(spaceName(m_keys.store())),
                tr("New keys appear automatically. The other API has its own tree."), Remedy::NewKey,
                tr("New Key…"));
        else if (scope.isEmpty())
            say(tr("No keys"), tr("This cluster is empty. New keys appear automatically."), Remedy::NewKey,
                tr("New Key…"));
        else
            say(tr("No keys"), tr("This session is limited to %1. New keys appear automatically.").arg(scope),
                Remedy::NewKey, tr("New Key…"));
        break;
    }
}

void NoKeysNotice::sayNoResult()
{
    if (m_search.searchesValues() && m_values.state() == QuerySearch::State::Stopped) {
        say(tr("No match in %1 of %2 keys")
                .arg(formatNumber(m_values.tally().searched), formatNumber(valuesToSearch(m_keys, m_values))),
            m_values.error() ? errorText(*m_values.error()) : QString(), Remedy::GoOn, tr("Continue"));
        return;
    }
    const bool isLoaded = m_found.source() == SearchResults::Source::Loaded;
    const bool onServer = isLoaded && m_search.canSearchServer();
    QString text = noResultText(m_keys, m_found);
    if (m_search.searchesValues() && m_values.state() == QuerySearch::State::Complete)
        text += QLatin1Char(' ') + tr("Values searched: %1.").arg(formatNumber(m_values.tally().searched));
    if (m_hasOthers)
        text += QLatin1Char(' ') + tr("Only the %1 were searched.", "v3 keys").arg(spaceName(m_keys.store()));
    if (const QString absence = absenceText(m_keys.store().features().completeness); !absence.isEmpty())
        text += QLatin1Char(' ') + absence;
    if (resemblesExpression(m_search.exactQuery().text().pattern))
        text += QLatin1Char(' ') +
                tr("For a regular expression, turn on “Regular expression” (.*) in the search field.");
    const QString title = noResultTitle(m_keys, m_found);
    if (onServer)
        say(title, text, Remedy::SearchServer, tr("Search Server"));
    else if (isLoaded && !m_search.searchesValues())
        say(title, text, Remedy::SearchValues, tr("Search in Values"));
    else
        say(title, text, Remedy::ClearSearch, tr("Clear Search"));
}

void NoKeysNotice::say(const QString &title, const QString &text, Remedy remedy, const QString &button)
{
    m_remedy = remedy;
    if (m_view.title() != title || m_view.explanation() != text)
        m_view.setContent(title, text, remedy == Remedy::NewKey && !m_writable ? QString() : button);
}

bool NoKeysNotice::setWritable(bool writable)
{
    if (std::exchange(m_writable, writable) == writable)
        return false;
    m_view.setContent({}, {}); // so that update() fills it again, with or without the button
    return true;
}

} // namespace etcdscope
