// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/keyreader.h"
#include "core/values/content/valuedecoder.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace etcdscope {

// Writes and parses the metadata in CSV and YAML exports that lets an import restore the exact bytes.

/// The format name that an export writes for a v2 directory.
inline constexpr char directoryFormatName[] = "Directory";
inline constexpr char yamlHeadStart[] = R"(# {"format":"etcdscope-export")";
/// The second line of a YAML export. It marks an export whose keys have YamlNote comments; old ones lack it.
inline constexpr char yamlNotesLine[] =
    "# The comment above a key is for an import. Without one, the value is text.\n";

/// Whether the cell is a formula behind one or more apostrophes, such as `'=1+1`. The export adds an
/// apostrophe to such a cell too, so an import can always remove exactly one.
[[nodiscard]] bool isGuardedCell(QByteArrayView cell);

/// Converts `key.value` from the form that an export writes for `format` to the stored bytes. Returns false
/// if the export has decoded the value, so that the stored bytes are unknown.
[[nodiscard]] bool restoreExported(ImportedKey &key, QByteArrayView format);
[[nodiscard]] bool isRestorableFormat(QByteArrayView format);
/// Whether `format` is a name that an export gives to a decoded value, such as "gzip > JSON".
[[nodiscard]] bool isDecodedFormat(QByteArrayView format);
/// What an export writes as the TTL if a damaged database has lost the key's lease.
inline constexpr const char *unknownTtlName = "unknown";
/// Parses an exported TTL into `key.seconds`; false if it is invalid. "unknown" increments `unknownTtls`.
[[nodiscard]] bool restoreTtl(ImportedKey &key, QByteArrayView seconds, qint64 &unknownTtls);

/// The comment above a key of a YAML export.
struct YamlNote
{
    QByteArray format = {}; ///< empty = text
    QByteArray ttl = {};

    // A JSON value is exported as YAML. The fields below let an import restore its original layout.
    int indent = -1;      ///< spaces per level; 0 = one line with spaces; -1 = no white space
    QByteArray end = {};  ///< the white space after the JSON
    QByteArray text = {}; ///< the whole stored text, if `indent` and `end` cannot reproduce it

    /// Returns the note for a value that yamlMember() writes. `value` must have no decoding error.
    [[nodiscard]] static YamlNote of(const DecodedValue &value);
    [[nodiscard]] static std::optional<YamlNote> fromLine(QByteArrayView line);
    /// Returns the comment line with its line break, or an empty array if all fields have their defaults.
    [[nodiscard]] QByteArray toLine() const;
    /// Restores the original layout of `compact`, the JSON read from the YAML. If the user has edited the
    /// YAML so that it no longer matches `text`, the edited content wins.
    [[nodiscard]] QByteArray storedJson(const QByteArray &compact) const;
};

} // namespace etcdscope
