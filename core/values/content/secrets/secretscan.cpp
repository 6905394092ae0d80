// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/secrets/secretscan.h"

#include "core/text/secretnames.h"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <utility>

namespace etcdscope {

namespace secretscan {

namespace {

using Words = std::initializer_list<std::string_view>;
constexpr size_t nowhere = std::string_view::npos;
constexpr std::string_view whitespace = " \t\r\n";
constexpr std::string_view digits = "0123456789";
/// These name a secret only as a word of their own: `db_pass`, but not `bypass`.
constexpr auto secretWords =
    std::to_array<std::string_view>({"pass", "pwd", "pw", "psk", "cred", "creds", "jwt", "bearer"});

bool isUpper(char c)
{
    return c >= 'A' && c <= 'Z';
}

bool isLower(char c)
{
    return c >= 'a' && c <= 'z';
}

/// A lookup table of byte values. It is fast, which matters because an export scans every byte.
using ByteSet = std::array<bool, 256>;

constexpr ByteSet setOf(std::string_view bytes, bool withNonAscii = false)
{
    ByteSet set{};
    std::fill(set.begin() + 0x80, set.end(), withNonAscii);
    for (const char c : bytes)
        set[uchar(c)] = true;
    return set;
}

constexpr ByteSet nameBytes =
    setOf("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.", true);
/// The bytes at which scanSecretByForm() can find a secret, such as the ":" of "://".
constexpr ByteSet formStarts = setOf(":@-${Ae");

bool isNameByte(char c)
{
    return nameBytes[uchar(c)];
}

template<class List = Words> bool isOneOf(std::string_view text, const List &words)
{
    return std::ranges::find(words, text) != words.end();
}

template<class List = Words> bool endsWithOneOf(std::string_view text, const List &words)
{
    return std::ranges::any_of(words, [text](std::string_view word) {
        return !text.empty() && text.back() == word.back() && text.ends_with(word);
    });
}

template<class List = Words> bool startsWithOneOf(std::string_view text, const List &words)
{
    return std::ranges::any_of(words, [text](std::string_view word) {
        return !text.empty() && text.front() == word.front() && text.starts_with(word);
    });
}

/// The letters among a name's last 32 bytes, in lower case, so that `DB_PASSWORD_2` equals `dbPassword`.
class Letters
{
public:
    explicit Letters(std::string_view name)
    {
        name.remove_prefix(name.size() - std::min(name.size(), m_letters.size()));
        char previous = ' ';
        for (const char c : name) {
            if (isUpper(c) || isLower(c)) {
                if (!isUpper(previous) && (!isLower(previous) || isUpper(c)))
                    m_lastWord = m_size;
                m_letters[m_size++] = char(c | 0x20);
            }
            previous = c;
        }
    }

