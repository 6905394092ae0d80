// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/scalartype.h"

#include <QByteArrayList>
#include <QList>
#include <QStringList>

namespace etcdscope {

/// The type of a table's keys behind its prefix: one part, or two without anything between them.
struct KeyType
{
    QList<ScalarType> parts = {ScalarType::String};

    /// All that txaioetcd and zlmdb have. The most telling come first. A choice is saved as its id().
    [[nodiscard]] static QList<KeyType> all();
    /// Returns the type that these keys most likely have.
    [[nodiscard]] static KeyType propose(const QByteArrayList &names);

    [[nodiscard]] int id() const;
    [[nodiscard]] QString name() const; ///< in English: "OID, String"
    /// The text of each part; empty if the bytes are not of this type.
    [[nodiscard]] QStringList texts(const QByteArray &bytes) const;
    /// The parts in one line, or the printable form of bytes that are not of this type.
    [[nodiscard]] QString text(const QByteArray &bytes) const;
    /// The inverse of text(); std::nullopt if the line is not of this type.
    [[nodiscard]] std::optional<QByteArray> bytes(const QString &line) const;

    bool operator==(const KeyType &) const = default;
};

/// Whether the bytes look like a real value of the type: a UUID has a version, and a time lies in our
/// decades.
[[nodiscard]] bool isPlausible(ScalarType type, const QByteArray &bytes);

} // namespace etcdscope
