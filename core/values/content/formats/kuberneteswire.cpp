// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/formats/kuberneteswire.h"

#include "core/base/wire.h"
#include "core/values/content/formats/kubernetesscalars.h"
#include "core/values/content/formats/kubernetestypes.h"
#include "core/values/content/formats/protobuf.h"
#include "core/values/content/json/jsonscanner.h"
#include "core/values/kubernetes/protobuffields.h"
#include "core/values/kubernetes/valuemarks.h"

#include <QByteArray>
#include <QString>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

struct StoredField
{
    wire::Head head = {};
    QByteArrayView content = {}; ///< empty unless the field is length-delimited
    bool isWhole = true;         ///< false if the message is truncated inside `content`

    [[nodiscard]] bool hasContent(quint32 number) const
    {
        return head.field == number && head.type == wire::Type::Length;
    }
    [[nodiscard]] bool hasWholeContent(quint32 number) const { return hasContent(number) && isWhole; }
};

/// Calls `visit` for each protobuf field up to the first invalid byte, including a truncated last field.
/// Returns the end of the last complete field.
template<class Visit> const char *visitStoredFields(QByteArrayView message, Visit visit)
{
    const char *at = message.begin();
    while (at != message.end()) {
        const char *content = at;
        StoredField field;
        if (wire::readHead(content, message.end(), field.head) != wire::Outcome::Ok)
            break;
        const quint64 size = field.head.type == wire::Type::Length ? field.head.value : 0;
        field.isWhole = size <= quint64(message.end() - content);
        field.content = {content, field.isWhole ? content + size : message.end()};
        visit(field);
        if (!field.isWhole)
            break;
        at = field.content.end();
    }
    return at;
}

OwnerReference wireOwner(QByteArrayView message)
{
    OwnerReference owner;
    visitStoredFields(message, [&owner](const StoredField &field) {
        if (field.hasWholeContent(1))
            owner.kind = field.content.toByteArray();
        else if (field.hasWholeContent(3))
            owner.name = field.content.toByteArray();
        else if (field.hasWholeContent(4))
            owner.uid = field.content.toByteArray();
        else if (field.hasWholeContent(5))
            owner.apiVersion = field.content.toByteArray();
        else if (field.head.field == 6 && field.head.type == wire::Type::Varint)
            owner.isController = field.head.value != 0;
    });
    return owner;
}

bool readWireMetadata(QByteArrayView message, ObjectHead &head)
{
    bool isBroken = false;
    const char *const reached = visitStoredFields(message, [&](const StoredField &field) {
        if (field.hasWholeContent(1))
            head.name = field.content.toByteArray();
        else if (field.hasWholeContent(3))
            head.nameSpace = field.content.toByteArray();
        else if (field.hasWholeContent(5))
            head.uid = field.content.toByteArray();
        else if (field.hasWholeContent(9) && !field.content.isEmpty())
            head.deletedAt = qint64(ProtobufFields{field.content, 0, isBroken}[1].number);
        else if (field.hasWholeContent(13))
            head.owners.push_back(wireOwner(field.content));
        else if (field.hasWholeContent(14))
            head.finalizers += field.content.toByteArray();
    });
    return reached == message.end() && !isBroken;
}

/// A fast check for the JSON in managedFields, which only nests objects: {"f:a":{},"f:b":{"f:c":{}}}. It is
/// half of a Pod's bytes, and JsonScanner would take several times as long as all other checks together.
bool isFieldSet(QByteArrayView text)
{
    const char *at = text.begin();
    const char *const end = text.end();
    const auto skip = [&](char wanted) {
        const bool isThere = at != end && *at == wanted;
        at += isThere ? 1 : 0;
        return isThere;
    };
    for (qsizetype depth = 0; skip('{');) {
        const qsizetype opened = ++depth;
        while (depth > 0 && skip('}'))
            --depth;
        if (depth == 0)
            return at == end;
        if ((depth < opened && !skip(',')) || !skip('"'))
            return false;
        for (; at != end && *at != '"'; ++at) {
            if (uchar(*at) < ' ' || (*at == '\\' && (++at == end || *at != '"')))
                return false;
        }
        if (!skip('"') || !skip(':'))
            return false;
    }
    return false;
}

