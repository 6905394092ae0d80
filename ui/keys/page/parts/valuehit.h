// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QPointer>

namespace etcdscope {

class KeyBrowser;
class KeyPage;
class OpenKey;
class ValueFinder;

/// When the user opens a result of a value search, passes the search text to the key's editor. The editor
/// then selects the match, and F3 continues in the value. The view owns this object.
class ValueHit final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ValueHit)

public:
    ValueHit(KeyBrowser &browser, const OpenKey &key, KeyPage &page, QObject *parent);

private:
    void selectSearchMatchWhenLoaded();
    void selectPendingSearchMatch();

    KeyBrowser &m_browser;
    const OpenKey &m_open;
    KeyPage &m_page;
    QPointer<ValueFinder> m_finder; // the editor's finder, while it shows the hit
    QByteArray m_key;
    bool m_isPending = false; // a result was chosen, and its match is not shown yet
};

} // namespace etcdscope
