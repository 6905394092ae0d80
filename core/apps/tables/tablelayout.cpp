// SPDX-License-Identifier: Apache-2.0
#include "core/apps/tables/tablelayout.h"

#include "core/keys/query/fields/kubectlcolumns.h"
#include "core/keys/query/fields/valuefields.h"
#include "core/values/content/secrets/secret.h"

#include <QByteArrayList>
#include <QByteArrayView>
#include <QHash>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr qsizetype mostProposedFields = 8;

/// These have no structure. Only many of them together show what they are.
Encoding proposeScalar(const std::vector<DecodedValue> &values)
{
    const auto all = [&values](ScalarType type, bool isSet) {
        return std::ranges::all_of(values, [=](const DecodedValue &value) {
            const QByteArray &bytes = value.layers.last();
            const qsizetype size = isSet ? scalarSize(type) : bytes.size();
            if (type == ScalarType::String)
                return bytes.isEmpty() ||
                       std::ranges::all_of(bytes.split('\0'),
                                           [type](const QByteArray &one) { return isPlausible(type, one); });
            for (qsizetype at = 0; at < std::min<qsizetype>(bytes.size(), 256); at += size) {
                if (const QByteArray one = bytes.mid(at, size);
                    !isPlausible(type, one) && one != QByteArray(scalarSize(type), '\0'))
                    return false;
            }
            return true;
        });
    };
    using enum ScalarType;
    for (const auto &[format, type] : {std::pair{"oid", Oid},
                                       {"timestamp", Timestamp},
                                       {"uuid", Uuid},
                                       {"uuid-set", Uuid},
                                       {"oid-set", Oid},
                                       {"string-set", String}}) {
        if (all(type, QByteArrayView(format).endsWith("-set")))
            return {format, values[0].encoding.wrappers};
    }
    return {};
}

Encoding proposeEncoding(const TableLayout &layout, const std::vector<Entry> &samples, const StopToken &stop)
{
    std::vector<DecodedValue> values;
    for (const Entry &sample : samples) {
        if (!sample.value.isEmpty() && !stop.isStopped()) {
            values.push_back(layout.decode(sample.key, sample.value));
            values.back().datum = {};
        }
    }
    if (values.empty())
        return {};
    const auto share = [&values](const DecodedValue &one) {
        return std::ranges::count(values, one.encoding, &DecodedValue::encoding);
    };
    const DecodedValue &common = *std::ranges::max_element(values, {}, share);
    const bool isShared = 10 * size_t(share(common)) >= (layout.scope.isSlot ? 7 : 9) * values.size();
    const bool isPlain = common.encoding.format == "binary" || common.encoding.format == "text";
    if (!layout.scope.isSlot)
        return isShared && !isPlain ? common.encoding : Encoding();
    const bool hasBinary =
        std::ranges::any_of(values, [](const DecodedValue &one) { return one.encoding.format == "binary"; });
    const Encoding scalar = hasBinary ? proposeScalar(values) : Encoding();
    return scalar.isAutomatic() && isShared ? common.encoding : scalar;
}

DecodingLimits tableLimits()
{
    return {.bytes = 4 * 1024 * 1024, .items = 500'000};
}

/// The root element of XML does not count as one of the two levels.
QList<FieldPath> columnsOfValue(const DecodedValue &value)
{
    const std::vector<Datum> &root = value.datum.items;
    QList<FieldPath> paths =
        value.encoding.format == "xml" && root.size() == 2 ? fieldsOf(root[1]) : QList<FieldPath>();
    for (FieldPath &path : paths)
        path.prepend(root[0].bytes());
    return paths.isEmpty() ? fieldsOf(value.datum) : paths;
}

} // namespace

TableLayout TableLayout::propose(const TableScope &scope, const TableChoices &choices,
                                 const std::vector<Entry> &samples, const StopToken &stop)
{
    TableLayout layout{scope};
    layout.rules.setEncryptionKeys(choices.rules.encryptionKeys());
    layout.encoding = choices.rules.ruleOf(scope.prefix).encoding.withoutKeys();
    if (layout.encoding.isAutomatic())
        layout.encoding = proposeEncoding(layout, samples, stop).withoutKeys();
    layout.rules = choices.rules;
    QByteArrayList names;
    QHash<FieldPath, size_t> counts;
    size_t records = 0;
    size_t configFiles = 0;                    // plain text with fields
    std::optional<QList<FieldPath>> ofKubectl; // if all records have the same
    for (const Entry &sample : samples) {
        if (stop.isStopped())
            return layout;
        names += sample.key.mid(scope.prefix.size());
        const DecodedValue value = layout.decode(sample.key, sample.value);
        const std::optional<DecodedValue> expanded = layout.expand(value);
        // In a damaged Secret, a name may have swallowed a value.
        const QList<FieldPath> paths = value.error && looksLikeSecret(value.layers.last())
                                           ? QList<FieldPath>()
                                           : columnsOfValue(expanded ? *expanded : value);
        (value.encoding.format == "text" ? configFiles : records) += !paths.isEmpty();
        if (const QList<FieldPath> columns = kubectlColumns(value.datum); !paths.isEmpty() && !value.error)
            ofKubectl = ofKubectl.value_or(columns) == columns ? columns : QList<FieldPath>();
        for (const FieldPath &path : paths) {
            if (++counts[path] == 1 && layout.offered.size() < 60)
                layout.offered.append(path);
        }
    }
    layout.keyType = choices.keyType ? *choices.keyType : KeyType::propose(names);
    if (!choices.keyType && !scope.isSlot && layout.keyType.parts[0] == ScalarType::Binary)
        layout.keyType = {}; // a folder with odd names is easier to read with escapes
    layout.fields = layout.offered;
    layout.fields.removeIf([&](const FieldPath &path) { return 2 * counts[path] <= samples.size(); });
    layout.fields = layout.fields.mid(0, mostProposedFields);
    if (std::max(records, configFiles) < samples.size() && layout.encoding.isAutomatic())
        layout.fields.prepend({});
    if (ofKubectl && !ofKubectl->isEmpty()) {
        layout.fields = *ofKubectl;
        layout.offered = *ofKubectl + layout.offered;
    }
    layout.fields = choices.fields.value_or(layout.fields);
    if (layout.fields.isEmpty())
        layout.fields.append(FieldPath());
    return layout;
}

Encoding TableLayout::encodingOf(const QByteArray &key) const
{
    const Encoding chosen = rules.ruleOf(key).encoding;
    return chosen.isAutomatic() ? encoding.withKeysOf(chosen) : chosen;
}

DecodedValue TableLayout::decode(const QByteArray &key, const QByteArray &value) const
{
    return decodeValue(value, encodingOf(key), tableLimits());
}

std::optional<DecodedValue> TableLayout::expand(const DecodedValue &value) const
{
    return expandedFields(value, rules.formatOf(value.encoding.key).format.isEmpty(), tableLimits());
}

EncodedValue TableLayout::withCell(const DecodedValue &value, const FieldPath &path, const QByteArray &typed,
                                   bool addsText) const
{
    return withExpandedField(value, rules.formatOf(value.encoding.key).format.isEmpty(), path, typed,
                             addsText);
}

QString TableLayout::nameOf(const QByteArray &key) const
{
    return keyType.text(key.mid(scope.prefix.size()));
}

QList<TableColumn> TableLayout::columns() const
{
    using enum TableColumn::Kind;
    QList<TableColumn> all{{Key}};
    for (const FieldPath &path : fields)
        all += TableColumn{Field, path};
    return all + QList<TableColumn>{{Size}, {Revision}, {Expiry}};
}

} // namespace etcdscope
