// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/parts/keylist.h"

#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/search/searchbar.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/widgets/lists/listandpage.h"

#include <QGuiApplication>

namespace etcdscope {

KeyList::KeyList(KeyBrowser &browser, ListAndPage &parts, QObject *parent)
    : QObject(parent)
    , m_browser(browser)
    , m_parts(parts)
{
    connect(&browser, &KeyBrowser::targetChanged, this, &KeyList::rowChosen);
    connect(&browser, &KeyBrowser::selectionSettled, this, &KeyList::selectionChanged);
    connect(&parts, &ListAndPage::coversListChanged, this, &KeyList::selectionChanged);
    connect(&browser.search(), &SearchBar::changed, this, &KeyList::searchEdited);
}

void KeyList::showLocation(const Location &location)
{
    const QSignalBlocker quiet(this);
    const bool isKey = location.kind == Location::Kind::Key;
    m_browser.showItem(
        {.kind = isKey ? KeyTarget::Kind::Key : KeyTarget::Kind::Directory, .bytes = location.name},
        location.query);
}

void KeyList::takeFocus()
{
    const QSignalBlocker quiet(this);
    m_parts.turnToList();
    m_browser.focusList();
}

bool KeyList::selectNeighbour()
{
    const QSignalBlocker quiet(this);
    return m_browser.selectNeighbour();
}

bool KeyList::isStepping() const
{
    return m_browser.search().isActive() ? QGuiApplication::mouseButtons() == Qt::NoButton
                                         : m_browser.tree().isStepping();
}

} // namespace etcdscope
