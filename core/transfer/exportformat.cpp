// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/exportformat.h"

#include "core/base/printable.h"
#include "core/base/utf8.h"
#include "core/transfer/readableexport.h"
#include "core/values/content/formats/yaml.h"
#include "core/values/content/notation.h"
#include "core/values/content/valuedecoder.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

class JsonLines final : public ExportFormat
{
    QByteArray head(const SourceFacts &facts, const ExportCounts &counts) const override
    {
        return headLine(facts, counts);
    }
    void append(QByteArray &text, const SourcePart &part, qsizetype i) override
    {
        appendKeyLine(text, part, i);
    }
    bool hasDirectories() const override { return true; }
};

class DecodedFormat : public ExportFormat
{
public:
    explicit DecodedFormat(const FormatRules &rules)
        : m_rules(rules)
    {
    }

    bool hasDirectories() const override { return true; }
    DecodedExports decodedExports() const override { return m_decodedExports; }

protected:
    /// Never has an error: a value that its format does not fit is text if it is UTF-8, and else binary.
    [[nodiscard]] DecodedValue decoded(const SourcePart &part, qsizetype i) const
    {
        const QByteArray stored = part.keys.value(i).toByteArray();
        const DecodingLimits limits{.bytes = 16 * 1024 * 1024};
        DecodedValue value = decodeValue(stored, m_rules.ruleOf(part.keys.key(i)).encoding, limits);
        const bool isText = !value.error && decoderOf(value.encoding.format).isText;
        if (!value.error && (!isText || firstInvalidUtf8(value.layers.last()) < 0))
            return value;
        const bool isUtf8 = firstInvalidUtf8(stored) < 0;
        return {.encoding = {isUtf8 ? "text" : "binary"},
                .layers = {stored},
                .datum = isUtf8 ? Datum::ofText(stored) : Datum::ofBytes(stored)};
    }

    /// To be called for each key, with the name of the format in which it is written.
    void countIfDecoded(QByteArrayView key, const QByteArray &format)
    {
        if (!isRestorableFormat(format) && m_decodedExports.count++ == 0) {
            m_decodedExports.firstKey = key.toByteArray();
            m_decodedExports.firstFormat = QString::fromUtf8(format);
        }
    }

    [[nodiscard]] static bool isDirectory(const SourcePart &part, qsizetype i)
    {
        return part.keys.at(i).kind == Entry::Kind::Directory;
    }

    /// Empty for a key that does not expire.
    [[nodiscard]] static QByteArray ttlOf(const SourcePart &part, qsizetype i)
    {
        if (part.isTtlUnknown(i))
            return unknownTtlName;
        const qint64 seconds = part.seconds[size_t(i)];
        return seconds == 0 ? QByteArray() : QByteArray::number(std::max<qint64>(seconds, 0));
    }

private:
    const FormatRules m_rules;
    DecodedExports m_decodedExports;
};

class YamlExport final : public DecodedFormat
{
public:
    using DecodedFormat::DecodedFormat;

private:
    QByteArray head(const SourceFacts &facts, const ExportCounts &counts) const override
    {
        return headComment(facts, counts) + yamlNotesLine;
    }

    void append(QByteArray &text, const SourcePart &part, qsizetype i) override
    {
        DecodedValue value = decoded(part, i);
        YamlNote note = isDirectory(part, i) ? YamlNote{directoryFormatName} : YamlNote::of(value);
        note.ttl = ttlOf(part, i);
        countIfDecoded(part.keys.key(i), note.format);
        // An import would read the members of TOML, XML or INI as JSON.
        if (decoderOf(value.encoding.format).isText && value.encoding.format != "json")
            value.datum = Datum::ofText(value.layers.last());
        text += note.toLine() + yamlMember(printable(part.keys.key(i)).toUtf8(), std::move(value));
    }
};

class CsvExport final : public DecodedFormat
{
public:
    using DecodedFormat::DecodedFormat;

private:
    QByteArray head(const SourceFacts &, const ExportCounts &) const override
    {
        return "key,value,format,revision,ttl\r\n";
    }

    void append(QByteArray &text, const SourcePart &part, qsizetype i) override
    {
        const DecodedValue value = decoded(part, i);
        const bool isText = decoderOf(value.encoding.format).isText;
        const QByteArray format =
            isDirectory(part, i) ? QByteArray(directoryFormatName) : layersName(value).toUtf8();
        countIfDecoded(part.keys.key(i), format);
        for (const QByteArray &cell :
             {printable(part.keys.key(i)).toUtf8(), isText ? value.layers.last() : notationLine(value.datum),
              format, QByteArray::number(part.keys.at(i).modRevision)})
            text += csvCell(isGuardedCell(cell) ? '\'' + cell : cell) + ',';
        text += ttlOf(part, i) + "\r\n";
    }
};

} // namespace

std::unique_ptr<ExportFormat> jsonLinesFormat()
{
    return std::make_unique<JsonLines>();
}

std::unique_ptr<ExportFormat> yamlFormat(const FormatRules &rules)
{
    return std::make_unique<YamlExport>(rules);
}

std::unique_ptr<ExportFormat> csvFormat(const FormatRules &rules)
{
    return std::make_unique<CsvExport>(rules);
}

QByteArray headComment(const SourceFacts &facts, const ExportCounts &counts)
{
    SourceFacts visible = facts; // YAML has more line ends than JSON escapes
    visible.prefix = printable(facts.prefix).toUtf8();
    return "# " + headLine(visible, counts);
}

} // namespace etcdscope
