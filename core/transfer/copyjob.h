// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/keypair.h"

#include <QString>

#include <optional>

namespace etcdscope {

/// A copy, with all that is needed to go on with it in another run of the program. It has no values.
struct CopyJob
{
    /// With a query, its picks say which keys are copied, so that these are the keys of the preview.
    SourceChoice source = {};
    QString sourceName = {}; ///< of the source's connection
    Api sourceApi = Api::V3;
    quint64 sourceCluster = 0; ///< see identityOf()
    Mapping mapping = {};
    CopyChoices choices = {};
    Position previewedAt = {};         ///< of the destination
    qint64 total = 0;                  ///< keys of the source
    quint64 run = 0;                   ///< in the journal; 0 = the copy has not begun
    bool isQueryOfDestination = false; ///< the query has chosen the keys there; see Survey
    /// The destination had none of the keys in the preview. It only saves reads, and is not stored.
    bool wereAllNew = false;

    qint64 passed = 0;    ///< the first so many keys of the source are done with
    qint64 written = 0;   ///< of these
    qint64 leftAlone = 0; ///< somebody else has written them since the preview
    qint64 refused = 0;

    [[nodiscard]] QByteArray toBytes() const;
    /// std::nullopt unless the bytes are exactly those of toBytes(), of this or an earlier release. A job
    /// with a part of its mapping lost would write other keys.
    [[nodiscard]] static std::optional<CopyJob> fromBytes(const QByteArray &bytes);
};

} // namespace etcdscope
