// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/keystore.h"

#include <QPointer>

namespace etcdscope {

struct ListedPage
{
    EntryBatch entries;
    qint64 total = 0; ///< keys in the whole range, whatever the query's limit
    bool more = false;
    Position position = {};
    quint64 clusterId = 0;
};

/// Lists keys and returns them all at once, so keep the query small. `owner` must not outlive `store`.
[[nodiscard]] inline Call<ListedPage> listPage(KeyStore &store, const ListQuery &query, QObject *owner)
{
    const Promise<ListedPage> promise;
    Listing *const listing = store.list(query).release();
    listing->setParent(owner);
    promise.onCancel([alive = QPointer(listing)] {
        if (alive)
            alive->deleteLater();
    });
    QObject::connect(
        listing, &Listing::finished, listing, [listing, promise](const std::optional<Error> &error) {
            listing->deleteLater();
            if (error)
                promise.finish(*error);
            else
                promise.finish(ListedPage{std::move(listing->pending()), listing->total(), listing->more(),
                                          listing->position(), listing->clusterId()});
        });
    return promise.call();
}

} // namespace etcdscope
