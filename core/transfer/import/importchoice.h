// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/completeness.h"
#include "core/text/textinput.h"
#include "core/values/decodingerror.h"

#include <QByteArray>
#include <QStringList>

#include <optional>

namespace etcdscope {

/// The layouts of files that hold keys. A CopyJob stores their numbers, so the order stays.
enum class ImportFormat {
    Export,       ///< our own, in any form that jq or an editor leaves
    EtcdctlJson,  ///< `etcdctl get -w json`
    EtcdctlPlain, ///< only recognised, in order to say that it is ambiguous
    V2Dump,       ///< the answer to a recursive GET of the v2 API
    Consul,       ///< `consul kv export`
    Dbx,
    TableCraft,
    Workbench, ///< etcd-workbench's `.ewkv`
    Json,      ///< names and values, flat or nested
    Yaml,      ///< the same; also our own YAML export
    Csv,       ///< with any separator; also our own CSV export
    Env,
    Properties,
    Folder, ///< a file for each key
    Toml,
    Ini,
    Apisix,      ///< a list or an item from the Admin API of APISIX 3
    EtcdctlPuts, ///< `etcdctl put` commands for a POSIX shell or PowerShell
};

/// How a file is read. What is not chosen is recognised; ImportFacts::used says as what.
struct ImportChoice
{
    std::optional<ImportFormat> format = {};
    std::optional<Charset> charset = {};

    // Json, Yaml, Toml and Ini.
    bool splitsNested = true; ///< a key for each leaf; false = one key for each name of the top level
    char joiner = '/';        ///< between the names on the way to a leaf

    // Csv.
    char separator = 0;    ///< 0 = recognise it
    qint64 headerRow = -1; ///< the line with the columns' names, from 1; 0 = none; -1 = recognise it
    int keyColumn = -1;    ///< from 0; -1 = recognise it
    int valueColumn = -1;  ///< likewise
    /// Removes the apostrophe before a cell that a spreadsheet would take for a formula. Unless it is chosen,
    /// that is done for our own export, which has added the apostrophe, and for no other file.
    std::optional<bool> removesGuards = {};
    bool unescapes = false; ///< with tabs: `\n`, `\t`, `\r` and `\\` are escapes, as jq and MySQL write them

    /// Env: ` #` does not end a value, and `\n` is no line end, as for `docker run` and not for Compose.
    bool isLiteral = false;

    /// EtcdctlJson: where no key has a value, empty values are written all the same. Otherwise such keys are
    /// only created where they are missing.
    bool emptiesKeys = false;
    /// Csv: the column "ttl" has the seconds after which each key expires. That must be chosen, because the
    /// column may mean something else, such as the TTL of a DNS record.
    bool takesTtl = false;
    bool lastWins = false; ///< a repeated key gets its last value, and is no fault

    /// Text that is read in place of the file, whose path is then only a name. It may have secrets, so it is
    /// never stored.
    QByteArray pasted = {};

    bool operator==(const ImportChoice &) const = default;
};

/// A file of a folder that is not read as a key.
struct SkippedFile
{
    enum class Reason { Git, Link, Special };

