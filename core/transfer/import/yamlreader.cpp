// SPDX-License-Identifier: Apache-2.0
#include "core/base/printable.h"
#include "core/text/textinput.h"
#include "core/transfer/exportlines.h"
#include "core/transfer/import/textreaders.h"
#include "core/transfer/import/yamlevents.h"
#include "core/transfer/import/yamltext.h"
#include "core/transfer/readableexport.h"

#include <QByteArrayList>
#include <QHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <deque>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

class YamlKeyReader final : public KeyReader
{
public:
    using KeyReader::KeyReader;

    std::optional<ImportedKey> next() override
    {
        if (!m_events && !m_fault)
            begin();
        while (!m_fault && !m_isAtEnd && !m_key) {
            if (m_stop.isStopped())
                return fail({.cause = Cause::Text, .text = {TextFault::Cause::Cancelled}});
            readNextItem();
            if (m_events->fault())
                fail(*m_events->fault());
            if (m_fault && (m_fault->cause == Cause::YamlSyntax || m_fault->cause == Cause::NoMapping))
                refuseNoBreakSpace(lineWithNoBreakSpace(m_text, m_fault->line - 1, m_fault->line));
        }
        if (m_fault)
            return std::nullopt;
        return std::exchange(m_key, std::nullopt);
    }

private:
    using Cause = ImportFault::Cause;
    using Type = YamlEvent::Type;

    static constexpr qint64 maxFileBytes = 64 * 1024 * 1024;
    static constexpr qint64 maxRepeatedBytes = 128 * 1024 * 1024;

    enum class Origin { Other, Export, ExportWithoutNotes };

    struct Level
    {
        QByteArray path = {};
        /// The names seen so far, with their lines. A mapping merged with `<<` shares its parent's table.
        std::shared_ptr<QHash<QByteArray, qint64>> names = std::make_shared<QHash<QByteArray, qint64>>();
        bool isTop = false;
        bool isMerged = false;
        bool hasEnded = false;
        /// The aliases after `<<`. They are read last, because the mapping's own entries override theirs.
        std::vector<YamlEvent> merges = {};
        size_t mergesRead = 0;
    };

    void begin()
    {
        m_text = readAllText(maxFileBytes);
        if (m_fault)
            return;
        m_events.emplace(m_text);
        readExportHeader();
    }

