// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitions/appvalues.h"

#include <QDateTime>
#include <QSet>
#include <QSslCertificate>

#include <algorithm>

namespace etcdscope {

namespace {

using AppValues = std::vector<AppValue>;

class Evaluator final
{
    using Kind = AppExpression::Kind;

public:
    Evaluator(const AppAnalysis &analysis, const AppObject &object)
        : m_analysis(analysis)
        , m_object(object)
    {
    }

    [[nodiscard]] AppValues evaluateExpression(const AppExpression &expression) const
    {
        switch (expression.kind) {
        case Kind::Field:
        case Kind::Value:
            return fieldValues(expression.path);
        case Kind::Number:
            return {{expression.text}};
        case Kind::Name:
            return {{m_object.id}};
        case Kind::Folder:
            return {{parentFolder().chopped(1).split('/').constLast()}};
        case Kind::Root:
            return {{m_analysis.installation.root}};
        case Kind::Ttl:
            return {};
        case Kind::First:
            return firstNonEmpty(expression.arguments);
        case Kind::Sum:
        case Kind::Difference:
        case Kind::Max:
            return evaluateArithmetic(expression);
        case Kind::Other:
            return withoutParts(fieldOfOtherObject(expression));
        case Kind::Children:
            return countKeysBelow(m_object.type->path.isFolder ? m_object.path : m_object.path + '/');
        case Kind::Siblings:
            return countKeysBelow(parentFolder());
        case Kind::Users:
            return m_analysis.keys.unread.isEmpty() ? AppValues{{QByteArray::number(m_object.users.size())}}
                                                    : AppValues();
        default:
            return evaluatePerValue(expression);
        }
    }

private:
    [[nodiscard]] QByteArray parentFolder() const
    {
        return m_object.path.left(m_object.path.lastIndexOf('/', -2) + 1);
    }

    [[nodiscard]] AppValues countKeysBelow(const QByteArray &prefix) const
    {
        if (!m_analysis.keys.unread.within(KeyRange::prefix(prefix)).isEmpty())
            return {};
        return {{QByteArray::number(m_analysis.keys.below(prefix).size())}};
    }

    [[nodiscard]] AppValues fieldValues(const FieldPath &path) const
    {
        AppValues values;
        // If the value is not a map, Analyzer::addComputedFields() may have wrapped it in one. An empty path
        // then means the original value, which is the wrapper's first member.
        const Datum &whole = m_object.value.datum;
        const bool isWrapped = path.isEmpty() && whole.kind == Datum::Kind::Map && !whole.text.empty();
        collectFieldValues({.part = isWrapped ? &whole.items[1] : &whole, .spot = {m_object.path}}, path, 0,
                           values);
        const auto isComputed = [&path](const auto &one) { return one.first == path.value(0); };
        for (AppValue &value : values) {
            if (std::ranges::any_of(m_object.type->computed, isComputed))
                value = {value.text};
            else if (m_object.type->path.isFolder)
                value = {value.text, value.part, {m_analysis.keys.entries[value.part->begin].key}};
        }
        return values;
    }

    void collectFieldValues(AppValue at, const FieldPath &path, qsizetype step, AppValues &values) const
    {
        const Datum &part = *at.part;
        const QByteArray name = path.value(step);
        const auto descend = [&](const Datum &item, const QByteArray &itemName, qsizetype nextStep) {
            collectFieldValues({{}, &item, {at.spot.key, at.spot.path + FieldPath{itemName}}}, path, nextStep,
                               values);
        };
        if (part.kind == Datum::Kind::List) {
            bool isIndex = false;
            const size_t index = name.toUInt(&isIndex);
            for (size_t i = 0; i < part.items.size(); ++i) {
                if (!isIndex || i == index)
                    descend(part.items[i], QByteArray::number(i), isIndex || name == "*" ? step + 1 : step);
            }
        } else if (step == path.size() && part.kind != Datum::Kind::Null) {
            at.text = fieldText(part);
            values.push_back(std::move(at));
        } else if (step < path.size() && part.kind == Datum::Kind::Map) {
            const Datum *const named = memberOf(part, name, m_analysis.installation.definition->ignoresCase);
            for (size_t i = 0; i + 1 < part.items.size(); i += 2) {
                if (name == "*" || &part.items[i + 1] == named)
                    descend(part.items[i + 1], part.items[i].bytes(), step + 1);
            }
        }
    }

