// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/formats/picklereader.h"

#include "core/values/content/json/jsonscanner.h"

#include <QByteArrayView>
#include <QList>

#include <bit>
#include <deque>
#include <map>
#include <optional>
#include <string>

namespace etcdscope {

namespace {

Datum pickledLong(QByteArray bytes)
{
    if (bytes.size() > 256) // the conversion takes quadratic time
        return Datum::tagged("long", Datum::ofBytes(bytes));
    const bool isNegative = !bytes.isEmpty() && bytes.back() & 0x80;
    if (isNegative)
        negateInteger(bytes);
    std::string digits;
    do {
        int rest = 0;
        for (auto byte = bytes.rbegin(); byte != bytes.rend(); ++byte) {
            rest = rest * 256 + uchar(*byte);
            *byte = char(rest / 10);
            rest %= 10;
        }
        digits += char('0' + rest);
        while (bytes.endsWith('\0'))
            bytes.chop(1);
    } while (!bytes.isEmpty());
    if (isNegative)
        digits += '-';
    return {Datum::Kind::Integer, {digits.rbegin(), digits.rend()}};
}

/// Reads Latin-1 with the escapes of Python.
QString pythonUnescaped(const QByteArray &line)
{
    QString text;
    for (qsizetype at = 0; at < line.size(); ++at) {
        char32_t character = uchar(line[at]);
        if (character == '\\' && at + 1 < line.size()) {
            const char kind = line[++at];
            const int digits = kind == 'x' ? 2 : kind == 'u' ? 4 : kind == 'U' ? 8 : 0;
            character = digits > 0    ? line.mid(at + 1, digits).toUInt(nullptr, 16)
                        : kind == 'n' ? '\n'
                        : kind == 'r' ? '\r'
                        : kind == 't' ? '\t'
                                      : uchar(kind);
            at += digits;
        }
        text += QChar::fromUcs4(std::min<char32_t>(character, QChar::LastValidCodePoint));
    }
    return text;
}

/// Runs the opcodes on a graph of nodes, and then unfolds the graph into a tree.
class PickleMachine
{
public:
    explicit PickleMachine(Coding &coding)
        : m_coding(coding)
    {
    }

    Pickle run()
    {
        m_coding.limitRepetition();
        while (m_coding.admit(0, m_at)) {
            m_begin = m_at;
            const auto code = PickleCode(number(1));
            if (code == PickleCode::Stop)
                break;
            if (auto datum = scalar(code))
                push(placed(std::move(*datum), m_begin, m_at));
            else if (!collection(code) && !object(code) && !bookkeeping(code))
                m_coding.fail(DecodingProblem::UnknownType, m_begin);
        }
        if (m_at < m_coding.source.size())
            m_coding.fail(DecodingProblem::TrailingContent, m_at);
        m_pickle.datum = unfold(top(), 0, false);
        return std::move(m_pickle);
    }

private:
    using Kind = Datum::Kind;
    using Nodes = std::vector<size_t>;
    using enum PickleCode;

    struct Node
    {
        Datum datum;
        Nodes items = {};
        bool isShared = false;
        bool isUnfolding = false;
    };

    quint64 number(int size) { return m_coding.takeLittle(m_at, size); }
    QByteArrayView counted(int size) { return m_coding.take(m_at, number(size)); }
    Datum malformed() { return m_coding.fail(DecodingProblem::Malformed, m_begin); }

    QByteArray line()
    {
        const QByteArrayView text = m_coding.take(m_at, quint64(m_coding.source.indexOf('\n', m_at) - m_at));
        m_at += m_coding.ok();
        return text.toByteArray();
    }

    size_t make(Datum datum, Nodes items = {})
    {
        m_nodes.push_back({std::move(datum), std::move(items)});
        return m_nodes.size() - 1;
    }

    void push(Datum datum, Nodes items = {}) { m_stack.push_back(make(std::move(datum), std::move(items))); }
    size_t top() { return m_stack.empty() ? make(malformed()) : m_stack.back(); }

    /// Returns `count` nodes also after an error.
    Nodes pop(size_t count)
    {
        while (m_stack.size() < count)
            push(malformed());
        Nodes nodes(m_stack.end() - qsizetype(count), m_stack.end());
        m_stack.resize(m_stack.size() - count);
        return nodes;
    }

    Nodes popToMark()
    {
        if (m_marks.isEmpty() || m_marks.last() > m_stack.size())
            return {make(malformed())};
        return pop(m_stack.size() - m_marks.takeLast());
    }

    Datum decimal(QByteArray text)
    {
        if (text == "00" || text == "01")
            return Datum::ofBoolean(text == "01");
        text.chop(text.endsWith('L'));
        Datum datum{Kind::Integer, text.toStdString()};
        return !checkJson(text) && datum.text.find_first_not_of("-0123456789") == std::string::npos
                   ? datum
                   : malformed();
    }

