// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querytext.h"
#include "core/store/entry.h"
#include "core/store/keyranges.h"

#include <QString>

#include <variant>

namespace etcdscope {

class KeySpace;

/// Marks keys on the clipboard or in a drag.
inline constexpr QLatin1String keysMimeType("application/x-etcdscope-keys");

/// The keys that a transfer reads.
struct TransferSource
{
    const KeySpace *keys = nullptr; ///< only to tell it from the others that are open
    QByteArray prefix = {};
    KeyRanges selection = {}; ///< empty = all keys with the prefix
    QueryText query = {};     ///< only the keys that match; empty = all
    qint64 revision = 0;      ///< 0 = the newest
};

struct ExportRequest
{
    TransferSource source = {};
};

struct CompareRequest
{
    TransferSource source = {};
};

/// Asks the user for a key space, and continues there as a CopyHereRequest.
struct CopyToRequest
{
    TransferSource source = {};
};

/// Copies into the key space of ToTransfer::api.
struct CopyHereRequest
{
    TransferSource source = {};
};

/// A copy into the key space of ToTransfer::api, whose preview starts at once.
struct PasteRequest
{
    TransferSource source = {};
    QByteArray newPrefix = {}; ///< replaces the prefix of the source
    bool isMove = false;       ///< ToOriginals follows the copy
};

/// Imports a file, a folder or text into the key space of ToTransfer::api.
struct ImportRequest
{
    QByteArray prefix = {};
    KeyRanges selection = {}; ///< the keys that were selected; with any, no source is chosen in advance
    QString file = {};        ///< empty = the user has still to choose it
    /// Takes the place of `file`. The names of settings are put below `prefix`.
    QByteArray pastedText = {};
};

/// Restores keys of the key space of ToTransfer::api from a snapshot, which the user may still have to open.
struct RestoreKeysRequest
{
    TransferSource source = {}; ///< the snapshot takes the place of its key space and its revision
};

/// Restores a Kubernetes namespace as manifests.
struct RestoreNamespaceRequest
{
    QByteArray key = {}; ///< any key or folder of the namespace, or of none
    qint64 revision = 0; ///< 0 = the newest
    /// Goes back from `revision` to before the deletion of the namespace began.
    bool isBeforeDeletion = false;
};

/// What the user wants from the Transfer page; see ToTransfer. It is a struct, so that it can be declared
/// forward.
struct TransferRequest
    : std::variant<ExportRequest, CompareRequest, CopyToRequest, CopyHereRequest, PasteRequest, ImportRequest,
                   RestoreKeysRequest, RestoreNamespaceRequest>
{
    using variant::variant;
};

} // namespace etcdscope
