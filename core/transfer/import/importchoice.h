// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/completeness.h"
#include "core/store/keyranges.h"
#include "core/text/textinput.h"
#include "core/values/content/decodingerror.h"

#include <QByteArray>
#include <QStringList>

#include <optional>

namespace etcdscope {

/// The file formats that can be imported. A saved CopyJob stores their numbers, so the order must not change.
enum class ImportFormat {
    Export,       ///< our own JSON export, also after jq or an editor has reformatted it
    EtcdctlJson,  ///< `etcdctl get -w json`
    EtcdctlPlain, ///< etcdctl's text output; detected only to refuse it as ambiguous
    V2Dump,       ///< the answer to a recursive GET of the v2 API
    Consul,       ///< `consul kv export`
    Dbx,
    TableCraft,
    Workbench, ///< etcd-workbench's `.ewkv`
    Json,      ///< names and values, flat or nested
    Yaml,      ///< like Json; also our own YAML export
    Csv,       ///< with any separator; also our own CSV export
    Env,
    Properties,
    Folder, ///< a file for each key
    Toml,
    Ini,
    Apisix,      ///< a list or an item from the Admin API of APISIX 3
    EtcdctlPuts, ///< `etcdctl put` commands for a POSIX shell or PowerShell
};

/// The options for reading a file. Unset options are detected, and ImportFacts::used has the result.
struct ImportChoice
{
    std::optional<ImportFormat> format = {};
    std::optional<Charset> charset = {};

    // For the formats Json, Yaml, Toml and Ini.
    bool splitsNested = true; ///< a key for each leaf; false = one key for each name of the top level
    char joiner = '/';        ///< joins nested names into a key: {"a": {"b": 1}} gives `a/b`

    // For the format Csv.
    char separator = 0;    ///< 0 = detect it
    qint64 headerRow = -1; ///< the line with the column names, from 1; 0 = none; -1 = detect it
    int keyColumn = -1;    ///< from 0; -1 = detect it
    int valueColumn = -1;  ///< from 0; -1 = detect it
    /// Whether to remove the apostrophe that protects a cell such as `'=1+1` from being run as a formula. If
    /// this is not set, it is removed only in our own export, which has added it.
    std::optional<bool> removesGuards = {};
    bool unescapes = false; ///< for TSV: `\n`, `\t`, `\r` and `\\` are escapes, as jq and MySQL write them

    /// For Env: read values literally, as `docker run` does. Otherwise ` #` begins a comment and `\n` is a
    /// line break, as in Docker Compose.
    bool isLiteral = false;

    /// For EtcdctlJson in which no key has a value, as after `--keys-only`: overwrite existing keys with
    /// empty values. If false, missing keys are created, and existing keys keep their values.
    bool emptiesKeys = false;
    /// Csv: whether to use the column "ttl" as the seconds after which each key expires. It is off by
    /// default, because the column may mean something else, such as the TTL of a DNS record.
    bool takesTtl = false;
    bool lastWins = false; ///< a key that appears twice gets its last value instead of failing the import

    /// Text that is read in place of the file, whose path is then only a name. It may have secrets, so it is
    /// never stored.
    QByteArray pasted = {};

    bool operator==(const ImportChoice &) const = default;
};

/// A file of a folder that is not read as a key.
struct SkippedFile
{
    enum class Reason { Git, Link, Special };

    QString path; ///< relative to the folder
    Reason reason = Reason::Special;
    QByteArray key = {}; ///< the key that this path maps to; a linked folder may have more keys below it
};

/// Lines that a message names.
struct LineList
{
    static constexpr qsizetype maxNamed = 30;

    QList<qint64> first = {};
    qint64 count = 0;
    qint64 last = 0;

