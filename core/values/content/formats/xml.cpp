// SPDX-License-Identifier: Apache-2.0
// The decoder of XML. The root element is the only member of a map. An element's attributes and children are
// its members, and children with the same name form a list. Text beside them is the member "#text".
#include "core/base/utf8.h"
#include "core/values/content/formats/configtext.h"
#include "core/values/content/formats/formats.h"

#include <QRegularExpression>
#include <QXmlStreamReader>

#include <set>

namespace etcdscope {

namespace {

/// QXmlStreamReader accepts some punctuation that XML forbids in a name, so names are checked again.
bool isXmlName(QByteArrayView name)
{
    return std::ranges::all_of(name, [](uchar c) {
        return c >= 0x80 || std::isalnum(c) != 0 || QByteArrayView("_-.:").contains(char(c));
    });
}

class XmlReader final
{
public:
    explicit XmlReader(Coding &coding)
        : m_coding(coding)
        , m_start(coding.source.startsWith("\xef\xbb\xbf") ? 3 : 0)
        , m_text(wholeText(QByteArrayView(coding.source).sliced(m_start)))
        , m_reader(m_text) // a QString, so that Qt ignores the encoding that the XML declares
        , m_offset(m_start)
    {
    }

    Datum read()
    {
        Datum root{Datum::Kind::Map};
        readContent(root, 0);
        if (!m_reader.hasError())
            return placed(std::move(root), 0, m_coding.source.size());
        if (m_reader.error() == QXmlStreamReader::PrematureEndOfDocumentError)
            return failInText(m_coding, DecodingProblem::UnexpectedEnd, m_coding.source.size());
        // Remove the user's text from Qt's error message, because it may be part of a password.
        static const QRegularExpression quotation(
            QStringLiteral(",? but got .*| '.*'(?=.* not declared)|\\.$"),
            QRegularExpression::DotMatchesEverythingOption);
        QString words = m_reader.errorString().remove(quotation);
        if (!words.startsWith(QLatin1String("Expected")))
            words.remove(QRegularExpression(QStringLiteral(":? ?'.*'"),
                                            QRegularExpression::DotMatchesEverythingOption));
        return failInText(m_coding, DecodingProblem::Malformed, std::max(m_start, offset() - 1),
                          words.trimmed());
    }

private:
    qsizetype offset()
    {
        for (const qint64 end = std::min<qint64>(m_reader.characterOffset(), m_text.size());
             m_characters < end;) {
            const QChar c = m_text[m_characters++];
            m_offset += c.unicode() < 0x80 ? 1 : c.unicode() < 0x800 || c.isSurrogate() ? 2 : 3;
        }
        return std::min(m_offset, m_coding.source.size());
    }

    /// Where the tag begins that the reader has just read.
    qsizetype tagBegin() { return std::max<qsizetype>(0, m_coding.source.lastIndexOf('<', offset() - 1)); }

    /// Reads an element's content and end tag. `element` so far has only its start tag and attributes.
    void readContent(Datum &element, int depth)
    {
        std::map<std::string, size_t> children; // for each child's name, its index in `element.items`
        const qsizetype contentBegin = element.end;
        QString text;
        while (m_coding.ok() && !m_reader.atEnd() && m_reader.readNext() != QXmlStreamReader::EndElement) {
            if (m_reader.isCharacters())
                text += m_reader.text();
            else if (m_reader.isStartElement())
                readChild(element, children, depth + 1);
            else if (m_reader.isDTD() && std::exchange(m_hasDoctype, true)) // Qt accepts a 2nd DOCTYPE
                failInText(m_coding, DecodingProblem::Malformed, tagBegin());
        }
        element.end = quint32(offset());
        const QByteArray content = text.trimmed().toUtf8();
        if (depth == 0 || (content.isEmpty() && !element.items.empty()))
            return;
        const qsizetype contentEnd = tagBegin();
        Datum value = contentEnd < contentBegin ? placed({}, contentBegin, contentBegin) // empty: <a/>
                                                : placed(inferredScalar(content), contentBegin, contentEnd);
        if (element.items.empty())
            element = std::move(value);
        else
            element.add(placed(Datum::ofText("#text"), contentBegin, contentBegin), std::move(value));
    }