    [[nodiscard]] std::string_view all() const { return {m_letters.data(), m_size}; }
    [[nodiscard]] std::string_view lastWord() const { return all().substr(m_lastWord); }

private:
    std::array<char, 32> m_letters{};
    size_t m_size = 0;
    size_t m_lastWord = 0;
};

/// Whether the value only refers to a secret, as `${VAR}` does. `${VAR:-x}` has a default, which is secret.
bool isReference(std::string_view value)
{
    constexpr std::string_view inVariable = "ABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789";
    if (value.size() > 1 && value[0] == '$' && isUpper(value[1]))
        return value.find_first_not_of(inVariable, 1) == nowhere || value.starts_with("$ENV://");
    if (value.size() > 2 && value.starts_with('%') && value.ends_with('%'))
        return value.find_first_not_of(inVariable, 1) == value.size() - 1;
    if (startsWithOneOf(value, {"{{", "${{"}) && value.ends_with("}}"))
        return true;
    if (!startsWithOneOf(value, {"${", "$("}))
        return startsWithOneOf(value, {"$secret://", "$env://"});
    if (value.find_first_of("})") != value.size() - 1)
        return false;
    const size_t colon = value.find(':');
    return colon == nowhere || isOneOf(value.substr(colon), {":}", ":-}"}) || value[colon + 1] == '?' ||
           startsWithOneOf(value, {"${env:", "${file:", "${vault:"});
}

bool isHarmless(std::string_view value, NameRole role)
{
    if (isOneOf(value, {"true", "false", "True", "False", "null", "None", "~", "yes", "no", "on", "off"}) ||
        isReference(value))
        return true;
    // A file path is harmless. Base64 can begin with a slash too, but has upper-case letters and no dot.
    return role == NameRole::KeyOrPath && startsWithOneOf(value, {"/", "./", "~/"}) &&
           (value.find('.') != nowhere || std::ranges::none_of(value, isUpper));
}

/// The path of a webhook URL is a secret, because whoever knows it can post to the webhook.
bool isWebhook(std::string_view host, std::string_view path)
{
    return host.starts_with("hooks.") || host.find(".webhook.") != nowhere ||
           startsWithOneOf(path, {"/api/webhooks/", "/hooks/"});
}

/// Whether the word is a token with the prefix of its issuer. Ordinary names have the short prefixes too.
bool isIssuedToken(std::string_view word)
{
    static constexpr auto prefixes = std::to_array<std::string_view>(
        {"sk_live_",  "sk_test_", "rk_live_",    "rk_test_", "whsec_",         "ghp_",  "gho_",     "ghu_",
         "ghs_",      "ghr_",     "github_pat_", "glpat-",   "glrt-",          "glsa_", "xoxb-",    "xoxp-",
         "xoxa-",     "xapp-1-",  "sk-ant-",     "sk-proj-", "hvs.",           "hvb.",  "pypi-AgE", "dop_v1_",
         "dckr_pat_", "shpat_",   "AIza",        "ya29.",    "AGE-SECRET-KEY-"});
    return word.size() >= 12 &&
           (startsWithOneOf(word, prefixes) || (startsWithOneOf(word, {"sk-", "npm_", "hf_", "SG."}) &&
                                                word.size() - word.find_last_of("_-") > 30));
}

/// Finds secrets in two linear passes: first by their field names, then by their own form, such as a JWT.
class Search
{
public:
    explicit Search(const SecretScan &scan)
        : m_scan(scan)
        , m_text(scan.text)
    {
    }

    std::vector<SecretSpan> run()
    {
        if (m_scan.role == NameRole::PasswordLines)
            return scanPasswordLines();
        addSecret(m_scan.role, 0, m_text.size());
        if (!m_found.empty() || m_scan.role == NameRole::Exempt)
            return m_found;
        for (size_t at = 0; at < m_text.size();)
            at = isNameByte(m_text[at]) ? scanWord(at) : scanPunctuation(at);
        const auto named = std::ptrdiff_t(m_found.size());
        for (size_t at = 0; at < m_text.size();)
            at = mayBeginForm(at) ? scanSecretByForm(at) : at + 1;
        std::ranges::inplace_merge(m_found, m_found.begin() + named, {}, &SecretSpan::begin);
        std::vector<SecretSpan> merged;
        for (const SecretSpan span : m_found) {
            const auto exempt = std::ranges::upper_bound(m_exempt, span.begin, {}, &SecretSpan::end);
            if (exempt != m_exempt.end() && exempt->begin <= span.begin)
                continue;
            if (!merged.empty() && span.begin <= merged.back().end)
                merged.back().end = std::max(merged.back().end, span.end);
            else
                merged.push_back(span);
        }
        return merged;
    }

private:
    /// A map, list, section or XML element that encloses the current position.
    struct Level
    {
        std::string_view name;
        size_t indentation; ///< `nowhere` if the level ends at a bracket or tag, not at a dedent
    };

    /// The left side of an assignment such as `password = x`: the name and its separator.
    struct Assignment
    {
        std::string_view name;
        NameRole role;
        char before;    ///< the byte before the name
        char separator; ///< ':' or '=', or a space as in `--password x`
        size_t column;
        bool ownsLine; ///< its value runs to the end of the line
    };

