// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/jsonstream.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QStringList>

#include <initializer_list>
#include <optional>
#include <vector>

namespace etcdscope {

/// Collects the members of one JSON object with known member names, in any order. Names are case-insensitive,
/// and null counts as absent. Errors are reported through JsonStream::fail().
class JsonRecord final
{
public:
    struct Member
    {
        QByteArrayView name;
        QByteArray text = {}; ///< as JsonStream::readValue() returns it
        JsonStream::Kind kind = JsonStream::Kind::Null;
        bool isUsed = false;
    };

    /// Stores the values of the members in `names`. The members in `ignored` are dropped, and unused() does
    /// not list them. All names must be string literals.
    JsonRecord(JsonStream &json, std::initializer_list<const char *> names,
               std::initializer_list<const char *> ignored = {});

    /// Enters the stream's current value, and forgets the previous object. False if it is not an object.
    bool begin();
    void readCurrentMember();
    /// Reads the whole object with begin() and readCurrentMember(). Returns false after a fault.
    bool read();

    /// Returns the member and marks it as used, or returns null if it is absent.
    [[nodiscard]] const Member *find(QByteArrayView name);
    [[nodiscard]] QByteArray text(QByteArrayView name);
    /// Decodes the member from Base64. Empty if the member is absent.
    [[nodiscard]] QByteArray decoded(QByteArrayView name);
    /// The names of up to 10 members that are unknown or were never looked up, prepared for a message.
    [[nodiscard]] QStringList unused() const;
    [[nodiscard]] qint64 line() const { return m_line; }

    /// Reports a fault of this object. Returns std::nullopt, so that a reader can return the result.
    std::nullopt_t fail(ImportFault::Cause cause, QByteArrayView name);
    /// Reports that `name` is missing. An unknown member is reported instead, because it may be a typo.
    std::nullopt_t failForMissingMember(QByteArrayView name);

private:
    JsonStream &m_json;
    std::vector<Member> m_members;
    const std::vector<QByteArrayView> m_ignored;
    QStringList m_unknown;
    qint64 m_line = 0;
};

[[nodiscard]] QString shownMember(QByteArrayView name);
/// Decodes Base64, but only with correct padding. Without that rule, many plain words would pass as Base64.
[[nodiscard]] std::optional<QByteArray> fromPaddedBase64(const QByteArray &text);
/// Parses an integer. Also accepts forms such as 5.0 and 1e+17, because jq writes large numbers that way.
[[nodiscard]] std::optional<qint64> wholeJsonNumber(const QByteArray &text);

} // namespace etcdscope
