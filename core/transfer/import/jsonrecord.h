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

/// The members of one object of a known layout, in whatever order they stand. Case does not matter in their
/// names, and null counts as absent. What is wrong becomes a fault of the stream.
class JsonRecord final
{
public:
    struct Member
    {
        QByteArrayView name;
        QByteArray text = {}; ///< see JsonStream::take()
        JsonStream::Kind kind = JsonStream::Kind::Null;
        bool isUsed = false;
    };

    /// Only the values of `names` are kept. `ignored` are known, and of no use. Both must be literals.
    JsonRecord(JsonStream &json, std::initializer_list<const char *> names,
               std::initializer_list<const char *> ignored = {});

    /// Opens the present value of the stream, and forgets the former object. False if it is no object.
    bool begin();
    /// Takes the present member of the stream.
    void add();
    /// begin(), and add() for each member. False after a fault.
    bool read();

    /// Null if the member is absent. It counts as used from now on.
    [[nodiscard]] const Member *find(QByteArrayView name);
    /// Empty if the member is absent.
    [[nodiscard]] QByteArray text(QByteArrayView name);
    /// The bytes of a string in Base64. Empty if the member is absent.
    [[nodiscard]] QByteArray decoded(QByteArrayView name);
    /// The names of up to 10 members that were not asked for, fit for a message.
    [[nodiscard]] QStringList unused() const;
    [[nodiscard]] qint64 line() const { return m_line; }

    /// These return std::nullopt for `return` in a reader.
    std::nullopt_t fail(ImportFault::Cause cause, QByteArrayView name);
    /// Names an unused member if there is one, because that may be the missing one with a typing error.
    std::nullopt_t failWithout(QByteArrayView name);

private:
    JsonStream &m_json;
    std::vector<Member> m_members;
    const std::vector<QByteArrayView> m_ignored;
    QStringList m_unknown;
    qint64 m_line = 0;
};

/// A name from a file, short and printable.
[[nodiscard]] QString shownMember(QByteArrayView name);
/// Nothing unless `text` is Base64 with its padding. Many plain words would pass without that rule.
[[nodiscard]] std::optional<QByteArray> fromPaddedBase64(const QByteArray &text);
/// Also with a fraction of zero or an exponent, as jq writes large numbers.
[[nodiscard]] std::optional<qint64> wholeJsonNumber(const QByteArray &text);

} // namespace etcdscope
