// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

#include <QByteArray>
#include <QString>

namespace etcdscope {

/// The result of parsing a GET of the v2 API.
struct V2Listed
{
    EntryBatch entries;
    qint64 total = 0; ///< keys in the range, regardless of the limit; with oneLevel also directories
    bool more = false;
    QString problem; ///< why this is no answer of etcd; empty = it is one
};

/// Parses the body of a GET. No tree is built, and strings are decoded in place, so that a million keys need
/// little more memory than the body. Directories are entries whose keys end with '/'; the root is left out.
/// The order is the one that `query` asks for, usually the byte order of the keys; the server's order
/// differs. `now` is when the answer came, as steadyNow(). May be called on any thread.
[[nodiscard]] V2Listed readV2Listing(QByteArray body, const ListQuery &query, qint64 now);

} // namespace etcdscope