    void readChild(Datum &parent, std::map<std::string, size_t> &children, int depth)
    {
        const qsizetype begin = tagBegin();
        const QByteArray tag = m_reader.qualifiedName().toUtf8();
        const qsizetype nameEnd = std::min(begin + 1 + tag.size(), offset());
        if (!isXmlName(tag))
            failInText(m_coding, DecodingProblem::Malformed, begin + 1);
        if (!m_coding.admit(depth, begin))
            return;
        std::set<QStringView> prefixes; // Qt reports duplicate attributes, but not duplicate xmlns ones
        const QXmlStreamNamespaceDeclarations declarations = m_reader.namespaceDeclarations();
        for (const QXmlStreamNamespaceDeclaration &declaration : declarations) {
            if (!prefixes.insert(declaration.prefix()).second)
                failInText(m_coding, DecodingProblem::DuplicateField, begin + 1, QStringLiteral("xmlns"));
        }
        Datum child = placed({Datum::Kind::Map}, begin, offset());
        addAttributes(child, nameEnd);
        readContent(child, depth);
        const auto [known, isNew] = children.try_emplace(tag.toStdString(), parent.items.size() + 1);
        if (isNew)
            return parent.add(placed(Datum::ofText(tag), std::min(begin + 1, nameEnd), nameEnd),
                              std::move(child));
        Datum &list = parent.items[known->second];
        if (list.kind != Datum::Kind::List) {
            Datum first = std::exchange(list, {Datum::Kind::List});
            list.begin = first.begin;
            list.items.push_back(std::move(first));
        }
        list.end = std::max(list.begin, child.end);
        list.items.push_back(std::move(child));
    }

    /// Qt gives no offsets for attributes, so they are searched for in the tag's bytes, starting at `at`.
    void addAttributes(Datum &element, qsizetype at)
    {
        const QByteArrayView tag = QByteArrayView(m_coding.source).first(element.end);
        const QXmlStreamAttributes attributes = m_reader.attributes();
        for (const QXmlStreamAttribute &attribute : attributes) {
            const QByteArray name = attribute.qualifiedName().toUtf8();
            while (!attribute.isDefault() && m_coding.admit(0, at)) {
                const qsizetype equals = tag.indexOf('=', at);
                const QByteArrayView rest = equals < 0 ? QByteArrayView() : tag.sliced(equals + 1).trimmed();
                const qsizetype size = rest.isEmpty() ? -1 : rest.indexOf(rest[0], 1);
                if (size < 0)
                    return;
                const QByteArrayView written = tag.sliced(at, equals - at).trimmed();
                const qsizetype valueBegin = rest.data() + 1 - tag.data();
                at = valueBegin + size;
                if (written != name)
                    continue; // skip an xmlns declaration, which Qt does not list as an attribute
                const qsizetype nameBegin = written.data() - tag.data();
                if (!isXmlName(name))
                    failInText(m_coding, DecodingProblem::Malformed, nameBegin);
                element.add(placed(Datum::ofText(name), nameBegin, nameBegin + name.size()),
                            placed(inferredScalar(attribute.value().toUtf8()), valueBegin, at - 1));
                break;
            }
        }
    }

    Coding &m_coding;
    const qsizetype m_start; // the offset of the first byte after the byte order mark
    const QString m_text;
    QXmlStreamReader m_reader; // never loads an external entity
    qsizetype m_offset;
    qsizetype m_characters = 0; // the number of UTF-16 units before m_offset
    bool m_hasDoctype = false;
};

Datum decodeXml(Coding &coding)
{
    if (const qsizetype invalid = firstInvalidUtf8(coding.source); invalid >= 0)
        return failInText(coding, DecodingProblem::InvalidUtf8, invalid);
    return XmlReader(coding).read();
}

QByteArray encodeXml(Coding &coding, const Datum &wanted, const Datum *former)
{
    return replaceScalars(coding, wanted, former, decodeXml, [](const Datum &value, QByteArrayView) {
        return QString::fromStdString(value.text)
            .toHtmlEscaped()
            .replace(u'\'', QLatin1String("&apos;"))
            .toUtf8();
    });
}

} // namespace

const ValueDecoder xmlDecoder{.id = "xml",
                              .name = "XML",
                              .decode = decodeXml,
                              .encode = encodeXml,
                              .syntax = TextSyntax::Xml,
                              .isText = true,
                              .normalises = true};

} // namespace etcdscope
