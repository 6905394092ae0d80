// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/escapestyle.h"
#include "core/values/content/formats/formats.h"
#include "core/values/content/json/jsonscanner.h"
#include "core/values/content/json/jsonstyle.h"
#include "core/values/content/notation.h"

#include <QByteArrayView>

namespace etcdscope {

namespace {

Datum decodeJson(Coding &coding)
{
    coding.error = checkJson(coding.source);
    return coding.ok() && coding.limits.needsTree ? parseNotation(coding) : Datum();
}

/// Tokens that have not changed keep their digits and escapes.
QByteArray jsonTokens(Coding &coding, const EscapeStyle &style, const Datum &wanted, const Datum *former)
{
    if (former && wanted == *former)
        return coding.sourceOf(*former).toByteArray();
    const bool isMap = wanted.kind == Datum::Kind::Map;
    if (wanted.kind == Datum::Kind::Text)
        return style.withStoredEscapeStyle(former ? coding.sourceOf(*former) : QByteArrayView(),
                                           notationLine(wanted));
    if (!isMap && wanted.kind != Datum::Kind::List)
        return asJson(wanted) == wanted ? notationLine(wanted) : coding.refuse(wanted);
    QByteArray text;
    const auto formers = counterparts(wanted, former);
    for (size_t i = 0; i < formers.size(); ++i) {
        if (i > 0)
            text += isMap && i % 2 == 1 ? ':' : ',';
        text += jsonTokens(coding, style, wanted.items[i], formers[i]);
    }
    return isMap ? '{' + text + '}' : '[' + text + ']';
}

QByteArray encodeJson(Coding &coding, const Datum &wanted, const Datum *former)
{
    return jsonInStyleOf(coding.source, jsonTokens(coding, EscapeStyle(coding.source), wanted, former));
}

/// A single number or string counts as text.
ValueDecoder::Guess recogniseJson(const QByteArray &bytes, bool isText)
{
    const QByteArrayView text = QByteArrayView(bytes).trimmed();
    return maybeIf(isText && (text.endsWith('}') || text.endsWith(']')));
}

} // namespace

const ValueDecoder jsonDecoder{.id = "json",
                               .name = "JSON",
                               .recognises = recogniseJson,
                               .decode = decodeJson,
                               .encode = encodeJson,
                               .syntax = TextSyntax::Json,
                               .isText = true};

} // namespace etcdscope