    /// Call it with ascending lines. A repeated line counts once.
    void add(qint64 line)
    {
        if (line <= last)
            return;
        last = line;
        if (++count <= maxNamed)
            first += line;
    }
};

/// What a file's header says about the origin of its keys; see SourceFacts.
struct FileHead
{
    bool isV2 = false;
    quint64 clusterId = 0;
    qint64 revision = 0;
    QByteArray prefix = {}; ///< the keys' common prefix; shortened when a key does not begin with it
    qint64 keys = -1;       ///< the announced number of keys, summed over all headers; -1 = unknown
    Completeness completeness = Completeness::Complete; ///< whether keys are lost, by the worst header
    KeyRanges unread = {};                              ///< see SourceFacts::unread
};

/// What a reader has found out about a file. Counts and flags are final only after the last key.
struct ImportFacts
{
    ImportChoice used = {}; ///< the options in effect, whether chosen or detected
    TextFacts text = {};
    bool hasNested = false;        ///< the file has nested objects, so splitsNested matters
    QStringList columns = {};      ///< Csv: the column names, or the first row if there is no header
    qint64 titleRows = 0;          ///< Csv: rows with text above the header, which are not imported
    qint64 guardedCells = 0;       ///< Csv: how many cells are formulas behind an apostrophe: `'=1+1`
    bool hasTtlColumn = false;     ///< Csv: there is a column "ttl", which ImportChoice::takesTtl can use
    QList<int> unusedColumns = {}; ///< Csv: indexes of columns whose text is not imported; at most 10
    /// The first line that other programs may read differently; 0 = none. In Csv it has a backslash escape,
    /// and in Env an escape or a comment. In Ini, its value has a comment after it or spans lines. For
    /// EtcdctlPuts, see ExactShell::doubtfulComment().
    qint64 doubtfulLine = 0;
    qint64 backtickLine = 0;    ///< Env: the first line with a backtick outside of quotes; 0 = none
    LineList skippedLines = {}; ///< EtcdctlPuts: those with a command that changes no key
    /// EtcdctlJson: no key of a response has a value, as with `--keys-only`. This is set before the first key
    /// of that response is returned.
    bool hasNoValues = false;
    /// The file may be etcdctl's Base64 JSON, of which jq has decoded only the keys or only the values. For
    /// Export without a header, all values so far look like Base64. For EtcdctlJson, all values are short
    /// words such as `8080` or `true` that pass as Base64, and some decode to binary.
    bool mayBeHalfDecoded = false;
    bool isPartial = false; ///< pages are missing, as after etcdctl's `--limit`; also for Apisix
    /// How many keys have a lease whose TTL is not in the file. They can only be imported without an expiry.
    qint64 unknownTtls = 0;
    qint64 repeatedKeys = 0; ///< skipped, because the same key and value appeared before
    qint64 replacedKeys = 0; ///< skipped, because the key appears again and ImportChoice::lastWins is set
    FileHead head = {};
    QStringList unusedMembers = {};  ///< names of JSON members that were not imported; at most 10
    QList<SkippedFile> skipped = {}; ///< Folder: the first 1,000 files that are not imported
    qint64 skippedCount = 0;
};

/// Why a file cannot be read any further. A new cause needs a message in ui/text/importfaulttext.cpp.
struct ImportFault
{
    enum class Cause {
        Text,          ///< the file cannot be read as text; see `text`
        Empty,         ///< the file has no text
        UnknownFormat, ///< it looks like none of the formats
        PlainOutput,   ///< etcdctl's text output, in which keys and lines of values look alike

        LongTtl, ///< a TTL is longer than etcd allows (ImportedKey::maxTtl)
        // JSON. `detail` is empty unless the comment mentions it.
        JsonSyntax,      ///< the character `detail` is unexpected, as when a comma or a bracket is missing
        JsonCutOff,      ///< the file ends inside of a string, an object or an array
        TrailingComma,   ///< nothing follows a comma, or there is one between two top-level values
        JsonComment,     ///< a comment, which JSON forbids; `detail` is its first character, `#` or `/`
        WrongQuotes,     ///< a name or a string has single quotes, curly quotes or none
        RawControl,      ///< a line end, a tab or the like is in a string; often the closing quote is missing
        BadEscape,       ///< an invalid backslash escape, as in a Windows path
        HalfCharacter,   ///< the escape `detail`, such as `\ud83d`, is half of a surrogate pair
        BadNumber,       ///< an invalid number, such as 007 or 1.2.3, which needs quotes
        NotANumber,      ///< NaN or Infinity, which JSON does not have
        HugeExponent,    ///< a number's exponent does not fit into 32 bits
        JsonTooDeep,     ///< nested more than `limit` levels deep
        LongValue,       ///< a name or a value has more than `limit` bytes
        NoObject,        ///< the format needs an object here, but the file has another type
        MissingMember,   ///< the object that begins in `line` lacks the member `detail`
        UnknownMember,   ///< the key or value is missing, and the member `detail` may be a typo for it
        MemberTwice,     ///< the object has the member `detail` twice, perhaps once in Base64
        BadMember,       ///< the member `detail` has a wrong type or is out of range, as a negative "ttl"
        BadBase64,       ///< the member `detail` is not Base64
        UnknownEncoding, ///< a dbx or TableCraft file has a key or value with the encoding `detail`
        UnknownVersion,  ///< the file has the version `detail` of its format; only 1 is read

