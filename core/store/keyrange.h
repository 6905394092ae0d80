// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace etcdscope {

/// A range of keys in byte order.
struct KeyRange
{
    enum class Extent {
        Single,  ///< exactly `begin`
        Span,    ///< begin <= key < end
        OpenEnd, ///< begin <= key
    };

    QByteArray begin;
    QByteArray end;
    Extent extent = Extent::Single;

    [[nodiscard]] static KeyRange single(const QByteArray &key) { return {key, {}, Extent::Single}; }
    [[nodiscard]] static KeyRange span(const QByteArray &begin, const QByteArray &end)
    {
        return {begin, end, Extent::Span};
    }
    [[nodiscard]] static KeyRange from(const QByteArray &begin) { return {begin, {}, Extent::OpenEnd}; }
    /// All keys that start with `prefix`; all keys if it is empty.
    [[nodiscard]] static KeyRange prefix(const QByteArray &prefix);
    [[nodiscard]] static KeyRange all() { return {{}, {}, Extent::OpenEnd}; }

    [[nodiscard]] bool contains(QByteArrayView key) const;
    /// Whether no key can be in the range.
    [[nodiscard]] bool isEmpty() const;
    /// Returns the part of this range from `key` on, including `key`.
    [[nodiscard]] KeyRange startingAt(const QByteArray &key) const;

    friend bool operator==(const KeyRange &, const KeyRange &) = default;
};

/// Returns the smallest byte string that is greater than `key`.
[[nodiscard]] inline QByteArray successorOf(const QByteArray &key)
{
    return key + '\0';
}

/// Returns the smallest byte string that is greater than everything that starts with `prefix`. Empty when
/// there is none: `prefix` is empty or has only bytes 0xff.
[[nodiscard]] QByteArray prefixSuccessor(QByteArrayView prefix);

/// The keys that a request of etcd names. An empty `rangeEnd` means only `key`, and a zero byte means no end.
[[nodiscard]] KeyRange requestedRange(const QByteArray &key, const QByteArray &rangeEnd);

/// The smallest byte string after all keys of a range; std::nullopt if the range has no end.
using KeyBound = std::optional<QByteArray>;
[[nodiscard]] KeyBound boundOf(const KeyRange &range);
[[nodiscard]] bool endsBefore(const KeyBound &left, const KeyBound &right);
[[nodiscard]] KeyRange rangeBetween(const QByteArray &begin, const KeyBound &bound);

} // namespace etcdscope
