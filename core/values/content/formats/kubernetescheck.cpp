// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/formats/kubernetescheck.h"

#include "core/values/content/formats/kubernetesreader.h"
#include "core/values/content/formats/kubernetesscalars.h"
#include "core/values/content/formats/kubernetestypes.h"
#include "core/values/content/formats/protobuf.h"
#include "core/values/content/notation.h"

#include <QByteArray>
#include <QRegularExpression>
#include <QString>

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace etcdscope {

namespace {

/// Whether kubectl, which reads YAML 1.1, parses this unquoted text as a boolean, a number or null.
bool isTypedInOldYaml(const std::string &text)
{
    static const QRegularExpression typed(
        QStringLiteral(R"(^(y|n|yes|no|on|off|true|false|null|[-+]?(\.inf|\.nan|0[xob][0-9a-f_]+|)"
                       R"((\d[\d_]*\.?[\d_]*|\.\d[\d_]*)(e[-+]?\d+)?))\z)"),
        QRegularExpression::CaseInsensitiveOption);
    return typed.match(QString::fromStdString(text)).hasMatch();
}

/// Checks a Kubernetes object against its type. The check functions return false once they find a problem.
/// Their `former` is the same part before the edit; it is null for a new part, and in the mode Stored.
class DocumentCheck
{
public:
    enum class Mode {
        Stored, ///< checks as an API server reads a stored object: unknown fields are ignored
        Edited,
    };

    explicit DocumentCheck(Mode mode, QByteArrayView yaml = {})
        : m_isEdit(mode == Mode::Edited)
        , m_yaml(yaml)
    {
    }

    std::optional<DecodingError> findProblem(Datum &object, const Datum *former, const KubernetesType &type)
    {
        if (!checkMembers(object, former, &type, nullptr) && m_error)
            m_error->field.remove(0, 1);
        return std::move(m_error);
    }

private:
    bool fail(DecodingProblem problem, const Datum &datum)
    {
        const bool isInYaml = datum.begin < datum.end && datum.end <= m_yaml.size();
        const bool showsQuotes = problem == DecodingProblem::NotAnInteger ||
                                 problem == DecodingProblem::NotABoolean || !datum.isScalar();
        QByteArray written = datum.bytes();
        if (showsQuotes)
            written =
                isInYaml && datum.isScalar() ? yamlTokenOf(datum).toByteArray() : notationLine(datum, 40);
        // The four problems named here may concern a Secret's data, so their messages omit the value.
        const bool isQuoted =
            problem != DecodingProblem::InvalidBase64 && problem != DecodingProblem::ExpectedText &&
            problem != DecodingProblem::ExpectedList && problem != DecodingProblem::ExpectedMap;
        m_error = DecodingError{.problem = problem,
                                .offset = datum.begin,
                                .detail = isQuoted ? QString::fromUtf8(written).left(40) : QString()};
        return false;
    }

    bool prependToErrorPath(const QString &place)
    {
        if (m_error && !m_isEdit)
            m_error->field.prepend(place);
        return false;
    }

    [[nodiscard]] QByteArrayView yamlTokenOf(const Datum &datum) const
    {
        return m_yaml.sliced(datum.begin, datum.end - datum.begin);
    }

    /// For a message, `type` is set. For a plain map, `values` is the type of its values, or null for any.
    bool checkMembers(Datum &map, const Datum *former, const KubernetesType *type, const MessageField *values)
    {
        if (map.kind != Datum::Kind::Map)
            return fail(DecodingProblem::ExpectedMap, map);
        std::set<std::string_view> names;
        const std::vector<const Datum *> origins = formerItemsOf(map, former);
        for (size_t i = 0; i < map.items.size(); i += 2) {
            Datum &name = map.items[i];
            Datum &value = map.items[i + 1];
            const Datum *const origin = origins[i + 1];
            if (!checkText(name))
                return false;
            if (m_isEdit && !names.insert(name.text).second)
                return fail(DecodingProblem::DuplicateField, name);
            const MessageField *const field = type ? apiFieldNamed(*type, name.text) : nullptr;
            const bool isNewUnknownName = m_isEdit && type && !field && !origin;
            if (isNewUnknownName && type != &typeOfOtherKinds() && !isImpliedMember(*type, name, value))
                return fail(DecodingProblem::UnknownField, name);
            if (!(field ? checkField(value, origin, *field) : checkElement(value, origin, values)))
                return prependToErrorPath(u'.' + QString::fromStdString(name.text).left(253));
        }
        return true;
    }

    bool checkItems(Datum &list, const Datum *former, const MessageField *field)
    {
        if (list.kind != Datum::Kind::List)
            return fail(DecodingProblem::ExpectedList, list);
        const std::vector<const Datum *> origins = formerItemsOf(list, former);
        for (size_t i = 0; i < list.items.size(); ++i) {
            if (!checkElement(list.items[i], origins[i], field))
                return prependToErrorPath(u'[' + QString::number(i) + u']');
        }
        return true;
    }

    bool checkField(Datum &value, const Datum *former, const MessageField &field)
    {
        if (value.kind == Datum::Kind::Null || (former && value == *former))
            return true;
        if (field.isMap)
            return checkMembers(value, former, nullptr, &valueFieldOf(field));
        return field.isRepeated ? checkItems(value, former, &field) : checkElement(value, former, &field);
    }

    /// Checks a single value, such as one list item, against `field`. `field` is null if the type is unknown.
    bool checkElement(Datum &value, const Datum *former, const MessageField *field)
    {
        using enum MessageField::Type;
        if (m_isEdit ? former && value == *former : !field || value.kind == Datum::Kind::Null)
            return true;
        if (value.kind == Datum::Kind::Tagged) // an alias of YAML, or a tag of CBOR
            return !m_isEdit || fail(DecodingProblem::CannotStore, value);
        switch (field ? field->type : Unknown) {
        case Unknown:
            return checkUntyped(value, former);
        case Message:
            return checkMessage(value, former, *kubernetesTypeOf(*field));
        case String:
            return checkText(value);
        case Bytes:
            return checkText(value) &&
                   (parseKubernetesBytes(value.bytes()) || fail(DecodingProblem::InvalidBase64, value));
        case Bool:
            return value.kind == Datum::Kind::Boolean || fail(DecodingProblem::NotABoolean, value);
        case Double:
            return value.toDouble() || fail(DecodingProblem::NotANumber, value);
        default:
            return checkInteger(value, field->type == Int32 ? 4 : 8);
        }
    }

    bool checkMessage(Datum &value, const Datum *former, const KubernetesType &type)
    {
        using enum KubernetesType::Shape;
        switch (type.shape) {
        case Time:
        case MicroTime:
            return checkTime(value, type.shape == MicroTime);
        case Quantity:
            return checkQuantity(value);
        case IntOrString:
            return value.kind == Datum::Kind::Text || checkInteger(value, 4);
        case Json:
            return checkElement(value, former, nullptr);
        case Strings:
            return checkField(value, former, fieldOf(&type, 1));
        default:
            return checkMembers(value, former, &type, nullptr);
        }
    }

    /// Checks a string field. In an edit, an unquoted `1.10` or `true` is converted to the string as typed.
    bool checkText(Datum &value)
    {
        if (m_isEdit && (value.isNumber() || value.kind == Datum::Kind::Boolean))
            value.kind = Datum::Kind::Text;
        return value.kind == Datum::Kind::Text || (!m_isEdit && value.kind == Datum::Kind::Bytes) ||
               fail(DecodingProblem::ExpectedText, value);
    }

    bool checkInteger(Datum &value, int size)
    {
        // kubectl reads a file mode such as 0644 as octal.
        if (isUnquotedText(value) && value.text.starts_with('0')) {
            bool isOctal = false;
            if (const qint64 number = value.bytes().toLongLong(&isOctal, 8); isOctal)
                value = placed(Datum::ofSigned(quint64(number)), value.begin, value.end);
        }
        return value.toSigned(size) ||
               fail(value.kind == Datum::Kind::Integer ? DecodingProblem::CannotStore
                                                       : DecodingProblem::NotAnInteger,
                    value);
    }

    bool checkTime(Datum &value, bool hasMicroseconds)
    {
        const std::optional<KubernetesTime> read = parseKubernetesTime(value.text);
        const QByteArray usual = read ? kubernetesTimeText(*read, hasMicroseconds) : QByteArray();
        if (!read || (m_isEdit ? usual.isEmpty() : hasMicroseconds && read->digits != 6))
            return fail(DecodingProblem::InvalidTime, value);
        value.text = usual.toStdString();
        return true;
    }

    bool checkQuantity(Datum &value)
    {
        const QByteArray written = m_isEdit ? value.bytes() : value.bytes().trimmed();
        if (!value.isScalar() || !isKubernetesQuantity(written.toStdString()))
            return fail(DecodingProblem::InvalidQuantity, value);
        value.kind = Datum::Kind::Text;
        return true;
    }

    bool checkUntyped(Datum &value, const Datum *former)
    {
        if (value.kind == Datum::Kind::Map)
            return checkMembers(value, former, nullptr, nullptr);
        if (value.kind == Datum::Kind::List)
            return checkItems(value, former, nullptr);
        if (value.kind == Datum::Kind::Integer ? !value.toSigned() : value.isNumber() && !value.toDouble())
            return fail(DecodingProblem::CannotStore, value);
        return m_yaml.isEmpty() || !needsYamlQuotes(value, former) ||
               fail(DecodingProblem::NeedsQuotes, value);
    }

    [[nodiscard]] bool isUnquotedText(const Datum &value) const
    {
        return value.kind == Datum::Kind::Text && !m_yaml.isEmpty() &&
               yamlTokenOf(value) == QByteArrayView(value.text);
    }

    /// Whether an unquoted YAML value of unknown type needs quotes, like `yes` or `1.10`. A string that
    /// becomes a number or boolean does too, unless only its quotes were removed or it was a percentage.
    [[nodiscard]] bool needsYamlQuotes(const Datum &value, const Datum *former) const
    {
        if (value.kind == Datum::Kind::Text || value.kind == Datum::Kind::Null)
            return isUnquotedText(value) && isTypedInOldYaml(value.text);
        if (former && former->kind == Datum::Kind::Text)
            return former->text != value.text && !former->text.ends_with('%');
        const bool looksLikeVersion = value.kind == Datum::Kind::Float && value.text.ends_with('0') &&
                                      !value.text.ends_with(".0") &&
                                      value.text.find_first_of("eE") == std::string::npos;
        return looksLikeVersion && !(former && former->isNumber());
    }

    bool m_isEdit;
    QByteArrayView m_yaml;
    std::optional<DecodingError> m_error;
};

const Datum *movedItem(const Datum &item, const Datum &former)
{
    auto found = std::ranges::find(former.items, item);
    if (const QByteArrayView name = textOfMember(&item, "name");
        found == former.items.end() && !name.isEmpty())
        found = std::ranges::find_if(
            former.items, [name](const Datum &other) { return textOfMember(&other, "name") == name; });
    return found == former.items.end() ? nullptr : &*found;
}

} // namespace

std::optional<DecodingError> storedDocumentProblem(Datum object)
{
    const QByteArrayView apiVersion = textOfMember(&object, "apiVersion");
    const KubernetesType *type = typeOfKind(apiVersion, textOfMember(&object, "kind"));
    // These two built-in groups are not in our table, so only their metadata is checked. Custom resources are
    // not checked at all, because the API server just drops their invalid metadata.
    if (apiVersion.startsWith("apiextensions.k8s.io/") || apiVersion.startsWith("apiregistration.k8s.io/"))
        type = &typeOfOtherKinds();
    return type ? DocumentCheck(DocumentCheck::Mode::Stored).findProblem(object, nullptr, *type)
                : std::nullopt;
}

std::optional<DecodingError> conformEditedObject(Datum &wanted, const Datum &former, QByteArrayView yaml)
{
    if (wanted == former)
        return std::nullopt;
    for (const char *const name : {"apiVersion", "kind"}) {
        if (wanted.kind == Datum::Kind::Map && textOfMember(&wanted, name) != textOfMember(&former, name))
            return DecodingError{.problem = DecodingProblem::ChangedKind,
                                 .offset = wanted.find(name) ? wanted.find(name)->begin : 0,
                                 .detail = QString::fromLatin1(name)};
    }
    const KubernetesType *const type =
        typeOfKind(textOfMember(&former, "apiVersion"), textOfMember(&former, "kind"));
    return DocumentCheck(DocumentCheck::Mode::Edited, yaml)
        .findProblem(wanted, &former, type ? *type : typeOfOtherKinds());
}

std::vector<const Datum *> formerItemsOf(const Datum &wanted, const Datum *former)
{
    constexpr size_t maxSearched = 2'000; // in a longer list, moved items are not searched for: O(n²)
    std::vector<const Datum *> origins = counterparts(wanted, former);
    if (!former || former->kind != wanted.kind)
        return origins;
    for (size_t i = 0; i < origins.size(); ++i) {
        const Datum &item = wanted.items[i];
        if (wanted.kind == Datum::Kind::Map) {
            if (i % 2 == 0 && origins[i] && origins[i]->text != item.text)
                origins[i] = origins[i + 1] = nullptr;
        } else if (former->items.size() <= maxSearched && (!origins[i] || *origins[i] != item)) {
            if (const Datum *const moved = movedItem(item, *former))
                origins[i] = moved;
        }
    }
    return origins;
}

} // namespace etcdscope
