// SPDX-License-Identifier: Apache-2.0
#include "core/base/utf8.h"
#include "core/query/fieldtree.h"
#include "core/values/coding.h"

#include <QChar>
#include <QString>

#include <array>
#include <charconv>
#include <string>
#include <string_view>
#include <utility>

namespace etcdscope {

/// A fast JSON parser. JsonScanner can pause anywhere and explains errors, so it is too slow for a million
/// values. This one may reject valid JSON, which then goes to the normal decoder. Each function returns the
/// position after the text that it has read, or null on failure.
class FieldTree::JsonReader
{
public:
    JsonReader(const FieldTree &tree, const char *end)
        : m_tree(tree)
        , m_end(end)
    {
    }

    [[nodiscard]] const char *afterSpace(const char *at) const
    {
        while (at != m_end && *at <= ' ' && (*at == ' ' || *at == '\n' || *at == '\r' || *at == '\t'))
            ++at;
        return at;
    }

    const char *readValue(const char *at, int depth)
    {
        switch (byteAt(at)) {
        case '"':
            return readString(at + 1);
        case '{':
            return readItems(at, Node::Kind::Map, '}', depth);
        case '[':
            return readItems(at, Node::Kind::List, ']', depth);
        case 't':
            return readWord(at, "true");
        case 'f':
            return readWord(at, "false");
        case 'n':
            return readWord(at, "null");
        default:
            return readNumber(at);
        }
    }

private:
    /// The ASCII bytes that need no escape. DEL is excluded, because many DELs make decodeValue() see binary.
    static constexpr std::array<bool, 256> isPlain = [] {
        std::array<bool, 256> table = {};
        for (size_t c = ' '; c < 0x7f; ++c)
            table[c] = c != '"' && c != '\\';
        return table;
    }();

    [[nodiscard]] char byteAt(const char *at) const { return at == m_end ? '\0' : *at; }

    [[nodiscard]] quint32 nodeCount() const { return quint32(m_tree.m_nodes.size()); }

    void addScalar(std::string_view text, bool isString = false)
    {
        Node &node = m_tree.m_nodes.emplace_back();
        node.text = text;
        node.isString = isString;
        node.next = nodeCount();
    }

    const char *readItems(const char *begin, Node::Kind kind, char closing, int depth)
    {
        if (depth >= DecodingLimits::depth)
            return nullptr;
        const quint32 index = nodeCount();
        m_tree.m_nodes.emplace_back();
        const char *at = afterSpace(begin + 1);
        for (bool isFirst = true; byteAt(at) != closing; isFirst = false) {
            if (!isFirst && byteAt(at) != ',')
                return nullptr;
            if (!isFirst)
                at = afterSpace(at + 1);
            if (kind == Node::Kind::Map)
                at = readName(at);
            at = at != nullptr ? readValue(at, depth + 1) : nullptr;
            if (at == nullptr)
                return nullptr;
            at = afterSpace(at);
        }
        m_tree.m_nodes[index] = {.text = {begin, at + 1}, .next = nodeCount(), .kind = kind};
        return at + 1;
    }

    const char *readName(const char *at)
    {
        at = byteAt(at) == '"' ? readString(at + 1) : nullptr;
        if (at == nullptr)
            return nullptr;
        at = afterSpace(at);
        return byteAt(at) == ':' ? afterSpace(at + 1) : nullptr;
    }

    const char *readWord(const char *at, std::string_view wanted)
    {
        if (!std::string_view(at, m_end).starts_with(wanted))
            return nullptr;
        addScalar(wanted);
        return at + wanted.size();
    }

    [[nodiscard]] const char *afterDigits(const char *begin) const
    {
        const char *at = begin;
        while (at != m_end && *at >= '0' && *at <= '9')
            ++at;
        return at == begin ? nullptr : at;
    }