    [[nodiscard]] AppValues firstNonEmpty(const std::vector<AppExpression> &choices) const
    {
        for (const AppExpression &choice : choices) {
            if (AppValues values = evaluateExpression(choice); !values.empty())
                return values;
        }
        return {};
    }

    /// Evaluates sum(), difference() and max(). It uses doubles, so integers are exact up to 2^53.
    [[nodiscard]] AppValues evaluateArithmetic(const AppExpression &expression) const
    {
        std::optional<double> result;
        for (const AppExpression &argument : expression.arguments) {
            const AppValues values = evaluateExpression(argument);
            if (values.empty())
                return {};
            for (const AppValue &value : values) {
                bool isNumber = false;
                const double number = value.text.toDouble(&isNumber);
                if (!isNumber)
                    return {};
                if (!result)
                    result = number;
                else if (expression.kind == Kind::Max)
                    result = std::max(*result, number);
                else
                    *result += expression.kind == Kind::Sum ? number : -number;
            }
        }
        return {{QByteArray::number(result.value_or(0), 'g', 16)}};
    }

    [[nodiscard]] AppValues fieldOfOtherObject(const AppExpression &expression) const
    {
        const AppObject *object = m_analysis.objectOf(m_analysis.installation.root + expression.text);
        for (const AppReference &reference : m_object.references) {
            if (!object && reference.field->name == expression.text && !reference.targets.empty())
                object = &m_analysis.objects[reference.targets.front()];
        }
        if (!object)
            return {};
        AppValues values = Evaluator(m_analysis, *object).fieldValues(expression.path);
        // A key that only names another object, such as a leader key, stands for that object.
        for (const AppReference &reference : object->references) {
            if (values.empty() && reference.field == &object->type->value && !reference.targets.empty())
                values = Evaluator(m_analysis, m_analysis.objects[reference.targets.front()])
                             .fieldValues(expression.path);
        }
        return values;
    }

    [[nodiscard]] static AppValues withoutParts(AppValues values)
    {
        for (AppValue &value : values)
            value.part = nullptr;
        return values;
    }

    /// Evaluates same(), dns(), expiry() and names(), which apply to each value of their first argument.
    [[nodiscard]] AppValues evaluatePerValue(const AppExpression &expression) const
    {
        AppValues results;
        QSet<QByteArray> others;
        for (const AppValue &other :
             expression.kind == Kind::Same ? evaluateExpression(expression.arguments.back()) : AppValues())
            others += other.text;
        const AppExpression &argument = expression.arguments.front();
        for (const AppValue &value :
             argument.kind == Kind::Other ? fieldOfOtherObject(argument) : evaluateExpression(argument)) {
            if (expression.kind == Kind::Same) {
                if (!others.isEmpty())
                    results.push_back({others.contains(value.text) ? "true" : "false"});
            } else if (expression.kind == Kind::Dns) {
                QByteArrayList labels = value.text.split('/');
                std::ranges::reverse(labels);
                results.push_back({labels.join('.')});
            } else if (expression.kind == Kind::Expiry) {
                if (const QSslCertificate certificate(value.text); !certificate.isNull())
                    results.push_back({certificate.expiryDate().toUTC().toString(Qt::ISODate).toLatin1()});
            } else if (value.part && value.part->kind == Datum::Kind::Map) {
                for (size_t i = 0; i < value.part->items.size(); i += 2)
                    results.push_back({value.part->items[i].bytes()});
            }
        }
        return results;
    }

    const AppAnalysis &m_analysis;
    const AppObject &m_object;
};

} // namespace

std::vector<AppValue> evaluate(const AppExpression &expression, const AppAnalysis &analysis,
                               const AppObject &object)
{
    return Evaluator(analysis, object).evaluateExpression(expression);
}

const Datum *memberOf(const Datum &map, QByteArrayView name, bool ignoresCase)
{
    for (size_t i = map.kind == Datum::Kind::Map ? map.items.size() : 0; i > 1; i -= 2) {
        if (name != QByteArrayView("*") && matchesGlob(map.items[i - 2].text, name, ignoresCase))
            return &map.items[i - 1];
    }
    return nullptr;
}

} // namespace etcdscope
