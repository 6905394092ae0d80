// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/pasttree.h"

#include "core/apps/definitions/apprules.h"
#include "core/connections/profiles/environment.h"
#include "core/history/revisions/paststore.h"
#include "core/models/keytreemodel.h"
#include "core/values/preferences/preferences.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/search/searchbar.h"
#include "ui/keys/tree/directoryopener.h"
#include "ui/keys/tree/keycolumns.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/text/format.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/workspace/pageframe.h"

#include <QAction>

#include <utility>

namespace etcdscope {

PastTree::PastTree(KeySpace &present, Position at, Place place, QWidget *parent)
    : QWidget(parent)
    , m_keys(std::make_unique<PastStore>(present.store(), at), present.index().separator())
    , m_browser(new KeyBrowser(m_keys, Environment(), this, &present))
    , m_nothing(new EmptyView(this))
    , m_place(std::move(place))
{
    KeyTreeView &tree = m_browser->tree();
    tree.setAccessibleName(tr("Keys at revision %1").arg(formatNumber(at.value)));
    for (const FormatRule &rule : present.preferences().rules().all()) // the search asks m_keys for them
        m_keys.preferences().setRule(rule);
    AppRules::of(m_keys).mirrorRulesOf(present);
    const auto takeKeys = [&own = m_keys.preferences(), &chosen = present.preferences()] {
        if (own.rules().encryptionKeys() != chosen.rules().encryptionKeys())
            own.setEncryptionKeys(chosen.rules().encryptionKeys());
        SecretPatterns patterns = chosen.secretPatterns();
        patterns.apps = own.secretPatterns().apps;
        if (own.secretPatterns() != patterns)
            own.setSecretPatterns(patterns);
        if (const auto &secrets = chosen.rules().secrets())
            own.useSecretRules(secrets->revealsAll());
    };
    connect(&present.preferences(), &Preferences::changed, &m_keys.preferences(), takeKeys);
    takeKeys();
    tree.keys().readDetails(m_keys.store(), nullptr, &m_keys.preferences());
    auto *const values = new QAction(tr("Show Values in &List"), this);
    values->setCheckable(true);
    values->setChecked(true);
    new KeyColumns(tree, m_keys.store().features(), *values);
    connect(values, &QAction::toggled, m_browser, &KeyBrowser::setShowsValues);
    m_browser->setWritable(false);
    m_browser->setLimitedByRights(m_place.isLimitedByRights);
    framePage(*this, {.content = m_browser, .empty = m_nothing});

    connect(static_cast<PastStore *>(&m_keys.store()), &PastStore::compacted, this, &PastTree::compacted,
            Qt::QueuedConnection);
    connect(m_browser, &KeyBrowser::refreshRequested, &m_keys.feed(), &LiveFeed::refresh);
    connect(&m_keys.feed(), &LiveFeed::stateChanged, this, &PastTree::follow);
    m_nothing->setContent(tr("Loading keys…"), {});
    m_browser->hide();
}

PastTree::~PastTree()
{
    m_browser->blockSignals(true);
    delete m_browser; // before the key space
}

void PastTree::follow()
{
    const bool isLoaded = m_keys.feed().state() == LiveFeed::State::Live;
    const bool isEmpty = (isLoaded || m_keys.feed().ranges().isEmpty()) && m_keys.index().keyCount() == 0;
    m_nothing->setContent(tr("No keys at this revision"), {});
    m_nothing->setVisible(isEmpty);
    m_browser->setVisible(!isEmpty);
    if (!isLoaded || std::exchange(m_isAtPlace, true))
        return;
    for (const QByteArray &prefix : std::as_const(m_place.expanded))
        m_browser->opener().open(prefix, false);
    if (m_browser->currentTarget().kind != KeyTarget::Kind::None || m_browser->search().isActive())
        return; // the person has begun meanwhile
    if (m_keys.index().find(m_place.key))
        m_browser->reveal(m_place.key);
    if (!m_place.search.isEmpty())
        m_browser->search().setQuery(m_place.search, m_place.isRun);
}

PastTree::Place PastTree::placeIn(KeyBrowser &browser)
{
    return {browser.currentTarget().bytes, browser.tree().openDirectories(200),
            browser.search().query().text(), browser.isConditionRun(), browser.isLimitedByRights()};
}

PastTree::Place PastTree::place() const
{
    return m_isAtPlace && m_keys.feed().loadedKeys() > 0 ? placeIn(*m_browser) : m_place;
}

} // namespace etcdscope
