// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/querytext.h"
#include "core/store/entry.h"
#include "core/store/keyranges.h"

#include <QString>

namespace etcdscope {

class KeySpace;

/// Keys that the user wants to export, copy or compare; see Destination::transfer.
struct TransferRequest
{
    enum class Kind {
        Export,
        Import,   ///< from a file into `keys`
        CopyTo,   ///< the user has still to say into which key space
        CopyHere, ///< into the key space of Destination::api
        Compare,
        Restore,          ///< into `keys`, from a snapshot that the user has still to choose
        RestoreNamespace, ///< as manifests; `prefix` is any key or folder of it, or of none
    };

    Kind kind = Kind::Export;
    const KeySpace *keys = nullptr; ///< only to tell it from the others that are open
    QByteArray prefix = {};
    KeyRanges selection = {}; ///< empty = all keys with the prefix
    QueryText query = {};     ///< only the keys of the source that match; empty = all
    QString file = {};        ///< for Import; empty = the user has still to choose it
    qint64 revision = 0;      ///< of the source; 0 = the newest
};

} // namespace etcdscope
