// SPDX-License-Identifier: Apache-2.0
#include "ui/text/importfaulttext.h"

#include "core/base/printable.h"
#include "core/transfer/import/keyreader.h"
#include "core/transfer/keysource.h"
#include "ui/text/decodingtext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/textfaultsentence.h"

#include <QCoreApplication>
#include <QStringList>

namespace etcdscope {

namespace {

struct ImportFaultText
{
    Q_DECLARE_TR_FUNCTIONS(ImportFaultText)

public:
    static QString of(const ImportFault &fault);
    static QString of(const TransferFailure &failure);
    static QString separatorNames(const QString &characters);
    static QString numbersOf(const LineList &lines);

private:
    static QString ofFirstLine(const ImportFault &fault);
};

QString ImportFaultText::numbersOf(const LineList &lines)
{
    QStringList numbers;
    for (const qint64 line : lines.first)
        numbers += QString::number(line);
    if (lines.count > lines.first.size())
        numbers += QStringLiteral("…");
    return numbers.join(tr(", "));
}

QString ImportFaultText::of(const ImportFault &fault)
{
    if (fault.laterLines.count == 0)
        return ofFirstLine(fault);
    return ofFirstLine(fault) + u' ' +
           tr("%n more line(s) cannot be read either: %1.", nullptr, int(fault.laterLines.count))
               .arg(numbersOf(fault.laterLines));
}

QString ImportFaultText::separatorNames(const QString &characters)
{
    QStringList names;
    for (const QChar separator : characters)
        names += separatorName(separator.toLatin1());
    return names.join(tr(", "));
}

QString ImportFaultText::ofFirstLine(const ImportFault &fault)
{
    using enum ImportFault::Cause;
    const QString line = formatNumber(fault.line);
    const QString name = shortName(fault.detail.toUtf8());
    const QString size = formatNumber(fault.size);
    const QString limit = formatNumber(fault.limit);
    const auto beyondLimit = [&fault](const QString &sentence) -> QString {
        return sentence + u' ' + beyondLimitSentence(fault.size > 0 ? fault.size : -1, fault.limit);
    };
    switch (fault.cause) {
    case Text:
        return textFaultSentence(fault.text);
    case Empty:
        return tr("The file is empty.");
    case UnknownFormat:
        return tr("The file format is not recognized. Choose it under Format, or open a snapshot from the "
                  "File menu.");
    case PlainOutput:
        return tr("Plain etcdctl output does not distinguish keys from values. Run etcdctl get with -w json "
                  "and import that.");

    case LongTtl:
        return tr("Line %1 has a TTL above etcd’s limit of %2 seconds.")
            .arg(line, formatNumber(ImportedKey::maxTtl));
    case Undecodable:
        return DecodingText::notDecoded(fault.decoding);
    case JsonSyntax:
        return tr("Line %1 is not valid JSON: unexpected “%2”. Look for a missing comma, quote or bracket.")
            .arg(line, name);
    case JsonCutOff:
        return tr("Line %1 is incomplete: the file ends inside a string, object or array. It may be "
                  "truncated.")
            .arg(line);
    case TrailingComma:
        return tr("Line %1 has an extra comma. Remove it.").arg(line);
    case JsonComment:
        return tr("Line %1 has a comment, which JSON does not allow. Remove it.").arg(line);
    case WrongQuotes:
        return tr("Line %1 has a name or string without straight double quotes (\"), which JSON requires.")
            .arg(line);
    case RawControl:
        return tr("Line %1 has a line break or tab inside of quotes. Close the quotes, or write \\n or \\t.")
            .arg(line);
    case BadEscape:
        return tr("Line %1 has an invalid JSON escape. Write \\\\ for a backslash.").arg(line);
    case HalfCharacter:
        return tr("Line %1 has the unpaired surrogate %2. Complete the pair, or remove it.")
            .arg(line, fault.detail);
    case BadNumber:
        return tr("Line %1 has a number that JSON does not allow, such as 007. Put it in quotes.").arg(line);
    case NotANumber:
        return tr("Line %1 has NaN or Infinity, which JSON does not have. Write null, or put it in quotes.")
            .arg(line);
    case HugeExponent:
        return tr("Line %1 has a number whose exponent is too large to be read. Put it in quotes.").arg(line);
    case RepeatedNames:
        return tr("At line %1, the names of the parents would make the keys over %2 times as large as the "
                  "file. "
                  "Shorten them, or import the nested parts as values.")
            .arg(line, limit);
    case JsonTooDeep:
    case YamlTooDeep:
        return tr("Line %1 is nested too deeply. The limit is %2 levels.").arg(line, limit);
    case LongValue:
    case LongRow:
        return beyondLimit(tr("The entry in line %1 is too long.").arg(line));
    case NoObject:
        return tr("Line %1 has no JSON object where this format needs one. Check the line, or choose another "
                  "format.")
            .arg(line);
    case MissingMember:
        return tr("Line %1 begins an object that lacks “%2”. Add it, or choose another format.")
            .arg(line, name);
    case UnknownMember:
        return tr("Line %1 begins an object that lacks its key or value, and has “%2”. Is that mistyped?")
            .arg(line, name);
    case MemberTwice:
        return tr("Line %1 gives “%2” twice in one object. Remove one of them.").arg(line, name);
    case BadMember:
        return tr("Line %1 gives “%2” a value of the wrong type, or out of range. Correct it.")
            .arg(line, name);
    case BadBase64:
        return tr("Line %1 has a “%2” that is not Base64. Correct it, or choose another format.")
            .arg(line, name);
    case UnknownEncoding:
        return tr("Line %1 names the encoding “%2”. Only utf8 and base64 can be read.").arg(line, name);
    case UnknownVersion:
        return tr("The file has version %1 of its format. This release of Etcdscope reads only version 1.")
            .arg(name);

    case YamlSyntax:
        return tr("Line %1 is not valid YAML: %2. Check its indentation and quotes.").arg(line, fault.detail);
    case NoMapping:
        return tr("Line %1 begins a list or string, which has no key names. Write “name: value”, or choose "
                  "another format.")
            .arg(line);
    case ComplexName:
        return tr("Line %1 has a list or a mapping in place of a name. If it is text, put it in quotes.")
            .arg(line);
    case NameTwice:
        return tr("Lines %1 and %2 both have the name “%3”. Remove one of them.").arg(size, line, name);
    case UnknownAlias:
        return tr("Line %1 refers to the anchor “%2”, which is not complete before it. If it is text, put it "
                  "in quotes.")
            .arg(line, name);
    case AliasOutside:
        return tr("Line %1 refers to the anchor “%2” outside of its value, which is kept as text. Write out "
                  "what it stands for.")
            .arg(line, name);
    case UnknownTag:
        return tr("Line %1 has the custom tag “%2”, which is not supported. Write the value instead.")
            .arg(line, name);
    case BadBinary:
        return tr("Line %1 has a !!binary value that is not Base64. Correct it.").arg(line);
    case YamlExpansion:
        return beyondLimit(
            tr("The file is too large at line %1 once aliases and nested names are expanded.").arg(line));

    case UnclearSeparator:
        return tr("Several separators fit this table (%1). Choose one under Separator.")
            .arg(separatorNames(fault.detail));
    case UnclearColumns:
        return tr("It is unclear which columns hold keys and values. Choose them under Key column and Value "
                  "column.");
    case UnclearHeader:
        return tr("Line %1 could be a header or data.").arg(line);
    case OpenQuote:
        return tr("Line %1 opens a quote that is never closed. Close it.").arg(line);
    case TextAfterQuote:
        return tr("Line %1 has text after a closing quote. Put the whole value in quotes.").arg(line);
    case TooManyCells:
        return tr("Line %1 has %2 cells, but the table has %3 columns. Put quotes around values that contain "
                  "the separator, or choose another one.")
            .arg(line, size, limit);
    case TooFewCells:
        return tr("Line %1 has too few cells: %2 of %3. Complete it, or choose another separator.")
            .arg(line, size, limit);
    case RowWithoutKey:
        return tr("Line %1 has text but no key. Give it a key, or remove it.").arg(line);
    case BadTtl:
        return tr("Line %1 has no whole number of seconds in the column “%2”. Correct the cell, or empty it.")
            .arg(line, name);
    case DecodedValue:
        return tr("Line %1 has a value that the export decoded from %2, so its bytes are not in the file. "
                  "Remove the entry, or export as JSON Lines.")
            .arg(line, name);
    case OldYamlExport:
        return tr("This YAML export of an earlier release does not tell text from decoded values. Export the "
                  "keys again.");

    case NoAssignment:
        return tr("Line %1 is not NAME=value. Correct it, or choose another format.").arg(line);
    case EnvOrProperties:
        return tr("Line %1 means different things in .env and .properties. Choose the format.").arg(line);
    case BadUnicodeEscape:
        return tr("Line %1 has an invalid \\u escape. Write \\\\ for a backslash.").arg(line);
    case NotHex:
        return tr("Line %1 is not pairs of hex digits, as etcd-workbench writes them. Correct it, or choose "
                  "another format.")
            .arg(line);
    case KeyWithoutValue:
        return tr("Line %1 has a key without a value. The file may be truncated.").arg(line);

    case ShellSubstitution:
        return tr("Line %1 has $(…) or backticks, but an import runs no commands. Write out the value, or "
                  "put "
                  "it in single quotes.")
            .arg(line);
    case ShellVariable:
        return tr("Line %1 uses a shell variable, whose value is unknown. Write out the value, or put it in "
                  "single quotes.")
            .arg(line);
    case ShellPipe:
        return tr("Line %1 has a pipe whose output depends on the shell or on a program, but an import runs "
                  "no commands. Write the value after the key, in single quotes.")
            .arg(line);
    case ShellRedirection:
        return tr("Line %1 has a redirection or a “>” prompt. Remove it, and write the value after the key.")
            .arg(line);
    case ShellSpecial:
        return tr("Line %1 has the character %2, which a shell may interpret. Put the text in plain single "
                  "quotes (').")
            .arg(line, fault.detail == u'\\' ? fault.detail : name);
    case PowerShellQuote:
        return tr("Line %1 has a backslash before a quote. Windows PowerShell 5 drops it, and PowerShell 7.3 "
                  "keeps "
                  "it. Remove the prompt, and write the value as it should be stored.")
            .arg(line);
    case OpenDocument:
        return tr("The here document of line %1 does not end. Add a line with only %2 after its text.")
            .arg(line, name);
    case ShellCondition:
        return tr("Whether line %1 runs depends on another command, but an import runs no commands. Take it "
                  "out of its condition or loop.")
            .arg(line);
    case LongArray:
        return tr("The array in line %1 has more than %2 words. Write out the commands instead.")
            .arg(line, limit);
    case OtherCommand:
        return tr("Line %1 is not an etcdctl put command. Remove it, or start it with #.").arg(line);
    case PutArguments:
        return tr("Line %1 needs exactly one key and one value. Put quotes around text that contains spaces.")
            .arg(line);
    case PutOption:
        return tr("Line %1 has an invalid or unsupported option. Remove it, or put -- before a key or value "
                  "that starts with a dash.")
            .arg(line);

    case FolderUnreadable:
        return fault.detail.isEmpty() ? tr("The folder cannot be read: %1.").arg(fault.systemReason)
                                      : tr("%1 cannot be read: %2.").arg(name, fault.systemReason);
    case FileTooLarge:
        return beyondLimit(tr("The file %1 is too large for a value.").arg(name));
    case NameTooLong:
        return beyondLimit(tr("The path %1 is too long for a key.").arg(name));
    case SameKey:
        return tr("The files %1 and %2 map to the same key. Remove one of them.")
            .arg(name, shortName(fault.otherPath.toUtf8()));
    case TooManyFiles:
        return tr("The folder exceeds the limit of %1 files and folders. Choose a subfolder.").arg(limit);
    case BadFileName:
        return tr("The name of %1 looks encoded, but is not one that an export writes. Rename the file.")
            .arg(name);
    }
    return {};
}

QString ImportFaultText::of(const TransferFailure &failure)
{
    if (failure.cause == TransferFailure::Cause::RepeatedKey)
        return tr("The key %1 appears twice, with different values or TTLs.").arg(printable(failure.key));
    if (failure.cause == TransferFailure::Cause::Changed)
        return tr("It has changed while it was being read.");
    // The usual text tells the user to choose a format, but only the import page has that option.
    if (failure.import.cause == ImportFault::Cause::UnknownFormat)
        return tr("This is neither a snapshot nor a file of keys.");
    return of(failure.import);
}

} // namespace

QString separatorName(char separator)
{
    switch (separator) {
    case ',':
        return QCoreApplication::translate("ImportText", "Comma");
    case ';':
        return QCoreApplication::translate("ImportText", "Semicolon");
    case '\t':
        return QCoreApplication::translate("ImportText", "Tab", "the character");
    case '|':
        return QCoreApplication::translate("ImportText", "Vertical bar");
    default:
        return QStringLiteral("“%1”").arg(QLatin1Char(separator));
    }
}

QString skippedLinesText(const ImportFacts &facts)
{
    QStringList sentences;
    if (facts.skippedLines.count > 0)
        sentences += ImportFaultText::tr("Commands that change no key were skipped in %n line(s): %1.",
                                         nullptr, int(facts.skippedLines.count))
                         .arg(ImportFaultText::numbersOf(facts.skippedLines));
    if (facts.doubtfulLine > 0 && facts.used.format == ImportFormat::EtcdctlPuts)
        sentences +=
            ImportFaultText::tr("Line %1 was taken for a comment. If its # is a prompt, remove the #.")
                .arg(formatNumber(facts.doubtfulLine));
    return sentences.join(u' ');
}

QString unreadKeysText()
{
    return ImportFaultText::tr("Whoever exported the file could not read all keys of its folder, so keys "
                               "that it lacks may have existed.");
}

QString partialFileText(const ImportFacts &facts)
{
    if (facts.used.format == ImportFormat::Export)
        return ImportFaultText::tr("The file is incomplete: its end is missing, or the find command that "
                                   "wrote it could not read all keys.");
    return facts.used.format == ImportFormat::Apisix
               ? ImportFaultText::tr("The list has fewer items than its total. Some pages may be missing.")
               : ImportFaultText::tr(
                     "The file is incomplete: etcd reported more keys, probably because of --limit.");
}

QString importFaultText(const ImportFault &fault)
{
    return ImportFaultText::of(fault);
}

QString keyFileFailureText(const TransferFailure &failure)
{
    return ImportFaultText::of(failure);
}

} // namespace etcdscope