    /// Python 2 has a type of its own for these.
    Datum oldString(QByteArrayView bytes)
    {
        m_pickle.isWhole = false;
        return Datum::ofTextOrBytes(bytes);
    }

    Datum unicode(QByteArrayView bytes)
    {
        Datum datum = Datum::ofTextOrBytes(bytes);
        m_pickle.isWhole &= datum.kind == Kind::Text;
        return datum;
    }

    std::optional<Datum> scalar(PickleCode code)
    {
        switch (code) {
        case None:
            return Datum();
        case NewTrue:
        case NewFalse:
            return Datum::ofBoolean(code == NewTrue);
        case Int:
        case Long:
            return decimal(line());
        case BinInt:
            return Datum::ofSigned(number(4), 4);
        case BinInt1:
        case BinInt2:
            return Datum::ofUnsigned(number(code == BinInt1 ? 1 : 2));
        case Long1:
        case Long4:
            return pickledLong(counted(code == Long1 ? 1 : 4).toByteArray());
        case Float: {
            const auto value = Datum{Kind::Float, line().toStdString()}.toDouble();
            return value ? Datum::ofDouble(*value) : malformed();
        }
        case BinFloat:
            return Datum::ofDouble(std::bit_cast<double>(m_coding.takeBig(m_at, 8)));
        case String: {
            const QByteArray quoted = line();
            return oldString(pythonUnescaped(quoted.mid(1, quoted.size() - 2)).toLatin1());
        }
        case BinString:
        case ShortBinString:
            return oldString(counted(code == BinString ? 4 : 1));
        case Unicode:
            return unicode(pythonUnescaped(line()).toUtf8());
        case ShortBinUnicode:
        case BinUnicode:
        case BinUnicode8:
            return unicode(counted(code == ShortBinUnicode ? 1 : code == BinUnicode ? 4 : 8));
        case ShortBinBytes:
        case BinBytes:
        case BinBytes8:
            return Datum::ofBytes(counted(code == ShortBinBytes ? 1 : code == BinBytes ? 4 : 8));
        case ByteArray8:
            return Datum::tagged("bytearray", Datum::ofBytes(counted(8)));
        default:
            return std::nullopt;
        }
    }

    /// An object that is also a list or a dictionary gets its contents as items([…]) or items({…}).
    void extend(const Nodes &items, Kind kind)
    {
        Node &target = m_nodes[top()];
        if (kind == Kind::Map && items.size() % 2 != 0)
            malformed();
        else if (target.datum.kind == kind)
            target.items.insert(target.items.end(), items.begin(), items.end());
        else if (target.datum.kind == Kind::Tagged)
            target.items.push_back(make({Kind::Tagged, "items"}, {make({kind}, items)}));
        else
            malformed();
    }

    bool collection(PickleCode code)
    {
        switch (code) {
        case EmptyList:
        case List:
            push({Kind::List}, code == List ? popToMark() : Nodes());
            break;
        case EmptyDict:
        case Dict: {
            const Nodes items = code == Dict ? popToMark() : Nodes();
            push({Kind::Map});
            extend(items, Kind::Map);
            break;
        }
        case EmptyTuple:
        case Tuple:
            push({Kind::Tagged, "tuple"}, code == Tuple ? popToMark() : Nodes());
            break;
        case Tuple1:
        case Tuple2:
        case Tuple3:
            push({Kind::Tagged, "tuple"}, pop(size_t(code) - size_t(Tuple1) + 1));
            break;
        case EmptySet:
            push({Kind::Tagged, "set"});
            break;
        case FrozenSet:
            push({Kind::Tagged, "frozenset"}, popToMark());
            break;
        case Append:
        case Appends:
            extend(code == Append ? pop(1) : popToMark(), Kind::List);
            break;
        case SetItem:
        case SetItems:
            extend(code == SetItem ? pop(2) : popToMark(), Kind::Map);
            break;
        case AddItems:
        case Build:
            extend(code == Build ? pop(1) : popToMark(), Kind::Tagged);
            break;
        default:
            return false;
        }
        return true;
    }

    Datum global(const QByteArray &module, const QByteArray &name)
    {
        (void)m_coding.admit(0, m_begin, module.size() + name.size());
        return Datum::tagged("global", Datum::ofTextOrBytes(QByteArray(module + ':' + name)));
    }