/// Checks the JSON in a protobuf field. If it is broken, an API server cannot serve the object or its list.
std::optional<DecodingError> embeddedJsonProblem(QByteArrayView raw)
{
    if (raw.isEmpty() || isFieldSet(raw) || raw.startsWith(kubernetesProtobufMagic))
        return std::nullopt;
    if (const auto first = uchar(raw.front()); first >> 5 == 5 || first == 0xd9) // CBOR: a map or a tag
        return std::nullopt;
    // An API server accepts invalid UTF-8 in a string, so non-ASCII bytes are replaced before the check.
    QByteArray text = raw.toByteArray();
    std::ranges::replace_if(
        text, [](uchar c) { return c >= 0x80; }, '?');
    return checkJson(text);
}

class WireWalk
{
public:
    WireWalk(QByteArrayView value, WireCheck check)
        : m_value(value)
        , m_check(check)
    {
    }

    std::optional<DecodingError> findProblem(const KubernetesType &object)
    {
        const QByteArrayView envelope = m_value.sliced(kubernetesProtobufMagic.size());
        if (checkEnvelopeEnd(envelope) && checkMessage(envelope, plainEnvelopeType(), 0)) {
            visitStoredFields(envelope, [&](const StoredField &field) {
                if (field.hasContent(2) && !m_error)
                    checkMessage(field.content, object, 0);
            });
        }
        if (m_error && m_error->field.startsWith(u'.'))
            m_error->field.remove(0, 1);
        return std::move(m_error);
    }

private:
    bool fail(DecodingProblem problem, const char *at, const QString &detail = {})
    {
        m_error = DecodingError{.problem = problem, .offset = at - m_value.begin(), .detail = detail};
        return false;
    }

    /// Fails if bytes follow the last complete field. Recognizes an appended newline and a truncated value.
    bool checkEnvelopeEnd(QByteArrayView envelope)
    {
        quint32 last = 0;
        const char *const reached = visitStoredFields(
            envelope, [&last](const StoredField &field) { last = field.isWhole ? field.head.field : last; });
        const QByteArrayView rest(reached, envelope.end());
        if (rest.isEmpty())
            return true;
        if (last >= 2 && rest.endsWith('\n') && rest.trimmed().isEmpty())
            return fail(DecodingProblem::TrailingContent, reached, QStringLiteral("\n"));
        const bool isNextField = uchar(rest.front()) == ((last + 1) << 3 | quint32(wire::Type::Length));
        return isNextField ? fail(DecodingProblem::UnexpectedEnd, envelope.end())
                           : fail(DecodingProblem::Malformed, reached);
    }

    bool checkMessage(QByteArrayView bytes, const KubernetesType &type, int depth)
    {
        if (depth > DecodingLimits::depth)
            return fail(DecodingProblem::TooDeep, bytes.begin());
        const char *const end = bytes.end();
        for (const char *at = bytes.begin(); at != end;) {
            const char *const begin = at;
            wire::Head head;
            if (wire::readHead(at, end, head) != wire::Outcome::Ok)
                return fail(DecodingProblem::Malformed, begin);
            const quint64 size = head.type == wire::Type::Length ? head.value : 0;
            const MessageField *const field =
                head.field < type.byNumber.size() ? type.byNumber[head.field] : nullptr;
            if (size > quint64(end - at))
                fail(DecodingProblem::InvalidLength, begin);
            else if (!field || checkField({head, {at, at + size}}, begin, *field, type, depth))
                at += size;
            if (m_error) {
                if (field)
                    prependToErrorPath({bytes.begin(), begin}, head.field, *field, type);
                return false;
            }
        }
        return true;
    }

