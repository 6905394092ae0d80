// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/exportformat.h"
#include "core/transfer/keysource.h"
#include "core/values/encryption.h"

#include <QByteArray>
#include <QByteArrayList>

#include <memory>

namespace etcdscope {

/// What an export of manifests has made of its keys.
struct ManifestTally
{
    struct Keys
    {
        qint64 count = 0;
        QByteArrayList first = {}; ///< at most SourceFacts::maxNames

        void add(const QByteArray &key);
    };

    qint64 manifests = 0;
    qint64 secrets = 0;
    Keys encrypted = {};          ///< left out, because they cannot be decrypted
    Keys unreadable = {};         ///< left out: no objects, damaged ones, or those of an unknown type
    Keys incomplete = {};         ///< see Manifest::lost
    bool hasDefinitions = false;  ///< or Namespaces. Objects that need them may stand before them.
    bool needsServerSide = false; ///< see Manifest
    bool hasHelmObjects = false;
};

/// Writes the manifest of each key, in the order of the keys. A comment stands for a key that has none.
class ManifestExport final : public ExportFormat
{
public:
    /// `keys` may be null.
    explicit ManifestExport(std::shared_ptr<const EncryptionKeys> keys);

    [[nodiscard]] QByteArray head(const SourceFacts &facts, const ExportCounts &counts) const override;
    void append(QByteArray &text, const SourcePart &part, qsizetype i) override;

    /// Read it only when the export has finished, because a worker counts.
    [[nodiscard]] const ManifestTally &tally() const { return m_tally; }

private:
    const std::shared_ptr<const EncryptionKeys> m_keys;
    ManifestTally m_tally;
};

} // namespace etcdscope