    bool object(PickleCode code)
    {
        switch (code) {
        case Global:
        case Inst: {
            const QByteArray module = line();
            Datum name = global(module, line());
            code == Global ? push(std::move(name))
                           : push(Datum::tagged("instance", std::move(name)), popToMark());
            break;
        }
        case StackGlobal: {
            const Nodes names = pop(2);
            push(global(m_nodes[names[0]].datum.bytes(), m_nodes[names[1]].datum.bytes()));
            break;
        }
        case Reduce:
        case NewObj:
            push({Kind::Tagged, code == Reduce ? "call" : "object"}, pop(2));
            break;
        case NewObjEx:
        case Obj:
            push({Kind::Tagged, "instance"}, code == Obj ? popToMark() : pop(3));
            break;
        case PersId:
            push(Datum::tagged("persistent", Datum::ofTextOrBytes(line())));
            break;
        case BinPersId:
            push({Kind::Tagged, "persistent"}, pop(1));
            break;
        case Ext1:
        case Ext2:
        case Ext4:
            push(Datum::tagged("extension", Datum::ofUnsigned(number(1 << (int(code) - int(Ext1))))));
            break;
        case NextBuffer:
            push({Kind::Tagged, "buffer"});
            break;
        default:
            return code == ReadOnlyBuffer;
        }
        return true;
    }

    void share(size_t node)
    {
        m_nodes[node].isShared = true;
        m_stack.push_back(node);
    }

    bool bookkeeping(PickleCode code)
    {
        switch (code) {
        case Proto:
            m_pickle.protocol = int(number(1));
            return m_pickle.protocol <= 5;
        case Frame: {
            const qsizetype size = counted(8).size();
            m_at -= size;
            m_pickle.frames.push_back({m_at, size});
            break;
        }
        case Mark:
            m_marks += m_stack.size();
            break;
        case Pop:
        case PopMark:
            m_pickle.isWhole = false; // the dropped item may be a call that has an effect
            code == PopMark || m_marks.endsWith(m_stack.size()) ? popToMark() : pop(1);
            break;
        case Dup:
            share(top());
            break;
        case Memoize:
            m_memo.insert_or_assign(m_memo.size(), top());
            break;
        case Put:
        case BinPut:
        case LongBinPut:
            m_memo[code == Put ? line().toULongLong() : number(code == BinPut ? 1 : 4)] = top();
            break;
        case Get:
        case BinGet:
        case LongBinGet: {
            const auto found =
                m_memo.find(code == Get ? line().toULongLong() : number(code == BinGet ? 1 : 4));
            share(found == m_memo.end() ? make(malformed()) : found->second);
            break;
        }
        default:
            return false;
        }
        return true;
    }

    Datum unfold(size_t index, int depth, bool isShared)
    {
        Node &node = m_nodes[index];
        const Datum *leaf = &node.datum;
        while (!leaf->items.empty())
            leaf = &leaf->items[0];
        if (!m_coding.admit(depth, m_begin, qsizetype(leaf->text.size())))
            return {};
        if (node.isUnfolding)
            return {Kind::Tagged, "recursion"};
        isShared |= node.isShared;
        Datum datum = isShared ? placed(node.datum, Pickle::sharedPlace, Pickle::sharedPlace) : node.datum;
        node.isUnfolding = true;
        for (size_t i = 0; i < node.items.size() && m_coding.ok(); ++i)
            datum.items.push_back(unfold(node.items[i], depth + 1, isShared));
        node.isUnfolding = false;
        if (m_coding.ok() && (datum.hasTag("call") || datum.hasTag("object")))
            simplifyCall(datum);
        m_pickle.isWhole &= !isShared || datum.isScalar() || datum.hasTag("global") || datum.hasTag("tuple");
        return datum;
    }

    static void simplifyCall(Datum &call)
    {
        if (!call.items[0].hasTag("global"))
            return;
        call.items[0] = Datum(call.items[0].items[0]);
        // Before protocol 3, bytes are written as calls.
        const std::vector<Datum> &arguments = call.items[1].items;
        if (call.items[0].text == "_codecs:encode" && arguments.size() == 2 && arguments[1].text == "latin1")
            call = Datum::ofBytes(QString::fromStdString(arguments[0].text).toLatin1());
        else if (call.items[0].text == "__builtin__:bytes" && arguments.empty())
            call = {Kind::Bytes};
    }

    Coding &m_coding;
    Pickle m_pickle;
    std::deque<Node> m_nodes; // references stay valid
    Nodes m_stack;
    QList<size_t> m_marks;
    std::map<quint64, size_t> m_memo;
    qsizetype m_at = 0;
    qsizetype m_begin = 0; // of the opcode
};

} // namespace

Pickle readPickle(Coding &coding)
{
    return PickleMachine(coding).run();
}

void negateInteger(QByteArray &bytes)
{
    int carry = 1;
    for (char &byte : bytes) {
        carry += uchar(~byte);
        byte = char(carry);
        carry >>= 8;
    }
}

} // namespace etcdscope
