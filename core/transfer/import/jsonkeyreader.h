// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/jsonreaders.h"
#include "core/transfer/import/jsonrecord.h"

#include <memory>
#include <optional>

namespace etcdscope {

/// What the readers of the JSON formats share.
class JsonKeyReader : public KeyReader
{
public:
    [[nodiscard]] std::optional<ImportedKey> next() final;

protected:
    static constexpr qint64 maxTtl = ImportedKey::maxTtl;
    static constexpr qint64 ended = -1; ///< as SourcePart::ended

    JsonKeyReader(JsonOrigin origin, const ImportChoice &choice);

    /// The next key of `m_json`. A fault goes to the stream, and then the result does not count.
    [[nodiscard]] virtual std::optional<ImportedKey> read() = 0;

    /// The same text from its start, for looking ahead.
    [[nodiscard]] std::unique_ptr<TextInput> openText() const;
    /// Goes to the next object at the top of `json`, or in arrays there.
    [[nodiscard]] static bool nextRecord(JsonStream &json);
    /// Opens the present member, which has to be an array. False for null.
    [[nodiscard]] bool enterList();

    /// Only the first one counts, and only before the first key.
    void proposePrefix(const QByteArray &prefix);
    void noteUnused(const QStringList &names);
    /// For a format that has the decimal id of a lease, and not its time.
    void setLease(ImportedKey &key, const QByteArray &id);

    /// For each value that is not empty; see ImportFacts::mayBeHalfDecoded. `fits` has to hold for all, and
    /// `isTelling` for one.
    void noteHalfDecoded(bool fits, bool isTelling);
    [[nodiscard]] bool canBeHalfDecoded() const { return m_canBeHalfDecoded; }

    const JsonOrigin m_origin;
    JsonStream m_json;

private:
    bool m_hasPrefix = false;
    bool m_canBeHalfDecoded = true;
    bool m_hasEnded = false;
};

// jsonReader() chooses among these.
[[nodiscard]] std::unique_ptr<KeyReader> exportReader(const JsonOrigin &origin, const ImportChoice &choice);
[[nodiscard]] std::unique_ptr<KeyReader> consulReader(const JsonOrigin &origin, const ImportChoice &choice);
[[nodiscard]] std::unique_ptr<KeyReader> etcdctlReader(const JsonOrigin &origin, const ImportChoice &choice);
[[nodiscard]] std::unique_ptr<KeyReader> v2DumpReader(const JsonOrigin &origin, const ImportChoice &choice);
[[nodiscard]] std::unique_ptr<KeyReader> apisixReader(const JsonOrigin &origin, const ImportChoice &choice);
/// Of dbx or of TableCraft, as ImportChoice::format says.
[[nodiscard]] std::unique_ptr<KeyReader> bundleReader(const JsonOrigin &origin, const ImportChoice &choice);
[[nodiscard]] std::unique_ptr<KeyReader> plainJsonReader(const JsonOrigin &origin,
                                                         const ImportChoice &choice);

} // namespace etcdscope
