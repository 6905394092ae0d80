// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/exportlines.h"
#include "core/values/preferences/formatrules.h"

#include <memory>

namespace etcdscope {

/// The values that an export has only in decoded form. An import cannot restore their bytes, and refuses the
/// file.
struct DecodedExports
{
    qint64 count = 0;
    QByteArray firstKey = {};
    QString firstFormat = {}; ///< such as "gzip > JSON"
};

/// How an export is written. One worker at a time uses the object.
class ExportFormat
{
public:
    virtual ~ExportFormat() = default;

    /// The start of the file. It has the same length whatever the counts are.
    [[nodiscard]] virtual QByteArray head(const SourceFacts &facts, const ExportCounts &counts) const = 0;
    virtual void append(QByteArray &text, const SourcePart &part, qsizetype i) = 0;
    /// Whether the format has entries for directories. Otherwise keys get the TTLs of their directories.
    [[nodiscard]] virtual bool hasDirectories() const { return false; }
    /// Of the keys that were appended so far.
    [[nodiscard]] virtual DecodedExports decodedExports() const { return {}; }
};

/// The exact bytes.
[[nodiscard]] std::unique_ptr<ExportFormat> jsonLinesFormat();
/// One mapping from the printable keys to their decoded values. The head is a comment, and so is each
/// YamlNote.
[[nodiscard]] std::unique_ptr<ExportFormat> yamlFormat(const FormatRules &rules);
/// RFC 4180: printable key, decoded value, the name of its format, revision, and time to live.
[[nodiscard]] std::unique_ptr<ExportFormat> csvFormat(const FormatRules &rules);

/// headLine() as a comment of YAML or of a shell.
[[nodiscard]] QByteArray headComment(const SourceFacts &facts, const ExportCounts &counts);

} // namespace etcdscope
