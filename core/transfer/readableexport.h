// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/keyreader.h"
#include "core/values/valuedecoder.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace etcdscope {

// What the CSV and YAML exports write so that an import gets the same bytes, and how it is read again.

/// The name in place of a format for an empty directory of v2.
inline constexpr char directoryFormatName[] = "Directory";
inline constexpr char yamlHeadStart[] = R"(# {"format":"etcdscope-export")";
/// The second line of a YAML export whose keys have notes.
inline constexpr char yamlNotesLine[] =
    "# The comment above a key is for an import. Without one, the value is text.\n";

/// Whether apostrophes stand before something that a spreadsheet would run. The export puts one more before
/// such a text, so taking one away is always right.
[[nodiscard]] bool isGuardedCell(QByteArrayView cell);

/// Turns what an export shows in the named format into the stored value. False if it was decoded, so that the
/// bytes are unknown.
[[nodiscard]] bool restoreExported(ImportedKey &key, QByteArrayView format);
/// Whether restoreExported() gets the stored bytes back from what an export writes under this name.
[[nodiscard]] bool isRestorableFormat(QByteArrayView format);
/// Whether an export names a decoded value like this.
[[nodiscard]] bool isDecodedFormat(QByteArrayView format);
/// In place of the seconds of a lease that a damaged database has lost.
inline constexpr const char *unknownTtlName = "unknown";
/// False unless `seconds` is a TTL as an export writes it. Counts an unknown one in `unknownTtls`.
[[nodiscard]] bool restoreTtl(ImportedKey &key, QByteArrayView seconds, qint64 &unknownTtls);

/// The comment above a key of a YAML export.
struct YamlNote
{
    QByteArray format = {}; ///< empty = text
    QByteArray ttl = {};

    // JSON is shown as YAML. These say how it was laid out.
    int indent = -1;      ///< spaces for each level; 0 = one line with spaces; -1 = without any
    QByteArray end = {};  ///< the white space after it
    QByteArray text = {}; ///< all of it, where the above do not give it

    /// For the value that yamlMember() writes. It must have been decoded without an error.
    [[nodiscard]] static YamlNote of(const DecodedValue &value);
    /// Nothing if `line` is no note.
    [[nodiscard]] static std::optional<YamlNote> fromLine(QByteArrayView line);
    /// With its line end; empty if there is nothing to say.
    [[nodiscard]] QByteArray toLine() const;
    /// The stored value, from JSON without white space. If that was edited, the edit counts.
    [[nodiscard]] QByteArray storedJson(const QByteArray &compact) const;
};

} // namespace etcdscope