    [[nodiscard]] char byte(size_t at) const { return at < m_text.size() ? m_text[at] : '\0'; }
    [[nodiscard]] std::string_view textFrom(size_t at) const
    {
        return m_text.substr(std::min(at, m_text.size()));
    }
    [[nodiscard]] std::string_view textBetween(size_t begin, size_t end) const
    {
        return textFrom(begin).substr(0, end - begin);
    }
    // These three return the end of the text if they find nothing.
    [[nodiscard]] size_t skip(size_t at, std::string_view bytes) const
    {
        while (at < m_text.size() && std::ranges::find(bytes, m_text[at]) != bytes.end())
            ++at;
        return std::min(at, m_text.size());
    }
    [[nodiscard]] size_t findAny(size_t at, std::string_view bytes) const
    {
        while (at < m_text.size() && std::ranges::find(bytes, m_text[at]) == bytes.end())
            ++at;
        return std::min(at, m_text.size());
    }
    [[nodiscard]] size_t find(size_t at, std::string_view text) const
    {
        return std::min(m_text.find(text, at), m_text.size());
    }
    [[nodiscard]] bool beginsUrl(size_t at) const
    {
        return byte(at) == ':' && startsWithOneOf(textFrom(at), {"://", R"(:\/\/)"});
    }
    /// False for most of the many "e" and ":" in a text, which cannot begin a JWT or a URL.
    [[nodiscard]] bool mayBeginForm(size_t at) const
    {
        const char c = m_text[at];
        if (!formStarts[uchar(c)])
            return false;
        return c == 'e' ? byte(at + 1) == 'y' : c != ':' || byte(at + 1) == '/' || byte(at + 1) == '\\';
    }
    [[nodiscard]] size_t endOfName(size_t at) const
    {
        while (isNameByte(byte(at)))
            ++at;
        return at;
    }

    void addSecret(NameRole role, size_t begin, size_t end)
    {
        if (role == NameRole::None)
            return;
        std::string_view value = textBetween(begin, end);
        value = value.substr(0, value.find_last_not_of(whitespace) + 1);
        end = begin + value.size();
        value.remove_prefix(std::min(value.find_first_not_of(whitespace), value.size()));
        if (role == NameRole::Logins)
            value.remove_prefix(std::min(value.find(':'), value.size() - 1) + 1);
        else if (role < NameRole::Chosen && startsWithOneOf(value, {"Bearer ", "Basic "}))
            value.remove_prefix(value.find(' ') + 1);
        if (!value.empty() && (role >= NameRole::Chosen || !isHarmless(value, role)))
            (role == NameRole::Exempt ? m_exempt : m_found)
                .push_back({qsizetype(end - value.size()), qsizetype(end)});
    }

    std::vector<SecretSpan> scanPasswordLines()
    {
        for (size_t at = 0; at < m_text.size(); at = findAny(at, "\n") + 1) {
            const size_t end = findAny(at, "\n");
            size_t begin = at;
            for (int field = 0; field < 4 && findAny(begin, ":\n") < end; ++field)
                begin = findAny(begin, ":") + 1;
            addSecret(byte(at) == '#' ? NameRole::None : NameRole::Secret, begin, end);
        }
        return m_found;
    }

    /// Whether the `<` at `bracket` begins an XML tag. In prose and comments, `<PASSWORD>` is a placeholder.
    [[nodiscard]] bool beginsTag(size_t bracket) const
    {
        if (byte(bracket) != '<' || byte(m_firstInLine) == '#' || byte(m_firstInLine) == ';')
            return false;
        return bracket == m_firstInLine || m_hasEndTags;
    }

