// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/jsonreaders.h"
#include "core/transfer/import/jsonrecord.h"

#include <memory>
#include <optional>

namespace etcdscope {

class JsonKeyReader : public KeyReader
{
public:
    using KeyReader::KeyReader;

    [[nodiscard]] std::optional<ImportedKey> next() final;

protected:
    static constexpr qint64 maxTtl = ImportedKey::maxTtl;
    static constexpr qint64 ended = -1; ///< as a TTL: the lease has expired, or its TTL is unknown

    /// Reads the next key from `m_json`. Report errors with JsonStream::fail(); the result is then ignored.
    [[nodiscard]] virtual std::optional<ImportedKey> read() = 0;

    /// Opens the file's text from its start, for m_json or for a second stream that looks ahead.
    [[nodiscard]] std::unique_ptr<TextInput> openText() const;
    /// Advances to the next object that is at the top level of `json` or inside top-level arrays.
    [[nodiscard]] static bool nextRecord(JsonStream &json);
    /// Enters the current member, which must be an array. Returns false if it is null or has another type.
    [[nodiscard]] bool enterList();

    /// Sets FileHead::prefix. Only the first call has an effect, and only before the first key is returned.
    void proposePrefix(const QByteArray &prefix);
    void recordUnusedMembers(const QStringList &names);
    /// Sets the lease for a format that stores its decimal id but not its TTL. The TTL counts as unknown.
    void setLease(ImportedKey &key, const QByteArray &id);

    /// Updates ImportFacts::mayBeHalfDecoded for one non-empty value. It ends up set if every value could be
    /// half decoded (`fits`), and at least one value strongly suggests it (`isTelling`).
    void updatePartlyBase64DecodedGuess(bool fits, bool isTelling);
    [[nodiscard]] bool mayBePartlyBase64Decoded() const { return m_canBeHalfDecoded; }

    JsonStream m_json{[this] { return openText(); }};

private:
    bool m_hasPrefix = false;
    bool m_canBeHalfDecoded = true;
    bool m_hasEnded = false;
};

[[nodiscard]] std::unique_ptr<KeyReader> exportReader(const QString &path, const ImportChoice &choice);
[[nodiscard]] std::unique_ptr<KeyReader> consulReader(const QString &path, const ImportChoice &choice);
[[nodiscard]] std::unique_ptr<KeyReader> etcdctlReader(const QString &path, const ImportChoice &choice);
[[nodiscard]] std::unique_ptr<KeyReader> v2DumpReader(const QString &path, const ImportChoice &choice);
[[nodiscard]] std::unique_ptr<KeyReader> apisixReader(const QString &path, const ImportChoice &choice);
/// Reads an export of dbx or TableCraft, depending on ImportChoice::format.
[[nodiscard]] std::unique_ptr<KeyReader> bundleReader(const QString &path, const ImportChoice &choice);
[[nodiscard]] std::unique_ptr<KeyReader> plainJsonReader(const QString &path, const ImportChoice &choice);

} // namespace etcdscope