    QString path; ///< below the folder
    Reason reason = Reason::Special;
    QByteArray key = {}; ///< that it would stand for; if it leads to a folder, more keys are below that one
};

/// What a file says about where its keys come from; see SourceFacts.
struct FileHead
{
    bool isV2 = false;
    quint64 clusterId = 0;
    qint64 revision = 0;
    QByteArray prefix = {}; ///< shrinks when a key is read that does not begin with it
    qint64 keys = -1;       ///< of all heads together
    Completeness completeness = Completeness::Complete; ///< the worst of all heads
};

/// What a reader has found out. Counts and flags grow until the last key is read.
struct ImportFacts
{
    ImportChoice used = {}; ///< with everything filled in that applies to the format
    TextFacts text = {};
    bool hasNested = false;        ///< ImportChoice::splitsNested makes a difference
    QStringList columns = {};      ///< Csv: the names of the columns, or the first row where there are none
    qint64 titleRows = 0;          ///< Csv: rows with text above the header, which are not imported
    qint64 guardedCells = 0;       ///< Csv: cells for which ImportChoice::removesGuards makes a difference
    bool hasTtlColumn = false;     ///< Csv: ImportChoice::takesTtl makes a difference
    QList<int> unusedColumns = {}; ///< Csv: those with text that is not imported, from 0; at most 10
    /// The first line for which ImportChoice::unescapes or isLiteral makes a difference; 0 = none. Ini: the
    /// first value that has a comment after it, or continues in the next line.
    qint64 doubtfulLine = 0;
    qint64 backtickLine = 0; ///< Env: the first with a backtick outside of quotes; 0 = none
    /// EtcdctlJson: an answer is as from `--keys-only`. Known before the first key of that answer is given.
    bool hasNoValues = false;
    /// jq may have decoded only the keys or only the values of etcdctl's JSON. Export without a head: all
    /// values so far are Base64. EtcdctlJson: all are words that decode to no text, such as `8080` and
    /// `true`.
    bool mayBeHalfDecoded = false;
    bool isPartial = false; ///< EtcdctlJson: an answer says that there are more keys, as with `--limit`
    /// Keys with a lease whose time is not in the file. They are KeyPair::Sort::Ended: only copied for ever.
    qint64 unknownTtls = 0;
    qint64 repeatedKeys = 0; ///< passed over, because the same key with the same value stood before
    qint64 replacedKeys = 0; ///< passed over, because the key comes again and ImportChoice::lastWins is set
    FileHead head = {};
    QStringList unusedMembers = {};  ///< names of members that were passed over; at most 10
    QList<SkippedFile> skipped = {}; ///< Folder: at most 1,000
    qint64 skippedCount = 0;
    qint64 bytesRead = 0; ///< for progress
    qint64 bytes = 0;     ///< of the file; 0 = unknown
};

/// Why a file gives no more keys. A reader that needs another cause adds it here, and its sentence to
/// ui/text/importfaulttext.cpp.
struct ImportFault
{
    enum class Cause {
        Text,          ///< see `text`
        Empty,         ///< the file has no text
        UnknownFormat, ///< it looks like none of the formats
        PlainOutput,   ///< of etcdctl, where a line may be a key or belong to a value

        LongTtl, ///< more than ImportedKey::maxTtl seconds
        // JSON. `detail` is empty unless it is named.
        JsonSyntax,    ///< the character `detail` cannot stand here, as when a comma or a bracket is missing
        JsonCutOff,    ///< the file ends inside of a string, an object or an array
        TrailingComma, ///< nothing follows a comma, or it stands between two records outside of an array
        JsonComment,   ///< JSON has none; `detail` is its first character, `#` or `/`
        WrongQuotes,   ///< a name or a text has single quotes, curly quotes or none
        RawControl,    ///< a line end, a tab or the like is in a string; often the closing quote is missing
        BadEscape,     ///< a backslash begins no escape of JSON, as in a Windows path
        HalfCharacter, ///< the escape `detail`, such as `\ud83d`, is half of a surrogate pair
        BadNumber,     ///< JSON does not write a number so, as 007 or 1.2.3; it needs quotes
        JsonTooDeep,   ///< more than `limit` levels
        LongValue,     ///< a name or a value has more than `limit` bytes
        NoObject,      ///< an array, a text or a number stands where the format has an object
        MissingMember, ///< the object that begins in `line` lacks the member `detail`
        UnknownMember, ///< it lacks its key or its value, and has the unknown member `detail`: a typing
                       ///< error?
        MemberTwice,   ///< it has `detail` twice, perhaps once in Base64
        BadMember,     ///< the member `detail` has a wrong type or is out of range, as a negative "ttl"
        BadBase64,     ///< the member `detail` is not Base64
        UnknownEncoding, ///< of a key or value of dbx or TableCraft; `detail` is its name
        UnknownVersion,  ///< the file has the version `detail` of its format; only 1 is read