    NameRole roleOf(std::string_view name)
    {
        constexpr size_t maxLevels = 12;
        static constexpr size_t maxName = 100;
        m_path = m_scan.path;
        const auto append = [this](std::string_view one) {
            if (!one.empty())
                m_path.push_back(one.substr(one.size() - std::min(one.size(), maxName)));
        };
        append(m_section);
        for (size_t i = m_levels.size() - std::min(m_levels.size(), maxLevels); i < m_levels.size(); ++i)
            append(m_levels[i].name);
        append(name);
        return name.empty() ? NameRole::None : m_scan.roleOf(m_path);
    }

    /// Classifies `name`. In `name: DB_PASSWORD, value: x`, `value` is as secret as DB_PASSWORD.
    NameRole roleInPair(std::string_view name, size_t at)
    {
        const NameRole announced = std::exchange(m_announced, NameRole::None);
        if (name == "name" || name == "key") {
            at = skip(at, "\\\"'>");
            m_announced = roleOf(textBetween(at, endOfName(at)));
            if (m_isInTag)
                m_element = std::max(m_element, m_announced);
        }
        return std::max(roleOf(name), name == "value" ? announced : NameRole::None);
    }

    void openLevel(std::string_view name)
    {
        m_levels.push_back({name, nowhere});
        ++m_brackets;
    }

    void closeLevel()
    {
        if (m_brackets == 0)
            return;
        while (m_levels.back().indentation != nowhere)
            m_levels.pop_back();
        m_levels.pop_back();
        --m_brackets;
    }

    [[gnu::flatten]] size_t scanPunctuation(size_t at)
    {
        const char c = m_text[at];
        if (c == '\n' || (c == '\\' && byte(at + 1) == 'n')) {
            m_isInString = m_isInString && c == '\\';
            m_isFirstWord = true;
            m_lineStart = at + (c == '\n' ? 1 : 2);
            m_firstInLine = skip(m_lineStart, " \t");
            return m_firstInLine;
        }
        if (c == '\\')
            return at + (byte(at + 1) == '\n' ? 1 : 2);
        if (c == '"')
            m_isInString = !m_isInString;
        if (c == ' ' || c == '\t' || c == '"' || c == '\'')
            return at + 1;
        if (std::exchange(m_isFirstWord, false) && c == '[' && m_brackets == 0) {
            const size_t name = at + (byte(at + 1) == '[' ? 2 : 1);
            if (const size_t end = endOfName(name); byte(end) == ']') {
                m_section = textBetween(name, end);
                m_levels.clear();
                return end;
            }
        }
        const bool endsElement = c == '/' && (byte(at - 1) == '<' || byte(at + 1) == '>');
        if (c == '{' || c == '[')
            openLevel({});
        else if (c == '}' || c == ']' || endsElement)
            closeLevel();
        else if (c == '>' && std::exchange(m_isInTag, false) && byte(at - 1) != '/')
            return scanElementText(at + 1);
        return at + 1;
    }

    size_t scanElementText(size_t at)
    {
        constexpr std::string_view data = "<![CDATA[";
        if (m_element == NameRole::None)
            return at;
        at = skip(at, whitespace);
        const bool isData = textFrom(at).starts_with(data);
        const size_t end = find(at, isData ? "]]>" : "<");
        addSecret(m_element, isData ? at + data.size() : at, end);
        return isData ? end + 2 : end;
    }

