// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/exportformat.h"

#include "core/base/printable.h"
#include "core/transfer/readableexport.h"
#include "core/values/formats/yaml.h"
#include "core/values/notation.h"
#include "core/values/valuedecoder.h"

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
};

class DecodedFormat : public ExportFormat
{
public:
    explicit DecodedFormat(const FormatRules &rules)
        : m_rules(rules)
    {
    }

protected:
    [[nodiscard]] DecodedValue decoded(const SourcePart &part, qsizetype i) const
    {
        return decodeValue(part.keys.value(i).toByteArray(), m_rules.ruleOf(part.keys.key(i)).encoding,
                           {.bytes = 16 * 1024 * 1024});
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
        const bool isText = !value.error && decoderOf(value.encoding.format).isText;
        const QByteArray format = (value.error ? encodingName({"binary"}) : layersName(value)).toUtf8();
        for (const QByteArray &cell :
             {printable(part.keys.key(i)).toUtf8(),
              isText ? value.layers.last()
                     : notationLine(value.error ? Datum::ofBytes(value.layers.first()) : value.datum),
              isDirectory(part, i) ? QByteArray(directoryFormatName) : format,
              QByteArray::number(part.keys.at(i).modRevision)})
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
