// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/linetext.h"

#include "ui/text/format.h"
#include "ui/text/formatname.h"
#include <utility>

namespace etcdscope {

QString LineText::value(const ValueLine &line)
{
    if (line.kind == ValueLine::Kind::Text)
        return line.text;
    const QString size = formatExactSize(line.size);
    const QString text =
        line.kind == ValueLine::Kind::Encrypted
            ? tr("encrypted with %1", "a key and its provider").arg(line.text)
        : line.text.isEmpty()
            ? tr("binary, %1", "a size").arg(size)
            : (line.kind == ValueLine::Kind::Misfit ? tr("not %1, %2") : tr("%1, %2", "format, size"))
                  .arg(formatName(line.text), size);
    return line.objectKind.isEmpty() ? text : QStringLiteral("%1 · %2").arg(line.objectKind, text);
}

QString LineText::withFieldName(const ChangeLine &line, const QString &values)
{
    // Drop the leading parts of a long field path, so that the values stay in view.
    constexpr qsizetype maxPath = 24;
    const qsizetype dot = line.field.size() > maxPath ? line.field.indexOf(u'.', -maxPath) : -1;
    const QString field = dot < 0 ? line.field : QString(u'…' + line.field.sliced(dot + 1));
    return withOtherFields(line, field.isEmpty() ? values : QStringLiteral("%1: %2").arg(field, values));
}

QString LineText::withChangedSecret(const ChangeLine &line, const QString &text)
{
    if (!line.changedSecret)
        return text;
    return QStringLiteral("%1 · %2").arg(
        text, line.changedSecret == line.field
                  ? tr("secret changed")
                  : tr("%1 changed", "a field with a secret").arg(*line.changedSecret));
}

QString LineText::withOtherFields(const ChangeLine &line, const QString &text)
{
    return line.more > 0 ? tr("%1 and %2 more", "a changed field, the number of others")
                               .arg(text, formatNumber(line.more))
                         : text;
}

QString LineText::side(const ChangeLine &line, const std::optional<ValueLine> &one)
{
    return withFieldName(line, one ? value(*one) : QStringLiteral("–"));
}

QString LineText::changeWithFieldNames(ChangeLine line)
{
    if (line.otherFields.isEmpty())
        return change(line);
    const int unnamed = std::exchange(line.more, 0) - int(line.otherFields.size());
    const QString text = tr("%1 · also %2", "a change, names of other changed fields")
                             .arg(change(line), line.otherFields.join(QLatin1String(", ")));
    line.more = unnamed;
    return withOtherFields(line, text);
}

QString LineText::change(const ChangeLine &line)
{
    if (!line.before || !line.after) {
        QString text = withChangedSecret(line, side(line, line.after ? line.after : line.before));
        return line.field.isEmpty() ? text
                                    : (line.after ? QStringLiteral("+ ") : QStringLiteral("− ")) + text;
    }
    if (line.changedSecret == line.field && line.before == line.after && !line.field.isEmpty())
        return withOtherFields(line, tr("%1 changed", "a field with a secret").arg(line.field));
    // Shorten the old value more than the new one, so that the new one stays in view.
    const auto shortened = [](const ValueLine &one, qsizetype length) -> QString {
        QString text = one.kind == ValueLine::Kind::Text && one.text.isEmpty() ? tr("(empty)") : value(one);
        if (one.kind != ValueLine::Kind::Text || text.size() <= length)
            return text;
        return text.first(text[length - 1].isHighSurrogate() ? length - 1 : length) + u'…';
    };
    const QString values =
        QStringLiteral("%1 → %2").arg(shortened(*line.before, 24), shortened(*line.after, 60));
    return withChangedSecret(line, withFieldName(line, values));
}

} // namespace etcdscope