    // It runs for every word. At -O2, GCC would call the helpers above, and compare their literals at run
    // time.
    [[gnu::flatten]] size_t scanWord(size_t begin)
    {
        size_t end = endOfName(begin);
        std::string_view name = textBetween(begin, end);
        if (name == "-" || name == "export")
            return end;
        if (isIssuedToken(name))
            addSecret(NameRole::Secret, begin, end);
        const bool isFirst = std::exchange(m_isFirstWord, false);
        if (beginsTag(begin - 1)) {
            if (byte(end) == ':') { // skip an XML namespace prefix
                begin = end + 1;
                end = endOfName(begin);
                name = textBetween(begin, end);
            }
            m_isInTag = false;
            m_element = roleInPair(name, end);
            m_isInTag = true;
            openLevel(name);
            return end;
        }
        const size_t quote = skip(end, "\\");
        const bool isQuoted = byte(quote) == '"' || byte(quote) == '\'';
        size_t at = skip(isQuoted ? quote + 1 : end, " \t");
        char separator = byte(at);
        if (separator == ':' || separator == '=') {
            // The colon is no assignment in a URL, in host:port, or in image:tag.
            const bool isBareColon = separator == ':' && !isQuoted;
            if (isBareColon && (textFrom(at).starts_with("://") || (!isFirst && byte(at + 1) != ' ')))
                return end;
            at = skip(at + (startsWithOneOf(textFrom(at), {"=> ", ":= "}) ? 2 : 1), " \t");
        } else {
            const bool isOption = name.starts_with("--") && separator != '-';
            const bool isSetting = isFirst && (name.find_first_of("._") != nowhere ||
                                               isOneOf(name, {"requirepass", "masterauth"}));
            if (isQuoted || at == end || !(isOption || isSetting))
                return end;
            separator = ' ';
        }
        if (byte(end) == '"') // a quoted name ends here; this also recovers from a missing quote
            m_isInString = false;
        const size_t column = begin - m_lineStart;
        while (isFirst && !m_levels.empty() && m_levels.back().indentation != nowhere &&
               m_levels.back().indentation >= column)
            m_levels.pop_back();
        const bool isMember = isQuoted && m_brackets > 0;
        if (isMember)
            at = skip(at, whitespace);
        return scanValue(
            {name, roleInPair(name, at), byte(begin - 1), separator, column, isFirst && !isMember}, at);
    }

    size_t scanValue(const Assignment &field, size_t at)
    {
        // A bracket does not always open a map or list: `{noop}text` and `[text` can be passwords.
        const bool isMap = byte(at) == '{' && (byte(endOfName(at + 1)) != '}' || byte(at + 1) == '}');
        const bool isList = byte(at) == '[' && (field.separator == ':' || !isNameByte(byte(at + 1)));
        if (isMap || isList) {
            openLevel(field.name);
            return isList && field.role != NameRole::None ? scanListItems(field, at + 1) : at + 1;
        }
        const bool hasRealLine = field.ownsLine && !m_isInString && byte(m_lineStart - 1) != 'n';
        const bool isYamlComment = byte(at) == '#' && field.separator == ':';
        const bool isBelow = hasRealLine && (byte(at) == '\r' || byte(at) == '\n' || isYamlComment);
        if (isBelow)
            m_levels.push_back({field.name, field.column});
        if (field.role == NameRole::None)
            return at;
        if (isBelow) {
            const size_t next = skip(findAny(at, "\n"), whitespace);
            const std::string_view line = textBetween(next, findAny(next, "\r\n"));
            if (line.starts_with('#') || line.ends_with(':') || line.find(": ") != nowhere)
                return at; // a nested map follows, whose members are checked by their own names
        }
        if (const size_t end = scanQuotedValue(field.role, at); end != at)
            return end;
        return hasRealLine ? scanLineValue(field, at, isBelow) : scanUnquotedValue(field, at);
    }

    size_t scanListItems(Assignment list, size_t at)
    {
        list.separator = ':';
        list.ownsLine = false;
        for (size_t last = nowhere; at != last;) {
            last = at = skip(at, ", \t\r\n");
            if (byte(at) != '{' && byte(at) != '[')
                at = scanQuotedValue(list.role, at);
            if (at == last && byte(at) != '{' && byte(at) != '[')
                at = scanUnquotedValue(list, at);
        }
        return at;
    }