        // YAML. `detail` is empty unless the comment mentions it.
        YamlSyntax,    ///< `detail` is what libyaml says, in English
        NoMapping,     ///< the document is a list or a scalar, not a mapping
        ComplexName,   ///< a mapping has a list or a mapping as its key
        NameTwice,     ///< the name `detail` appears twice in one mapping, first in line `size`
        UnknownAlias,  ///< the alias `detail` refers to no anchor that ends before it
        AliasOutside,  ///< a value imported as YAML text uses the anchor `detail`, which is outside of it
        UnknownTag,    ///< the tag `detail` is application-specific, such as "!include"
        BadBinary,     ///< a `!!binary` value is not Base64
        YamlTooDeep,   ///< nested more than `limit` levels deep
        YamlExpansion, ///< aliases expand to `size` bytes, more than `limit`
        RepeatedNames, ///< see RepeatedNames; also for JSON, TOML and INI

        // CSV.
        UnclearSeparator, ///< each character of `detail` could be the separator; the user must choose
        UnclearColumns,   ///< the user must choose the columns; ImportFacts::columns and `used` are valid
        UnclearHeader,    ///< `line` may be a header or data; the user must choose. ImportFacts is valid.
        OpenQuote,        ///< the quote that opens in `line` is never closed; also for .env files
        TextAfterQuote,   ///< text follows the closing quote of a value; also in .env
        TooManyCells,     ///< the row has `size` cells, and the table `limit` columns
        TooFewCells,      ///< the row ends after `size` cells, and needs `limit`
        RowWithoutKey,    ///< the row has text but an empty key, or a setting has an empty name
        BadTtl,           ///< the TTL in the column `detail` is not a whole number of seconds
        LongRow,          ///< the row has more than `limit` bytes
        DecodedValue,     ///< our export holds this value decoded from `detail`; its bytes are lost
        OldYamlExport,    ///< an old YAML export has decoded values, but does not mark which

        // .env, .properties, TOML, INI and etcd-workbench.
        NoAssignment,     ///< the line of a .env file is not NAME=value
        EnvOrProperties,  ///< .env and .properties read `line` differently; choose the format
        BadUnicodeEscape, ///< `\u` without four hex digits, or half of a surrogate pair
        Undecodable,      ///< a TOML or INI file cannot be parsed; `decoding` says why
        NotHex,           ///< the line is not pairs of hex digits
        KeyWithoutValue,  ///< the file ends after the line of a key

        // etcdctl commands. The first four causes are constructs whose result only a real shell could know.
        ShellSubstitution, ///< `$(…)` or backticks
        ShellVariable,
        ShellPipe,
        ShellRedirection,
        ShellSpecial, ///< the character `detail` is not quoted, and shells treat it differently or expand it
        PowerShellQuote, ///< `\"` after a PowerShell prompt, which its versions read differently
        OpenDocument,    ///< a here document lacks its last line, `detail`
        ShellCondition,  ///< the command only runs after a certain result of another one
        LongArray,       ///< an array has more than `limit` words
        OtherCommand,    ///< the command is not `etcdctl put`
        PutArguments,    ///< the command does not have exactly a key and a value
        PutOption,       ///< an option is unknown, lacks its value, or cannot be imported

        // Folders. `detail` is the path below the folder; empty for the folder itself.
        FolderUnreadable, ///< a file or folder cannot be read; the system's reason is in `systemReason`
        FileTooLarge,     ///< the file is too large for a value; see `size` and `limit`
        NameTooLong,      ///< the key stored in a `.name` file is too long; see `size` and `limit`
        SameKey,          ///< the file `otherPath` maps to the same key
        TooManyFiles,     ///< there are more files and folders than `limit`
        BadFileName,      ///< the name begins with the marker `%key`, but is not validly encoded
    };

    Cause cause = Cause::UnknownFormat;
    qint64 line = 0;     ///< from 1; 0 if the fault has no line
    QString detail = {}; ///< the offending name or text; never a whole value, which may be a secret
    qint64 size = 0;     ///< the actual size or count, which violates `limit`
    qint64 limit = 0;
    TextFault text = {};
    QString otherPath = {};
    QString systemReason = {};
    DecodingError decoding = {};
    LineList laterLines = {}; ///< of a script: the other lines that cannot be read
};

} // namespace etcdscope
