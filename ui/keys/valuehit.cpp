// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/valuehit.h"

#include "core/edit/openkey.h"
#include "ui/keyeditor/keypage.h"
#include "ui/keylist/keybrowser.h"
#include "ui/keylist/search/searchbar.h"
#include "ui/keys/keyspaceview.h"
#include "ui/keys/parts/keypanel.h"
#include "ui/values/valueeditor.h"
#include "ui/values/valuefinder.h"

namespace etcdscope {

ValueHit::ValueHit(KeySpaceView &view)
    : QObject(&view)
    , m_view(view)
{
    // Queued, so that the page has its editor and its value.
    connect(&view.browser(), &KeyBrowser::targetChanged, this, &ValueHit::restart, Qt::QueuedConnection);
    connect(&view.browser(), &KeyBrowser::keyActivated, this, &ValueHit::restart, Qt::QueuedConnection);
    connect(&view.current(), &OpenKey::opened, this, &ValueHit::update, Qt::QueuedConnection);
}

void ValueHit::restart()
{
    m_key.clear();
    m_isPending = true;
    update();
}

void ValueHit::update()
{
    const OpenKey &open = m_view.current();
    if (!m_key.isEmpty() && m_key == open.key()) // a reload must not move the cursor
        return;
    if (m_finder)
        m_finder->endHit();
    m_key.clear();
    KeyBrowser &browser = m_view.browser();
    if (!m_isPending || !browser.isOnValueHit() || browser.currentTarget().bytes != open.key() ||
        open.state() == OpenKey::State::Reading)
        return;
    m_isPending = false;
    m_key = open.key();
    m_finder = &m_view.panel().page().editor().finder();
    const KeyPattern pattern = browser.search().query().text().pattern;
    m_finder->showHit({.text = pattern.text,
                       .matchCase = pattern.matchCase,
                       .isRegex = pattern.kind == KeyPattern::Kind::RegularExpression});
}

} // namespace etcdscope