    /// Scans the quoted string at `at`, and returns its end, or `at` if there is none. Its quotes may be
    /// escaped, as in JSON inside a JSON string.
    size_t scanQuotedValue(NameRole role, size_t at)
    {
        const size_t opening = skip(at, "\\");
        const size_t escapes = opening - at;
        const char quote = byte(opening);
        const bool endsOuterString = quote == '"' && m_isInString && escapes == 0;
        if ((quote != '"' && quote != '\'') || endsOuterString)
            return at;
        if (byte(opening + 1) == quote && byte(opening + 2) == quote) {
            const size_t end = find(opening + 3, textBetween(opening, opening + 3));
            addSecret(role, opening + 3, end);
            return end + 3;
        }
        size_t end = opening + 1;
        for (size_t run = 0; end < m_text.size(); ++end) {
            if (m_text[end] == quote && quote == '\'' && byte(end + 1) == quote)
                ++end; // YAML and SQL escape a single quote by doubling it
            else if (m_text[end] == quote && run % (2 * escapes + 2) == escapes)
                break;
            run = m_text[end] == '\\' ? run + 1 : 0;
        }
        addSecret(role, opening + 1, end < m_text.size() ? end - escapes : end);
        return end + 1;
    }

    /// Scans an unquoted value that is embedded in other text, such as a URL parameter or a command option.
    size_t scanUnquotedValue(const Assignment &field, size_t at)
    {
        std::string_view stops = " \t";
        if (field.separator == ':' || field.ownsLine)
            stops = m_brackets > 0 && !field.ownsLine ? ",}]" : "";
        else if (field.before == ';')
            stops = ";";
        else if (field.before == '?' || field.before == '&')
            stops = "& \t";
        size_t end = textFrom(at).starts_with("${") ? findAny(at, "} \n\"") : at; // skip the "}" of "${VAR}"
        end += end > at && byte(end) == '}' ? 1 : 0;
        const auto endsInString = [this](size_t offset) {
            return m_isInString && (m_text[offset] == '"' || textFrom(offset).starts_with("\\n"));
        };
        while (end < m_text.size() && m_text[end] != '\n' && stops.find(m_text[end]) == nowhere &&
               !endsInString(end))
            end += m_text[end] == '\\' && end + 1 < m_text.size() ? 2 : 1;
        addSecret(field.role, at, end);
        return end;
    }

    /// Scans a value that fills the rest of its line and any continuation lines.
    size_t scanLineValue(const Assignment &field, size_t at, bool isBelow)
    {
        size_t end = findAny(at, "\r\n");
        std::string_view line = textBetween(at, end);
        // In a shell line such as `PGPASSWORD=x /bin/backup`, the secret ends before the command.
        const size_t space = line.find(' ');
        const bool isShellVariable =
            field.separator == '=' && byte(at - 1) == '=' && std::ranges::none_of(field.name, isLower);
        if (isShellVariable && space != nowhere &&
            (line.find_first_of("/%=", space) != nowhere || line.find(" -") != nowhere)) {
            addSecret(field.role, at, at + space);
            return at + space;
        }
        // A YAML comment is not part of the secret. After `=`, or without spaces around it, `#` is text.
        const size_t comment = field.separator == ':' && byte(at - 1) == ' ' ? line.find(" # ") : nowhere;
        line = line.substr(0, comment);
        if (isBelow || (field.separator == ':' && startsWithOneOf(line, {"|", ">"}) &&
                        line.find_first_not_of("|>+-123456789 ") == nowhere)) {
            at = end;
        } else if (comment != nowhere) {
            addSecret(field.role, at, at + comment);
            at = end;
        }
        for (size_t next = skip(end, whitespace); next < m_text.size(); next = skip(end, whitespace)) {
            const size_t column = textBetween(end, next).size() - (textBetween(end, next).rfind('\n') + 1);
            const bool isItem = isBelow && column == field.column && textFrom(next).starts_with("- ");
            if (column <= field.column && !isItem && byte(end - 1) != '\\')
                break;
            end = findAny(next, "\r\n");
        }
        addSecret(field.role, at, end);
        return end;
    }