    bool checkField(const StoredField &stored, const char *begin, const MessageField &field,
                    const KubernetesType &parent, int depth)
    {
        const wire::Type expected = wireTypeOf(field.type);
        if (stored.head.type != expected) {
            const bool isPacked =
                field.isRepeated && expected == wire::Type::Varint && stored.head.type == wire::Type::Length;
            return isPacked ? checkPackedNumbers(stored.content) : fail(DecodingProblem::WrongType, begin);
        }
        if (field.message)
            return checkMessage(stored.content, *kubernetesTypeOf(field), depth + 1);
        if (m_check == WireCheck::Structure)
            return true;
        const QByteArrayView text = stored.content;
        if (parent.shape == KubernetesType::Shape::Quantity &&
            !isKubernetesQuantity({text.data(), size_t(text.size())}))
            return fail(DecodingProblem::InvalidQuantity, text.begin(),
                        QString::fromUtf8(text.first(std::min<qsizetype>(text.size(), 40))));
        if (parent.shape == KubernetesType::Shape::Json) {
            if (const std::optional<DecodingError> error = embeddedJsonProblem(text))
                return fail(error->problem, text.begin() + error->offset);
        }
        return true;
    }

    bool checkPackedNumbers(QByteArrayView numbers)
    {
        quint64 number = 0;
        for (const char *at = numbers.begin(); at != numbers.end();) {
            if (wire::readVarint(at, numbers.end(), number) != wire::Outcome::Ok)
                return fail(DecodingProblem::Malformed, at);
        }
        return true;
    }

    /// Prepends this field's name to the error's path. Only an error builds a path, so valid objects cost
    /// nothing. `before` is the part of the message that precedes the field.
    void prependToErrorPath(QByteArrayView before, quint32 number, const MessageField &field,
                            const KubernetesType &parent)
    {
        QString place;
        if (parent.shape == KubernetesType::Shape::MapEntry && number == 2) {
            // Do not show a map key with control characters: a wrong length may have put secrets in it.
            visitStoredFields(before, [&place](const StoredField &key) {
                if (key.hasWholeContent(1) &&
                    std::ranges::none_of(key.content, [](uchar c) { return c < ' '; }))
                    place = u'.' + QString::fromUtf8(key.content).left(253);
            });
        } else if (parent.shape == KubernetesType::Shape::Fields && !field.isInline) {
            place = u'.' + QString::fromStdString(field.name);
            int index = 0;
            visitStoredFields(before, [&](const StoredField &other) { index += other.head.field == number; });
            if (field.isRepeated && !field.isMap)
                place += u'[' + QString::number(index) + u']';
        }
        m_error->field.prepend(place);
    }

    QByteArrayView m_value;
    WireCheck m_check;
    std::optional<DecodingError> m_error;
};

} // namespace

bool readWireHead(QByteArrayView value, ObjectHead &head)
{
    QByteArrayView object;
    visitStoredFields(value.sliced(kubernetesProtobufMagic.size()), [&](const StoredField &part) {
        if (part.hasContent(2))
            object = part.content;
        if (!part.hasContent(1))
            return;
        visitStoredFields(part.content, [&head](const StoredField &field) {
            if (field.hasWholeContent(1))
                head.apiVersion = field.content.toByteArray();
            else if (field.hasWholeContent(2))
                head.kind = field.content.toByteArray();
        });
    });
    const bool isNamespace = head.kind == "Namespace" && head.apiVersion == "v1";
    bool hasMetadata = false;
    visitStoredFields(object, [&](const StoredField &part) {
        if (part.hasContent(1))
            hasMetadata = readWireMetadata(part.content, head) && part.isWhole;
        if (!isNamespace || !part.hasContent(2))
            return;
        visitStoredFields(part.content, [&head](const StoredField &field) {
            if (field.hasWholeContent(1))
                head.finalizers += field.content.toByteArray();
        });
    });
    return hasMetadata && !head.kind.isEmpty() && !head.apiVersion.isEmpty();
}

std::optional<DecodingError> wireProblemOf(QByteArrayView value, const ObjectHead &head, WireCheck check)
{
    const KubernetesType *const type = typeOfKind(head.apiVersion, head.kind);
    return WireWalk(value, check).findProblem(type ? *type : typeOfOtherKinds());
}

} // namespace etcdscope
