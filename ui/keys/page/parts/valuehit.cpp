// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/parts/valuehit.h"

#include "core/edit/writes/openkey.h"
#include "core/keys/search/searchreading.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/edit/values/valuefinder.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/search/searchbar.h"
#include "ui/keys/editor/keypage.h"

namespace etcdscope {

ValueHit::ValueHit(KeyBrowser &browser, const OpenKey &key, KeyPage &page, QObject *parent)
    : QObject(parent)
    , m_browser(browser)
    , m_open(key)
    , m_page(page)
{
    // Queued, so that the key's page has created its editor and shows the value first.
    connect(&browser, &KeyBrowser::targetChanged, this, &ValueHit::selectSearchMatchWhenLoaded,
            Qt::QueuedConnection);
    connect(&browser, &KeyBrowser::keyActivated, this, &ValueHit::selectSearchMatchWhenLoaded,
            Qt::QueuedConnection);
    connect(&key, &OpenKey::opened, this, &ValueHit::selectPendingSearchMatch, Qt::QueuedConnection);
}

void ValueHit::selectSearchMatchWhenLoaded()
{
    m_key.clear();
    m_isPending = true;
    selectPendingSearchMatch();
}

void ValueHit::selectPendingSearchMatch()
{
    if (!m_key.isEmpty() && m_key == m_open.key()) // the match was shown already; keep the cursor on a reload
        return;
    if (m_finder)
        m_finder->endHit();
    m_key.clear();
    if (!m_isPending || !m_browser.isOnValueHit() || m_browser.currentTarget().bytes != m_open.key() ||
        m_open.state() == OpenKey::State::Reading)
        return;
    m_isPending = false;
    m_key = m_open.key();
    m_finder = &m_page.editor().finder();
    const KeyPattern pattern = patternInValue(m_browser.search().query().text().pattern);
    m_finder->showHit({.text = pattern.text,
                       .matchCase = pattern.matchCase,
                       .isRegex = pattern.kind == KeyPattern::Kind::RegularExpression});
}

} // namespace etcdscope