    /// Scans a secret that is recognized by its form: URL credentials, a private key, a hash or a token.
    size_t scanSecretByForm(size_t at)
    {
        constexpr std::string_view ends = " \t\r\n\"'`<>\\";
        const char c = m_text[at];
        if (beginsUrl(at))
            return scanUrl(at + (byte(at + 1) == '/' ? 3 : 5));
        if (c == '@' && startsWithOneOf(textFrom(at),
                                        {"@tcp(", "@unix("})) { // a Go MySQL address: user:password@tcp(host)
            const size_t user = m_text.substr(0, at).find_last_of(" \t\n\"'(") + 1;
            const size_t colon = textBetween(user, at).find(':');
            if (colon != nowhere)
                addSecret(NameRole::Secret, user + colon + 1, at);
        } else if (c == '-' && byte(at + 1) == '-' && textFrom(at).starts_with("-----BEGIN ")) {
            const std::string_view label = textFrom(at + 11).substr(0, 48);
            if (label.substr(0, label.find('-')).find("PRIVATE KEY") != nowhere) {
                const size_t begin = skip(findAny(at + 11, "-\r\n"), "-");
                const size_t end = find(begin, "-----END");
                addSecret(NameRole::Secret, begin, end);
                return end;
            }
        } else if ((c == '$' || c == '{') &&
                   startsWithOneOf(textFrom(at), {"$apr1$", "$1$", "$2a$", "$2b$", "$2y$", "$5$", "$6$",
                                                  "$y$", "$argon2", "{SHA}"})) {
            const size_t end = findAny(at, ends);
            addSecret(end - at >= 20 ? NameRole::Secret : NameRole::None, at, end);
            return end;
        } else if (c == 'A' && textFrom(at).starts_with("Authorization")) { // a header, as in nginx
            const size_t scheme = skip(at + 13, " \t\"'\\");
            if (startsWithOneOf(textFrom(scheme), {"Bearer ", "Basic "}))
                addSecret(NameRole::Secret, scheme, findAny(findAny(scheme, " ") + 1, " ;\r\n\"'\\"));
        } else if (c == 'e' && byte(at + 1) == 'y' && byte(at + 2) == 'J') { // a JWT
            const size_t end = endOfName(at);
            const bool isToken = end - at >= 40 && std::ranges::count(textBetween(at, end), '.') >= 2;
            addSecret(isToken ? NameRole::Secret : NameRole::None, at, end);
            return end;
        }
        return at + 1;
    }

    /// Scans a URL's password or webhook path. `begin` follows "//". A password may have a raw `/` or `@`.
    size_t scanUrl(size_t begin)
    {
        const size_t colon = findAny(begin, ":/[ \t\r\n\"'`<>\\");
        if (byte(colon) == '/' && isWebhook(textBetween(begin, colon), textFrom(colon))) {
            const size_t end = findAny(colon, " \t\r\n\"'`<>\\");
            addSecret(NameRole::Secret, colon + 1, end);
            return end;
        }
        const size_t afterDigits = skip(colon + 1, digits);
        if (byte(colon) != ':' || beginsUrl(colon) ||
            (afterDigits > colon + 1 && std::string_view("/,").find(byte(afterDigits)) != nowhere))
            return colon;
        size_t sign = nowhere;
        size_t end = colon + 1;
        for (; end < m_text.size() && !beginsUrl(end); ++end) {
            if (uchar(m_text[end]) <= ' ' || m_text[end] == '"' || (sign != nowhere && m_text[end] == '/'))
                break;
            if (m_text[end] == '@')
                sign = end;
        }
        if (sign != nowhere)
            addSecret(NameRole::Secret, colon + 1, sign);
        else if (m_scan.mayBeCut && end == m_text.size() && afterDigits < end)
            addSecret(NameRole::Secret, colon + 1, end);
        return sign != nowhere ? sign + 1 : colon + 1;
    }

