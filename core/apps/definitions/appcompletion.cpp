// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitions/appcompletion.h"

#include <algorithm>

namespace etcdscope {

namespace {

struct TypingPlace
{
    FieldPath path = {}; ///< the field being typed, or its parent if `isName`; a list element is "0"
    QByteArray typed = {};
    bool isName = false;
    bool needsQuotes = false;
};

TypingPlace placeInJson(const QByteArray &text)
{
    TypingPlace place{.needsQuotes = true};
    QByteArray open; // the brackets that are not closed yet
    for (qsizetype i = 0; i < text.size(); ++i) {
        const char c = text[i];
        if (!place.needsQuotes && c != '"') {
            place.typed += c == '\\' && i + 1 < text.size() ? text[++i] : c;
            continue;
        }
        if (c == '{' || c == '[') {
            open += c;
            place.path += "0";
        } else if ((c == '}' || c == ']') && !open.isEmpty()) {
            open.chop(1);
            place.path.removeLast();
        } else if (c == '"' && !std::exchange(place.needsQuotes, !place.needsQuotes) && place.isName) {
            place.path.last() = place.typed;
        }
        if (QByteArrayView("{}[]:,").contains(c))
            place.isName = (c == '{' || c == ',') && open.endsWith('{');
        place.typed =
            QByteArrayView("{}[]:,\" \t\r\n").contains(c) ? QByteArray() : QByteArray(place.typed + c);
    }
    if (place.isName)
        place.path.removeLast();
    return place;
}

/// Finds the field being typed at the end of `text`, in YAML (`name: value`) or properties (`a.b=value`).
TypingPlace placeInLines(const QByteArray &text)
{
    static const QRegularExpression form(QStringLiteral(R"(^([\s-]*)(?:([\w.-]+)\s*[:=]\s*)?["']?(.*))"));
    const QByteArrayList lines = text.split('\n');
    TypingPlace place;
    qsizetype indent = text.size() + 1;
    for (auto line = lines.crbegin(); line != lines.crend() && indent > 0; ++line) {
        const QRegularExpressionMatch match = form.match(QString::fromUtf8(*line));
        const QByteArray name = match.captured(2).toUtf8();
        if (line == lines.crbegin())
            place = {.typed = match.captured(3).toUtf8(), .isName = name.isEmpty()};
        else if (name.isEmpty() || match.capturedLength(1) >= indent)
            continue;
        indent = match.capturedLength(1);
        place.path = (name.isEmpty() ? FieldPath() : name.split('.')) + place.path;
    }
    return place;
}

/// Returns the definition of the field at `path`. A list element without its own definition gets the list's.
const AppField *fieldAt(const AppDefinition &definition, const AppField *field, const FieldPath &path)
{
    for (const QByteArray &name : path) {
        const AppField *const member = field ? field->member(name, definition.ignoresCase) : nullptr;
        field = member || QByteArray::number(name.toUInt()) != name ? member : field;
    }
    return field;
}

AppCompletions completionsOf(const AppAnalysis &analysis, const AppObjectType &type, const TypingPlace &place)
{
    AppCompletions found{place.typed};
    const AppField *const field = fieldAt(*analysis.installation.definition, &type.value, place.path);
    if (!field)
        return found;
    const bool isText =
        place.isName || field->types == 0 || (field->types & (AppField::String | AppField::List)) != 0;
    const auto offer = [&, typed = place.typed.toLower()](const QByteArray &choice) {
        const bool needsEscapes =
            std::ranges::any_of(choice, [](uchar c) { return c < ' ' || c == '"' || c == '\\'; });
        if (found.choices.size() < AppCompletions::maxChoices && !needsEscapes &&
            choice.toLower().startsWith(typed))
            found.choices += place.needsQuotes && isText ? QByteArray('"' + choice + '"') : choice;
    };
    for (const AppField &member : field->fields) {
        if (place.isName && (member.name != "*" || type.path.isFolder))
            offer((member.name == "*" ? QByteArray("0") : member.name) +
                  (type.path.isFolder && !member.fields.empty() ? "/" : ""));
    }
    if (!place.isName)
        std::ranges::for_each(
            field->types == AppField::Boolean ? QByteArrayList{"true", "false"} : field->allowed, offer);
    if (!field->reference || field->reference->isByName != place.isName)
        return found;
    for (const AppObject &object : analysis.objects) {
        if (object.type->id != field->reference->target)
            continue;
        QByteArrayList labels = object.type->hasDnsNames ? object.id.split('/') : QByteArrayList{object.id};
        std::ranges::reverse(labels);
        offer(labels.join('.'));
    }
    return found;
}

} // namespace

AppCompletions AppCompletions::ofValue(const AppAnalysis &analysis, const QByteArray &key,
                                       const QByteArray &text)
{
    const auto place = analysis.installation.locateObjectOfKey(key);
    if (!place)
        return {};
    const AppObjectType &type = *place->type;
    if (type.path.isFolder)
        return completionsOf(analysis, type,
                             {key.mid(place->path.size()).split('/'), text.mid(text.lastIndexOf(',') + 1)});
    if (text.trimmed().startsWith('{') || text.trimmed().startsWith('['))
        return completionsOf(analysis, type, placeInJson(text));
    if (type.format == "json")
        return {};
    return completionsOf(analysis, type,
                         type.value.fields.empty() ? TypingPlace{.typed = text} : placeInLines(text));
}

AppCompletions AppCompletions::ofKey(const AppAnalysis &analysis, const QByteArray &key)
{
    const auto place = analysis.installation.locateObjectOfKey(key + 'x');
    if (!place || !place->type->path.isFolder)
        return {};
    const FieldPath names = key.mid(place->path.size()).split('/');
    return completionsOf(analysis, *place->type, {names.first(names.size() - 1), names.last(), true});
}

} // namespace etcdscope
