// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/formats/configtext.h"

#include "core/values/content/json/jsonscanner.h"

namespace etcdscope {

Datum inferredScalar(QByteArrayView text)
{
    if (text == "true" || text == "false")
        return Datum::ofBoolean(text == "true");
    Datum scalar = Datum::ofText(text);
    const bool beginsAsNumber = !text.isEmpty() && (text[0] == '-' || (text[0] >= '0' && text[0] <= '9'));
    if (beginsAsNumber && text.back() >= '0' && text.back() <= '9' && !checkJson(text.toByteArray()))
        scalar.kind =
            scalar.text.find_first_of(".eE") == std::string::npos ? Datum::Kind::Integer : Datum::Kind::Float;
    return scalar;
}

Datum failInText(Coding &coding, DecodingProblem problem, qsizetype offset, const QString &detail)
{
    if (coding.ok()) {
        coding.error =
            errorInText(problem, std::clamp<qsizetype>(offset, 0, coding.source.size()), coding.source);
        coding.error->detail = detail;
    }
    return {};
}

QByteArray replaceScalars(Coding &coding, const Datum &wanted, const Datum *former, Datum (*decode)(Coding &),
                          const TokenWriter &write)
{
    if (!former)
        return coding.refuse(wanted);
    QByteArray text = coding.source;
    for (const ChangedPart &part : changedParts(wanted, *former)) {
        if (!part.wanted->isScalar() || !part.former->isScalar() || part.former->kind == Datum::Kind::Null ||
            part.wanted->kind == Datum::Kind::Null) {
            coding.fail(DecodingProblem::OnlyScalars, 0);
            return {};
        }
        const QByteArrayView token = coding.sourceOf(*part.former);
        text.replace(part.former->begin, token.size(), write(*part.wanted, token));
    }
    Coding reading(text);
    const Datum read = decode(reading);
    if (!reading.ok())
        return coding.refuse(wanted);
    for (const ChangedPart &part : changedParts(wanted, read)) {
        if (!part.wanted->isScalar() || !part.former->isScalar() || part.wanted->text != part.former->text)
            return coding.refuse(*part.wanted);
    }
    return text;
}

} // namespace etcdscope
