// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querytext.h"
#include "core/store/entry.h"
#include "core/store/keyranges.h"

#include <QString>

#include <memory>
#include <optional>

namespace etcdscope {

class CopiedKeys;
class KeySpace;

/// Marks keys on the clipboard or in a drag.
inline constexpr QLatin1String keysMimeType("application/x-etcdscope-keys");

/// Keys that the user wants to export, copy or compare; see ToTransfer.
struct TransferRequest
{
    enum class Kind {
        Export,
        Import,   ///< from a file into `keys`
        CopyTo,   ///< the user has still to say into which key space
        CopyHere, ///< into the key space of ToTransfer::api
        Compare,
        Restore,          ///< into `keys`, from a snapshot that the user has still to choose
        RestoreNamespace, ///< as manifests; `prefix` is any key or folder of it, or of none
        DeleteOriginals,  ///< for the Keys workspace: the second half of a move
    };

    Kind kind = Kind::Export;
    const KeySpace *keys = nullptr; ///< only to tell it from the others that are open
    QByteArray prefix = {};
    KeyRanges selection = {}; ///< empty = all keys with the prefix
    QueryText query = {};     ///< only the keys of the source that match; empty = all
    QString file = {};        ///< for Import; empty = the user has still to choose it
    qint64 revision = 0;      ///< of the source; 0 = the newest
    std::optional<QByteArray> pastedAs =
        {};              ///< for CopyHere: replaces `prefix`, and the preview starts at once
    bool isMove = false; ///< with `pastedAs`: DeleteOriginals follows the copy
    std::shared_ptr<const CopiedKeys> copied = {}; ///< for DeleteOriginals
    /// For RestoreNamespace: go back from `revision` to before the deletion of the namespace began.
    bool isBeforeDeletion = false;
    /// For Import: text that takes the place of `file`. The names of settings are put below `prefix`.
    QByteArray pastedText = {};
};

} // namespace etcdscope
