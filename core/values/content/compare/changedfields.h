// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/valuedecoder.h"
#include "core/values/content/valueline.h"

#include <QList>

#include <array>
#include <optional>
#include <vector>

namespace etcdscope {

enum class SecretChange { None, Added, Changed, Deleted };

/// A field that differs between two values. Its secrets are masked.
struct FieldChange
{
    QString field = {};                   ///< "spec.ports[0].port"
    std::optional<ValueLine> before = {}; ///< empty = there was no such field
    std::optional<ValueLine> after = {};
    SecretChange secret = SecretChange::None;
};

/// A name or a scalar that is at the same path in both values, with its byte range in each.
struct CommonToken
{
    std::array<qsizetype, 2> begin = {};
    std::array<qsizetype, 2> end = {};
    bool isEqual = true; ///< the parsed values are equal, even if they are spelled differently
};

struct ChangedFields
{
    std::array<DecodedValue, 2> sides = {}; ///< the old and the new value, not masked
    bool isSecretObject = false;   ///< the value is a Kubernetes Secret; `sides` hold only the masked datum
    bool hasFields = false;        ///< false for plain text, and if a side cannot be decoded
    QList<FieldChange> first = {}; ///< the first changes, in the order of the new value
    int count = 0;                 ///< the number of all changed fields, also those not listed in `first`
    std::optional<QString> changedSecret = {}; ///< the first field with a changed secret, listed or not
    bool isReordered = false;
    bool omitsBookkeeping = false;
    std::vector<CommonToken> common = {};
};

/// Compares two values field by field, and describes the first `maxListed` changes. The bookkeeping of
/// Kubernetes, such as managedFields, only counts if nothing else differs. Call it on a worker.
[[nodiscard]] ChangedFields changedFields(const QByteArray &before, const QByteArray &after,
                                          const Encoding &encoding, int maxListed,
                                          DecodingLimits limits = lineLimits());

} // namespace etcdscope