    void readExportHeader()
    {
        using namespace Qt::StringLiterals;
        // Look for the export's header in any line. A tool may have put lines above it, or removed it.
        const auto lineThatBegins = [this](const QByteArray &start) {
            const qsizetype before = m_text.indexOf('\n' + start);
            return m_text.startsWith(start) ? 0 : before < 0 ? -1 : before + 1;
        };
        const qsizetype begin = lineThatBegins(yamlHeadStart);
        if (lineThatBegins(QByteArray(yamlNotesLine).trimmed()) >= 0 ||
            (begin < 0 && lineThatBegins(R"(# {"format":")") >= 0))
            m_origin = Origin::Export;
        if (begin < 0)
            return;
        if (m_origin != Origin::Export)
            m_origin = Origin::ExportWithoutNotes;
        const QJsonObject head =
            QJsonDocument::fromJson(m_text.mid(begin + 2, m_text.indexOf('\n', begin) - begin - 2)).object();
        m_unreadBytes = head["bytes"_L1].toInteger();
        m_facts.head = {.isV2 = head["api"_L1].toString() == "v2"_L1,
                        .clusterId = head["cluster"_L1].toString().toULongLong(nullptr, 16),
                        .revision = head["revision"_L1].toInteger(),
                        .prefix = fromPrintable(head["prefix"_L1].toString()),
                        .keys = head["keys"_L1].toInteger(-1),
                        .completeness = completenessOfMark(head["salvaged"_L1].toString().toUtf8()),
                        .unread = unreadRangesOfHead(head["unread"_L1].toArray())};
    }

    void refuseNoBreakSpace(qint64 line)
    {
        if (line > 0)
            fail({Cause::YamlSyntax, line, QStringLiteral("found a no-break space in place of a space")});
    }

    /// Returns `event`. For an alias, starts to replay the anchored node and returns its first event.
    std::optional<YamlEvent> resolved(std::optional<YamlEvent> event)
    {
        if (!event || event->type != Type::Alias)
            return event;
        m_events->replay(*event);
        return m_events->next();
    }

    void readNextItem()
    {
        if (m_levels.empty())
            return beginDocument();
        Level &level = m_levels.back();
        if (level.hasEnded && level.mergesRead == level.merges.size())
            return m_levels.pop_back();
        if (level.hasEnded)
            return beginMerged(resolved(level.merges[level.mergesRead++]));
        const std::optional<YamlEvent> name = resolved(m_events->next());
        if (!name || name->type == Type::End)
            level.hasEnded = true;
        else if (name->type != Type::Scalar)
            fail({Cause::ComplexName, name->line});
        else if (name->isPlain && name->text == "<<")
            readMerges();
        else
            readEntry(*name);
    }

    void beginDocument()
    {
        const std::optional<YamlEvent> root = resolved(m_events->next());
        m_isAtEnd = !root;
        if (root && root->type == Type::Mapping)
            m_levels.push_back({.isTop = true});
        else if (root && (root->type != Type::Scalar || !root->text.isEmpty()))
            fail({Cause::NoMapping, root->line});
        // An old export does not mark decoded values. If the imported sizes do not add up to the total in its
        // header, some value was decoded, and its stored bytes are lost.
        if (m_isAtEnd && m_origin == Origin::ExportWithoutNotes && m_unreadBytes != 0)
            fail({Cause::OldYamlExport});
    }

    void readMerges()
    {
        std::optional<YamlEvent> event = m_events->next();
        if (!event || event->type != Type::List) {
            if (event && event->type == Type::Alias)
                return m_levels.back().merges.push_back(*event);
            return beginMerged(event);
        }
        for (event = m_events->next(); event && event->type == Type::Alias; event = m_events->next())
            m_levels.back().merges.push_back(*event);
        if (event && event->type != Type::End)
            fail({Cause::NoMapping, event->line});
    }

    void beginMerged(const std::optional<YamlEvent> &start)
    {
        const Level &level = m_levels.back();
        if (start && start->type == Type::Mapping)
            m_levels.push_back({level.path, level.names, level.isTop, true});
        else if (start)
            fail({Cause::NoMapping, start->line});
    }

    void skipNode()
    {
        qsizetype depth = 0;
        while (const std::optional<YamlEvent> event = m_events->next()) {
            if (event->type == Type::Mapping || event->type == Type::List)
                ++depth;
            else if (event->type == Type::End)
                --depth;
            if (depth == 0)
                break;
        }
    }

    void readEntry(const YamlEvent &name)
    {
        const Level &level = m_levels.back();
        qint64 &firstLine = (*level.names)[name.text];
        if (firstLine > 0 && level.isMerged)
            return skipNode();
        if (firstLine > 0 && !m_facts.used.lastWins) {
            fail({Cause::NameTwice, name.line, printable(name.text.left(200)), firstLine});
            return;
        }
        firstLine = name.line;
        const std::optional<YamlEvent> value = resolved(m_events->next());
        if (!value || !countRepeatedBytes(level.path.size(), name.line))
            return;
        if (const auto fault =
                m_repeatedNames.add(level.path.size(), name.text.size() + value->text.size(), name.line)) {
            fail(*fault);
            return;
        }

        if (name.isPlain && name.text.startsWith("\u00a0"))
            return refuseNoBreakSpace(name.line);
        if (value->isPlain && value->line > name.line && value->text.contains(":\u00a0"))
            return refuseNoBreakSpace(value->line);

        const bool isExported = level.isTop && m_origin != Origin::Other;
        ImportedKey key{.key = isExported ? fromPrintable(QString::fromUtf8(name.text))
                                          : joined(level.path, name.text),
                        .line = name.line};
        const std::optional<YamlNote> note = isExported ? readExportNote(name, *value) : std::nullopt;
        // Tools that nest keys by splitting them at '/' write the name "" for the leading slash.
        if (key.key.isEmpty() && value->type == Type::Mapping && m_facts.used.splitsNested)
            key.key += m_facts.used.joiner;
        if (key.key.isEmpty())
            fail({Cause::RowWithoutKey, name.line});
        else if (note)
            readValueWithNote(std::move(key), *value, *note);
        else if (value->type == Type::Scalar)
            readScalar(std::move(key), *value);
        else
            readCollection(std::move(key), *value);
    }

    [[nodiscard]] QByteArray joined(const QByteArray &path, const QByteArray &name) const
    {
        const char joiner = m_facts.used.joiner;
        return path.isEmpty() || path.endsWith(joiner) || name.startsWith(joiner) ? path + name
                                                                                  : path + joiner + name;
    }

    [[nodiscard]] std::optional<YamlNote> readExportNote(const YamlEvent &name, const YamlEvent &value) const
    {
        if (m_origin == Origin::ExportWithoutNotes) {
            const bool isBinary = value.text.startsWith("h'") && value.text.endsWith('\'');
            return YamlNote{value.type != Type::Scalar ? "JSON" : isBinary ? "Binary" : ""};
        }
        const qsizetype end = m_text.lastIndexOf('\n', name.begin);
        const qsizetype begin = end > 0 ? m_text.lastIndexOf('\n', end - 1) + 1 : 0;
        return YamlNote::fromLine(QByteArrayView(m_text).sliced(begin, std::max<qsizetype>(end - begin, 0)));
    }

    void readValueWithNote(ImportedKey key, const YamlEvent &value, const YamlNote &note)
    {
        key.value = value.text;
        const bool isJson = note.format == "JSON" || (note.format.isEmpty() && value.type != Type::Scalar);
        const std::optional<QByteArray> json = isJson ? yamlAsJson(*m_events, value) : std::nullopt;
        if (json)
            key.value = note.storedJson(*json);
        if (isJson && !json)
            fail({Cause::ComplexName, key.line});
        else if (!isJson && (value.type != Type::Scalar || !restoreExported(key, note.format)))
            fail({Cause::DecodedValue, key.line, QString::fromUtf8(note.format).left(80)});
        else if (!note.ttl.isEmpty() && !restoreTtl(key, note.ttl, m_facts.unknownTtls))
            fail({causeOfBadTtl(note.ttl, Cause::BadTtl), key.line, QStringLiteral("ttl")});
        else
            setNextKey(std::move(key));
    }

    bool checkTag(const YamlEvent &node)
    {
        static const QByteArrayList types{"str",       "int",    "float", "bool", "null",
                                          "timestamp", "binary", "map",   "set"};
        constexpr QByteArrayView standard = "tag:yaml.org,2002:";
        const bool isStandard = node.tag.startsWith(standard);
        if (node.tag.size() <= 1 || (isStandard && types.contains(node.tag.sliced(standard.size()))))
            return true;
        const QByteArray tag = isStandard ? "!!" + node.tag.sliced(standard.size()) : node.tag;
        const bool isAlone = node.type == Type::Scalar && node.text.isEmpty();
        fail({Cause::UnknownTag, node.line, isAlone ? shortYamlName(tag) : printable(tag.left(80))});
        return false;
    }

    void readScalar(ImportedKey key, const YamlEvent &scalar)
    {
        if (!checkTag(scalar))
            return;
        key.value = scalar.text;
        if (scalar.tag.endsWith(":binary")) {
            const auto bytes = QByteArray::fromBase64Encoding(key.value.simplified().replace(" ", ""),
                                                              QByteArray::AbortOnBase64DecodingErrors);
            if (!bytes) {
                fail({Cause::BadBinary, scalar.line});
                return;
            }
            key.value = *bytes;
        }
        setNextKey(std::move(key));
    }

    void readCollection(ImportedKey key, const YamlEvent &start)
    {
        const bool isEmpty =
            start.isPlain && QByteArrayView(m_text).sliced(start.end).trimmed().startsWith('}');
        const bool isNested = start.type == Type::Mapping && !isEmpty;
        m_facts.hasNested = m_facts.hasNested || isNested;
        if (isNested && m_facts.used.splitsNested) {
            if (checkTag(start))
                m_levels.push_back({key.key});
            return;
        }
        std::optional<YamlEvent> alias;
        const std::optional<QByteArray> text = writtenYaml(*m_events, start, m_text, alias);
        if (alias)
            fail({Cause::AliasOutside, alias->line, printable(alias->text.left(80))});
        if (text && countRepeatedBytes(text->size(), key.line)) {
            key.value = *text;
            setNextKey(std::move(key));
        }
    }

    /// Counts bytes that the import repeats, and fails beyond the limit. A small file can expand hugely
    /// through a long prefix above many leaves, or through aliases of large collections.
    bool countRepeatedBytes(qsizetype bytes, qint64 line)
    {
        m_repeatedBytes += bytes;
        if (m_repeatedBytes > maxRepeatedBytes)
            fail({.cause = Cause::YamlExpansion,
                  .line = line,
                  .size = m_repeatedBytes,
                  .limit = maxRepeatedBytes});
        return !m_fault;
    }

    void setNextKey(ImportedKey key)
    {
        QByteArray &prefix = m_facts.head.prefix;
        prefix.truncate(std::ranges::mismatch(std::as_const(prefix), std::as_const(key.key)).in1 -
                        prefix.cbegin());
        m_unreadBytes -= key.value.size();
        m_key = std::move(key);
    }

    QByteArray m_text;
    std::optional<YamlEvents> m_events;
    std::deque<Level> m_levels;
    std::optional<ImportedKey> m_key; // the key that next() will return
    bool m_isAtEnd = false;
    Origin m_origin = Origin::Other;
    qint64 m_unreadBytes = 0; // the total value size in an export's header, minus the values read so far
    RepeatedNames m_repeatedNames;
    qint64 m_repeatedBytes = 0;
};

} // namespace

std::unique_ptr<KeyReader> yamlReader(const QString &path, const ImportChoice &choice)
{
    return std::make_unique<YamlKeyReader>(path, choice);
}

} // namespace etcdscope
