// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

#include <QCoreApplication>
#include <QString>

#include <vector>

namespace etcdscope {

class EncryptionKeys;

/// The clipboard text and status message of "Copy as Manifest". The values of Secrets are not masked.
struct CopiedManifests
{
    Q_DECLARE_TR_FUNCTIONS(CopiedManifests)

public:
    /// Keys without a manifest are skipped, and `note` says why. `keys` may be null. Call it on a worker.
    [[nodiscard]] static CopiedManifests of(const std::vector<Entry> &entries, const EncryptionKeys *keys);

    QString text = {}; ///< documents of YAML; empty = nothing is copied
    QString note = {};
};

} // namespace etcdscope