    const char *readNumber(const char *begin)
    {
        const char *at = begin + int(byteAt(begin) == '-');
        at = byteAt(at) == '0' ? at + 1 : afterDigits(at);
        if (at != nullptr && byteAt(at) == '.')
            at = afterDigits(at + 1);
        if (at != nullptr && (byteAt(at) == 'e' || byteAt(at) == 'E'))
            at = afterDigits(at + 1 + int(byteAt(at + 1) == '+' || byteAt(at + 1) == '-'));
        if (at != nullptr)
            addScalar({begin, at});
        return at;
    }

    /// Skips unescaped characters, up to a quote, a backslash, a control byte or invalid UTF-8.
    [[nodiscard]] const char *afterCharacters(const char *at) const
    {
        for (;;) {
            while (at != m_end && isPlain[uchar(*at)])
                ++at;
            char32_t codePoint = 0;
            const int length = uchar(byteAt(at)) < 0x80 ? 0 : utf8Length({at, m_end}, 0, &codePoint);
            if (length == 0)
                return at;
            at += length;
        }
    }

    const char *readString(const char *begin)
    {
        const char *const at = afterCharacters(begin);
        if (byteAt(at) != '"')
            return readEscapedString(begin, at);
        addScalar({begin, at}, true);
        return at + 1;
    }

    const char *readEscapedString(const char *begin, const char *at)
    {
        std::string text(begin, at);
        while (byteAt(at) == '\\') {
            const char *const plain = readEscapes(at, text);
            if (plain == nullptr)
                return nullptr;
            at = afterCharacters(plain);
            text.append(plain, at);
        }
        if (byteAt(at) != '"')
            return nullptr;
        addScalar(m_tree.storeText(std::move(text)), true);
        return at + 1;
    }

    /// Reads one escape such as `\t`, or all consecutive `\u` escapes, which may form surrogate pairs.
    const char *readEscapes(const char *at, std::string &text) const
    {
        if (const size_t simple = std::string_view("\"\\/bfnrt").find(byteAt(at + 1));
            simple != std::string_view::npos) {
            text += "\"\\/\b\f\n\r\t"[simple];
            return at + 2;
        }
        QString units;
        for (; m_end - at >= 6 && at[0] == '\\' && at[1] == 'u'; at += 6) {
            ushort unit = 0;
            if (std::from_chars(at + 2, at + 6, unit, 16).ptr != at + 6)
                return nullptr;
            units += QChar(unit);
        }
        text += units.toStdString();
        return units.isEmpty() ? nullptr : at;
    }

    const FieldTree &m_tree;
    const char *m_end;
};

bool FieldTree::readJson(QByteArrayView bytes)
{
    clear();
    return parseJsonAndAppendNodes(asStdView(bytes));
}

bool FieldTree::parseJsonAndAppendNodes(std::string_view json) const
{
    // Each JSON item takes at least two bytes, so a text up to this size cannot exceed DecodingLimits::items.
    constexpr size_t maxBytes = 4'000'000;
    if (json.empty() || (json[0] != '{' && json[0] != '[') || json.size() > maxBytes)
        return false;
    const char *const end = json.data() + json.size();
    JsonReader reader(*this, end);
    const char *const at = reader.readValue(json.data(), 0);
    return at != nullptr && reader.afterSpace(at) == end;
}

quint32 FieldTree::parseJsonInStringNode(quint32 at) const
{
    const auto first = quint32(m_nodes.size());
    std::string_view json = m_nodes[at].text;
    json.remove_prefix(std::min(json.find_first_not_of(" \t\r\n"), json.size()));
    if (!m_nodes[at].isString || !parseJsonAndAppendNodes(json)) {
        m_nodes.resize(first);
        return 0;
    }
    m_strings.emplace(first, stringNodeEnclosingJson(at));
    return first;
}

quint32 FieldTree::stringNodeEnclosingJson(quint32 at) const
{
    return at < size() ? at : std::prev(m_strings.upper_bound(at))->second;
}

} // namespace etcdscope
