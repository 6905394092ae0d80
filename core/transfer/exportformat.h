// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/preferences/formatrules.h"
#include "core/transfer/exportlines.h"

#include <memory>

namespace etcdscope {

/// How an export is written. One worker at a time uses the object.
class ExportFormat
{
public:
    virtual ~ExportFormat() = default;

    /// The start of the file. It has the same length whatever the counts are.
    [[nodiscard]] virtual QByteArray head(const SourceFacts &facts, const ExportCounts &counts) const = 0;
    virtual void append(QByteArray &text, const SourcePart &part, qsizetype i) = 0;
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
