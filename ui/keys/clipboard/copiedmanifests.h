// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

#include <QCoreApplication>
#include <QString>

#include <vector>

namespace etcdscope {

class EncryptionKeys;

/// What "Copy as Manifest" puts on the clipboard, and what it says. Secrets have their real values.
struct CopiedManifests
{
    Q_DECLARE_TR_FUNCTIONS(CopiedManifests)

public:
    /// Skips the keys that have no manifest, and says why. `keys` may be null. Call it on a worker.
    [[nodiscard]] static CopiedManifests of(const std::vector<Entry> &entries, const EncryptionKeys *keys);

    QString text = {}; ///< documents of YAML; empty = nothing is copied
    QString note = {};
};

} // namespace etcdscope