    const SecretScan &m_scan;
    const std::string_view m_text;
    std::vector<SecretSpan> m_found;
    std::vector<SecretSpan> m_exempt;
    std::vector<Level> m_levels;
    SecretPath m_path; // a scratch buffer for roleOf(), kept to avoid allocations
    std::string_view m_section;
    size_t m_brackets = 0; // how many of m_levels were opened by a bracket or a tag
    size_t m_lineStart = 0;
    size_t m_firstInLine = skip(0, " \t"); // the offset of the line's first non-blank byte
    const bool m_hasEndTags =
        m_text.starts_with('<') || m_text.find("</") != nowhere || m_text.find("/>") != nowhere;
    NameRole m_announced = NameRole::None;
    NameRole m_element = NameRole::None;
    bool m_isFirstWord = true;
    bool m_isInString = false;
    bool m_isInTag = false;
};

[[gnu::flatten]] NameRole roleOfName(std::string_view name, std::string_view parent)
{
    const Letters letters(name);
    const std::string_view all = letters.all();
    if (endsWithOneOf(all, secretNames) ||
        (!name.empty() && uchar(name.back()) >= 0x80 && endsWithOneOf(name, secretNames)))
        return NameRole::Secret;
    if (isOneOf(letters.lastWord(), secretWords))
        return endsWithOneOf(all, {"proxypass", "cgipass"}) ? NameRole::None : NameRole::KeyOrPath;
    for (const std::string_view noun : Words{"key", "keys", "users"}) {
        if (!endsWithOneOf(all, {noun}))
            continue;
        const Letters above(parent);
        const std::string_view kind = all == noun ? above.all() : all.substr(0, all.size() - noun.size());
        if (noun == "users")
            return kind.ends_with("auth") ? NameRole::Logins : NameRole::None;
        if (endsWithOneOf(kind, {"api",    "secret",     "private", "access",  "signing",     "encryption",
                                 "master", "account",    "license", "shared",  "auth",        "credentials",
                                 "tls",    "ssl",        "jwt",     "routing", "integration", "csrf",
                                 "crypt",  "decryption", "aes",     "hmac",    "cipher",      "apiv",
                                 "priv",   "unseal"}))
            return NameRole::KeyOrPath;
        // These are common names of folders and sections, so `app_key` is a secret, but not `/app/key`.
        if (all != noun && endsWithOneOf(kind, {"app", "application", "admin", "sign", "merchant", "mch",
                                                "subscription", "deploy"}))
            return NameRole::KeyOrPath;
    }
    return NameRole::None;
}

} // namespace

} // namespace secretscan

NameRole builtInRole(const SecretPath &path)
{
    if (path.empty())
        return NameRole::None;
    const auto isBelow = [&path](std::string_view name) {
        return std::ranges::find(path, name) != path.end();
    };
    // "auth" and "service_key" are secrets only in Docker's and Alertmanager's configuration files.
    if ((path.back() == "auth" && isBelow("auths")) ||
        (path.back() == "service_key" && isBelow("pagerduty_configs")))
        return NameRole::Secret;
    const std::string_view parent = path.size() > 1 ? path[path.size() - 2] : "";
    if (path.back() == "key" && secretscan::roleOfName(parent, {}) == NameRole::KeyOrPath)
        return NameRole::KeyOrPath; // `admin_key: [{name: ann, key: x}]`
    return secretscan::roleOfName(path.back(), parent);
}

bool mentionsSecret(std::string_view name)
{
    const QByteArray lower = QByteArrayView(name).toByteArray().toLower();
    const auto isInName = [&lower](std::string_view word) { return lower.contains(QByteArrayView(word)); };
    // "key" may be followed by more, as in API_KEY_PROD.
    return std::ranges::any_of(secretNames, isInName) ||
           std::ranges::any_of(secretscan::secretWords, isInName) ||
           std::max(builtInRole({name}),
                    builtInRole({name.substr(0, size_t(lower.lastIndexOf("key") + 3))})) > NameRole::Logins;
}

std::vector<SecretSpan> scanForSecrets(const SecretScan &scan)
{
    return secretscan::Search(scan).run();
}

} // namespace etcdscope
