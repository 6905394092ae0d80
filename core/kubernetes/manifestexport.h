// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/exportformat.h"
#include "core/transfer/keysource.h"
#include "core/values/content/encryption/encryption.h"

#include <QByteArray>
#include <QByteArrayList>

#include <memory>

namespace etcdscope {

/// Counts the manifests that an export has written, and the keys that it has left out.
struct ManifestTally
{
    struct Keys
    {
        qint64 count = 0;
        QByteArrayList first = {}; ///< the first keys, at most SourceFacts::maxNames

        void add(const QByteArray &key);
    };

    qint64 manifests = 0;
    qint64 secrets = 0;
    Keys encrypted = {};  ///< left out: cannot be decrypted
    Keys unreadable = {}; ///< left out: not an object, damaged, or of an unknown kind
    Keys incomplete = {}; ///< written, but with data lost; see Manifest::lost
    /// Has CRDs or Namespaces. In key order, they may come after the objects that need them.
    bool hasDefinitions = false;
    bool needsServerSide = false; ///< some object is too large for a plain `kubectl apply`
    bool hasHelmObjects = false;
};

/// Writes the manifest of each key, in key order. A key without a manifest gets a YAML comment instead.
class ManifestExport final : public ExportFormat
{
public:
    /// `keys` may be null.
    explicit ManifestExport(std::shared_ptr<const EncryptionKeys> keys);

    [[nodiscard]] QByteArray head(const SourceFacts &facts, const ExportCounts &counts) const override;
    void append(QByteArray &text, const SourcePart &part, qsizetype i) override;

    /// Read this only after the export has finished, because a worker thread updates it.
    [[nodiscard]] const ManifestTally &tally() const { return m_tally; }

private:
    const std::shared_ptr<const EncryptionKeys> m_keys;
    ManifestTally m_tally;
};

} // namespace etcdscope
