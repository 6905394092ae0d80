// SPDX-License-Identifier: Apache-2.0
#include "app/window/recentkeyfinder.h"

#include "core/base/printable.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/preferences/preferences.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/workspace.h"

#include <QPointer>

#include <vector>

namespace etcdscope {

RecentKeyFinder::RecentKeyFinder(MainWindow &window)
    : Finder(&window)
    , m_window(window)
{
}

QList<Finder::Found> RecentKeyFinder::found() const
{
    SessionView *const view = m_window.currentSession();
    const QPointer<Workspace> page = view ? view->workspace(ToKey::page) : nullptr;
    if (m_hasText || !page)
        return {};
    QList<Found> keys;
    const std::vector<Link *> links = view->session().links();
    for (Link *const link : links) {
        const Api api = link->api();
        const QString place = QString::fromLatin1(links.size() == 1 ? "" : api == Api::V2 ? "v2" : "v3");
        for (const QByteArray &key :
             link->keys().preferences().recent().mid(0, most / qsizetype(links.size()))) {
            const auto open = [page, key, api] {
                if (page)
                    Workspace::lead(page, ToKey{.key = key, .api = api});
            };
            keys.append({.name = printable(key), .place = place, .open = open});
        }
    }
    return keys;
}

} // namespace etcdscope
