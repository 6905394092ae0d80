// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitions/appexpression.h"

#include <algorithm>
#include <array>
#include <cctype>

namespace etcdscope {

namespace {

struct AppFunction
{
    QByteArrayView name;
    AppExpression::Kind kind;
    size_t minArguments = 0;
    size_t maxArguments = 0;
};

constexpr int maxExpressionDepth = 8;
constexpr std::array appFunctions{
    AppFunction{"@value", AppExpression::Kind::Value},
    AppFunction{"@name", AppExpression::Kind::Name},
    AppFunction{"@folder", AppExpression::Kind::Folder},
    AppFunction{"@root", AppExpression::Kind::Root},
    AppFunction{"@ttl", AppExpression::Kind::Ttl},
    AppFunction{"first", AppExpression::Kind::First, 2, 16},
    AppFunction{"sum", AppExpression::Kind::Sum, 1, 16},
    AppFunction{"difference", AppExpression::Kind::Difference, 2, 2},
    AppFunction{"max", AppExpression::Kind::Max, 2, 16},
    AppFunction{"same", AppExpression::Kind::Same, 2, 2},
    AppFunction{"names", AppExpression::Kind::Names, 1, 1},
    AppFunction{"other", AppExpression::Kind::Other, 2, 2},
    AppFunction{"dns", AppExpression::Kind::Dns, 1, 1},
    AppFunction{"expiry", AppExpression::Kind::Expiry, 1, 1},
    AppFunction{"children", AppExpression::Kind::Children},
    AppFunction{"siblings", AppExpression::Kind::Siblings},
    AppFunction{"users", AppExpression::Kind::Users},
};

class ExpressionParser final
{
public:
    explicit ExpressionParser(QByteArrayView text)
        : m_rest(text.trimmed())
    {
    }

    AppExpression parseAll()
    {
        AppExpression expression = parseExpression(0);
        if (!m_rest.isEmpty())
            fail("unexpected text: %1", m_rest);
        return expression;
    }

    QString error;

private:
    AppExpression parseExpression(int depth)
    {
        const auto *const end =
            std::ranges::find_if(m_rest, [](char c) { return c == '(' || c == ')' || c == ','; });
        const QByteArray word = m_rest.first(end - m_rest.begin()).trimmed().toByteArray();
        m_rest = m_rest.sliced(end - m_rest.begin());
        const bool isCall = skipIfNext('(');
        if (!isCall && !word.startsWith('@'))
            return parseOperand(word);

        const auto *const function =
            std::ranges::find(appFunctions, QByteArrayView(word), &AppFunction::name);
        if (function == appFunctions.end() || isCall == word.startsWith('@'))
            return fail("unknown function or name: %1", word);
        if (depth > maxExpressionDepth || (depth > 0 && function->kind == AppExpression::Kind::Ttl))
            return fail("%1 cannot be nested here", word);
        AppExpression call{.kind = function->kind};
        while (isCall && error.isEmpty() && !skipIfNext(')')) {
            if (!call.arguments.empty() && !skipIfNext(','))
                return fail("missing closing parenthesis after %1", word);
            call.arguments.push_back(parseExpression(depth + 1));
        }
        if (call.arguments.size() < function->minArguments || call.arguments.size() > function->maxArguments)
            return fail("wrong number of arguments for %1", word);
        if (call.kind == AppExpression::Kind::Other)
            return {call.kind, call.arguments[1].path, call.arguments[0].text};
        return call;
    }

    AppExpression parseOperand(const QByteArray &word)
    {
        bool isNumber = false;
        // Only a word that ends with a digit can be a number, so that "inf" and "nan" are field names.
        if (!word.isEmpty() && std::isdigit(uchar(word.back())) != 0)
            (void)word.toDouble(&isNumber);
        const FieldPath path = word.split('.');
        if (path.contains(QByteArray()) || word.contains(' '))
            return fail("expected a field, a number or a function, but found \"%1\"", word);
        return {isNumber ? AppExpression::Kind::Number : AppExpression::Kind::Field, path, word};
    }

    bool skipIfNext(char c)
    {
        const bool isThere = m_rest.startsWith(c);
        m_rest = m_rest.sliced(isThere ? 1 : 0).trimmed();
        return isThere;
    }

    AppExpression fail(const char *message, QByteArrayView part)
    {
        if (error.isEmpty())
            error = QString::fromLatin1(message).arg(QString::fromUtf8(part));
        return {};
    }

    QByteArrayView m_rest;
};

} // namespace

std::variant<AppExpression, QString> AppExpression::parse(const QByteArray &text)
{
    ExpressionParser parser(text);
    AppExpression expression = parser.parseAll();
    if (!parser.error.isEmpty())
        return parser.error;
    return expression;
}

} // namespace etcdscope
