// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/tables/folderreader.h"
#include "core/apps/tables/keytype.h"
#include "core/base/async/stoptoken.h"
#include "core/values/content/fields.h"
#include "core/values/preferences/formatrules.h"

#include <QList>

#include <optional>
#include <vector>

namespace etcdscope {

struct TableColumn
{
    enum class Kind { Key, Field, Size, Revision, Expiry };

    Kind kind = Kind::Key;
    FieldPath path = {}; ///< of a Field; empty = the preview of the whole value

    bool operator==(const TableColumn &) const = default;
};

/// What the person has chosen for a table. The rest is proposed.
struct TableChoices
{
    FormatRules rules = {};
    std::optional<KeyType> keyType = {};
    std::optional<QList<FieldPath>> fields = {};

    bool operator==(const TableChoices &) const = default;
};

/// How the entries of a table become cells.
struct TableLayout
{
    static constexpr qsizetype sampleSize = 100;

    TableScope scope = {};
    FormatRules rules = {};
    KeyType keyType = {};
    Encoding encoding = {}; ///< for keys without a rule; automatic = the values have no format in common
    QList<FieldPath> fields = {FieldPath()}; ///< the columns, never none
    QList<FieldPath> offered = {};           ///< all fields of the samples

    /// Proposes what was not chosen from some entries. Call it on a worker. The result is useless once
    /// `stop` is set.
    [[nodiscard]] static TableLayout propose(const TableScope &scope, const TableChoices &choices,
                                             const std::vector<Entry> &samples, const StopToken &stop);

    [[nodiscard]] Encoding encodingOf(const QByteArray &key) const;
    /// Decodes with lower limits than for a single value, because a table has many.
    [[nodiscard]] DecodedValue decode(const QByteArray &key, const QByteArray &value) const;
    /// The tree in which the columns of a decode() are looked up, if it is not `value.datum`; see
    /// expandedFields(). The column of the whole value always shows `value.datum`.
    [[nodiscard]] std::optional<DecodedValue> expand(const DecodedValue &value) const;
    /// Returns the bytes of a decode() with `typed` in a column; see withExpandedField().
    [[nodiscard]] EncodedValue withCell(const DecodedValue &value, const FieldPath &path,
                                        const QByteArray &typed, bool addsText) const;
    /// The key without the prefix, in its type.
    [[nodiscard]] QString nameOf(const QByteArray &key) const;
    [[nodiscard]] QList<TableColumn> columns() const;

    bool operator==(const TableLayout &) const = default;
};

} // namespace etcdscope