        // YAML. `detail` is empty unless it is named.
        YamlSyntax,    ///< `detail` is what libyaml says, in English
        NoMapping,     ///< the document is a list or a text, and has no names
        ComplexName,   ///< a list or a mapping stands in place of a name
        NameTwice,     ///< the name `detail` stands twice in one mapping; first in line `size`
        UnknownAlias,  ///< no anchor `detail` is complete before its alias
        AliasOutside,  ///< a value keeps its text, but has an alias of the anchor `detail` outside of it
        UnknownTag,    ///< only its own program knows what the tag `detail` stands for, such as "!include"
        BadBinary,     ///< a `!!binary` value is not Base64
        YamlTooDeep,   ///< more than `limit` levels
        YamlExpansion, ///< the aliases, or the names before the leaves, make `size` bytes, beyond `limit`

        // Tables.
        UnclearSeparator, ///< each of the characters of `detail` fits; choose one
        UnclearColumns,   ///< choose the key and value columns; ImportFacts::columns and `used` are valid
        UnclearHeader,    ///< `line` may have the columns' names, or a key; choose. The facts are valid too.
        OpenQuote,        ///< the quote that opens in `line` is never closed; also in .env
        TextAfterQuote,   ///< text follows the closing quote of a value; also in .env
        TooManyCells,     ///< the row has `size` cells, and the table `limit` columns
        TooFewCells,      ///< the row ends after `size` cells, and needs `limit`
        RowWithoutKey,    ///< the row has text, but none in the key column; in .properties, an empty name
        BadTtl,           ///< the cell of the column `detail` is no whole number of seconds
        LongRow,          ///< the row has more than `limit` bytes
        DecodedValue,     ///< our CSV or YAML export shows this value decoded from the format `detail`
        OldYamlExport,    ///< an earlier release's YAML export, which does not tell text from decoded values

        // Settings and etcd-workbench.
        NoAssignment,     ///< the line of a .env file is not NAME=value
        EnvOrProperties,  ///< .env and .properties read `line` differently; choose the format
        BadUnicodeEscape, ///< `\u` without four hex digits, or half a character
        Undecodable,      ///< TOML or INI; see `decoding`
        NotHex,           ///< the line is not pairs of hex digits
        KeyWithoutValue,  ///< the file ends after the line of a key

        // Commands. Only a shell could tell what the first four give to etcdctl.
        ShellSubstitution, ///< `$(…)` or backticks
        ShellVariable,
        ShellPipe,
        ShellRedirection,
        ShellSpecial, ///< the character `detail` is not quoted, and shells treat it differently or expand it
        OtherCommand, ///< it is not `etcdctl put`
        PutArguments, ///< the command does not have exactly a key and a value
        PutOption,    ///< an option is unknown, lacks its value, or cannot be imported

        // Folders. `detail` is the path below the folder; empty for the folder itself.
        FolderUnreadable, ///< a file or folder cannot be read; the system's reason is in `systemReason`
        FileTooLarge,     ///< for a value; see `size` and `limit`
        NameTooLong,      ///< the key of a file; see `size` and `limit`
        SameKey,          ///< the file `otherPath` stands for the same key
        TooManyFiles,     ///< more files and folders than `limit`; `size` is -1
        BadFileName,      ///< it has the mark of an encoded name, but is not one that an export writes
    };

    Cause cause = Cause::UnknownFormat;
    qint64 line = 0;     ///< from 1; 0 = of no line
    QString detail = {}; ///< the name or the text that is meant; never a whole value, which may be a secret
    qint64 size = 0;     ///< where a limit is the cause
    qint64 limit = 0;
    TextFault text = {};
    QString otherPath = {};
    QString systemReason = {};
    DecodingError decoding = {};
};

} // namespace etcdscope
