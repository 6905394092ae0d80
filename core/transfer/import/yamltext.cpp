// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/yamltext.h"

#include "core/values/content/json/jsonscanner.h"
#include "core/values/content/notation.h"

#include <QByteArrayView>

#include <algorithm>
#include <vector>

namespace etcdscope {

namespace {

qsizetype yamlLineStart(const QByteArray &text, qsizetype at)
{
    return at == 0 ? 0 : text.lastIndexOf('\n', at - 1) + 1;
}

QByteArrayView yamlLineAt(const QByteArray &text, qsizetype at)
{
    const qsizetype end = text.indexOf('\n', at);
    return QByteArrayView(text).sliced(at, (end < 0 ? text.size() : end + 1) - at);
}

qsizetype indentOf(QByteArrayView line)
{
    return std::ranges::find_if(line, [](char c) { return c != ' '; }) - line.begin();
}

bool isCommentAt(QByteArrayView line, qsizetype column)
{
    return indentOf(line) >= column && line.trimmed().startsWith('#');
}

/// Returns the whole lines from `begin` to `end`, without the block's indentation. Adjacent comment lines are
/// included if they are indented at least as deeply.
QByteArray blockText(const QByteArray &text, qsizetype begin, qsizetype end)
{
    const qsizetype column = begin - yamlLineStart(text, begin);
    if (indentOf(yamlLineAt(text, begin - column)) == column) {
        begin -= column;
        while (begin > 0 && isCommentAt(yamlLineAt(text, yamlLineStart(text, begin - 1)), column))
            begin = yamlLineStart(text, begin - 1);
    }
    if (end > 0 && text[end - 1] != '\n')
        end += yamlLineAt(text, end).size();
    while (isCommentAt(yamlLineAt(text, end), std::max<qsizetype>(column, 1)))
        end += yamlLineAt(text, end).size();
    QByteArray block;
    while (begin < end) {
        const QByteArrayView line = yamlLineAt(text, begin);
        block += line.sliced(std::min(indentOf(line), column));
        begin += line.size();
    }
    return block;
}

QByteArray jsonOfScalar(const YamlEvent &scalar)
{
    if (scalar.isPlain && (scalar.text.isEmpty() || scalar.text == "~"))
        return "null";
    return scalar.isPlain && !checkJson(scalar.text) ? scalar.text : jsonQuoted(scalar.text);
}

} // namespace

std::optional<QByteArray> writtenYaml(YamlEvents &events, const YamlEvent &start, const QByteArray &text,
                                      std::optional<YamlEvent> &strayAlias)
{
    using enum YamlEvent::Type;
    // Track the last event with content, where the text ends. A block's End event is too late: it lies at the
    // next entry, after that entry's comments.
    YamlEvent last = start;
    for (qsizetype depth = 1; depth > 0;) {
        const std::optional<YamlEvent> event = events.next();
        if (event && event->type == Alias && events.anchoredNodeOffset(*event) < start.begin)
            strayAlias = event;
        if (!event || strayAlias)
            return std::nullopt;
        if (event->type == Mapping || event->type == List)
            ++depth;
        else if (event->type == End)
            --depth;
        if (event->type != End || event->isPlain)
            last = *event;
    }
    if (start.isPlain)
        return text.mid(start.begin, last.end - start.begin);
    QByteArray block = blockText(text, start.begin, last.end);
    const bool keepsEmptyLines = last.text.endsWith("\n\n") || last.text == "\n";
    while (!keepsEmptyLines && block.endsWith("\n\n"))
        block.chop(1);
    return block.endsWith('\n') ? block : block + '\n';
}

std::optional<QByteArray> yamlAsJson(YamlEvents &events, const YamlEvent &start)
{
    using enum YamlEvent::Type;
    struct Level
    {
        bool isMapping = false;
        qsizetype items = 0;
    };
    std::vector<Level> levels;
    QByteArray json;
    for (std::optional<YamlEvent> event = start; event; event = events.next()) {
        if (event->type == Alias) {
            events.replay(*event);
            continue;
        }
        bool isName = false;
        if (event->type != End && !levels.empty()) {
            Level &level = levels.back();
            isName = level.isMapping && level.items % 2 == 0;
            if (level.items++ > 0)
                json += level.isMapping && !isName ? ':' : ',';
        }
        if (event->type == Scalar) {
            json += isName ? jsonQuoted(event->text) : jsonOfScalar(*event);
        } else if (event->type == End) {
            json += levels.back().isMapping ? '}' : ']';
            levels.pop_back();
        } else if (isName) {
            break;
        } else {
            levels.push_back({event->type == Mapping});
            json += levels.back().isMapping ? '{' : '[';
        }
        if (levels.empty())
            return json;
    }
    return std::nullopt;
}

qint64 lineWithNoBreakSpace(const QByteArray &text, qint64 firstLine, qint64 lastLine)
{
    qsizetype at = 0;
    for (qint64 number = 1; number <= lastLine && at < text.size(); ++number) {
        const QByteArrayView whole = yamlLineAt(text, at);
        const QByteArrayView line = whole.trimmed();
        at += whole.size();
        if (number >= firstLine &&
            (line.startsWith("\u00a0") ||
             (line.contains(':') && line.sliced(line.indexOf(':') + 1).startsWith("\u00a0"))))
            return number;
    }
    return 0;
}

} // namespace etcdscope
