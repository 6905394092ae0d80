// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <optional>
#include <string>
#include <vector>

namespace etcdscope {

/// A decoded value or a part of it, in the same shape for all formats.
struct Datum
{
    enum class Kind : quint8 {
        Null,
        Boolean, ///< `text` is "true" or "false"
        Integer, ///< `text` is decimal, of any length
        Float,   ///< `text` is as in JSON, or "NaN", "Infinity", "-Infinity"
        Text,    ///< `text` is UTF-8
        Bytes,
        List,
        Map,    ///< `items` are a name, its value, the next name, and so on; a name can be of any kind
        Tagged, ///< `text` names a type that only some formats have, and `items` are its contents
    };

    Kind kind = Kind::Null;
    std::string text = {};
    std::vector<Datum> items = {};
    quint32 begin = 0; ///< where it stands in the bytes that were decoded
    quint32 end = 0;

    [[nodiscard]] static Datum ofText(QByteArrayView text)
    {
        return {Kind::Text, {text.begin(), text.end()}};
    }
    [[nodiscard]] static Datum ofBytes(QByteArrayView bytes)
    {
        return {Kind::Bytes, {bytes.begin(), bytes.end()}};
    }
    /// Text if the bytes are valid UTF-8.
    [[nodiscard]] static Datum ofTextOrBytes(QByteArrayView bytes);
    [[nodiscard]] static Datum ofBoolean(bool truth) { return {Kind::Boolean, truth ? "true" : "false"}; }
    [[nodiscard]] static Datum ofUnsigned(quint64 number) { return {Kind::Integer, std::to_string(number)}; }
    /// The lowest `size` bytes of `bits` are a two's complement.
    [[nodiscard]] static Datum ofSigned(quint64 bits, int size = 8);
    /// Both have the fewest digits that give the same number again.
    [[nodiscard]] static Datum ofDouble(double number);
    [[nodiscard]] static Datum ofFloat(float number);
    [[nodiscard]] static Datum tagged(std::string tag, Datum content);

    [[nodiscard]] bool isScalar() const { return kind < Kind::List; }
    [[nodiscard]] bool isNumber() const { return kind == Kind::Integer || kind == Kind::Float; }
    [[nodiscard]] bool hasTag(std::string_view tag) const { return kind == Kind::Tagged && text == tag; }
    [[nodiscard]] QByteArray bytes() const { return QByteArray::fromStdString(text); }
    /// Both return std::nullopt unless this is an Integer that fits into `size` bytes.
    [[nodiscard]] std::optional<qint64> toSigned(int size = 8) const;
    [[nodiscard]] std::optional<quint64> toUnsigned(int size = 8) const;
    /// std::nullopt unless this is a number in the range of a double.
    [[nodiscard]] std::optional<double> toDouble() const;
    /// The bits of the nearest IEEE 754 number of 4 or 8 bytes; std::nullopt outside of its range.
    [[nodiscard]] std::optional<quint64> toFloatBits(int size) const;

    /// The value of the last member of a Map with this name; null if there is none.
    [[nodiscard]] const Datum *find(std::string_view name) const;
    /// Appends a member to a Map.
    void add(Datum name, Datum value);

    /// Compares the meaning, not the place.
    bool operator==(const Datum &other) const;
};

/// Returns for each item of `wanted` the item of `former` that it stems from, or null. Members are matched by
/// name, other items by their place. An encoder uses this to keep the bytes that nobody has changed.
[[nodiscard]] std::vector<const Datum *> counterparts(const Datum &wanted, const Datum *former);

struct ChangedPart
{
    const Datum *wanted;
    const Datum *former;
};

/// Returns the smallest parts in which two trees differ. The part that stands last in the former bytes comes
/// first.
[[nodiscard]] std::vector<ChangedPart> changedParts(const Datum &wanted, const Datum &former);

} // namespace etcdscope
