// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/yamlevents.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

YamlEvents::YamlEvents(QByteArray utf8)
    : m_text(std::move(utf8))
    , m_parser(m_text)
{
}

std::optional<YamlEvent> YamlEvents::next()
{
    if (m_fault)
        return std::nullopt;
    if (m_replays.empty())
        return parse();
    Replay &replay = m_replays.back();
    const YamlEvent &event = m_kept[replay.at++];
    if (event.type == YamlEvent::Type::Mapping || event.type == YamlEvent::Type::List)
        ++replay.depth;
    else if (event.type == YamlEvent::Type::End)
        --replay.depth;
    if (replay.depth == 0)
        m_replays.pop_back();
    return countAliasBytes(event) ? std::optional(event) : std::nullopt;
}

void YamlEvents::replay(const YamlEvent &alias)
{
    m_replays.push_back({alias.anchored});
}

std::optional<YamlEvent> YamlEvents::parse()
{
    using enum YamlEvent::Type;
    std::optional<YamlParser::Event> parsed = m_parser.next();
    if (const auto &problem = m_parser.problem())
        reportSyntaxError(*problem);
    if (!parsed)
        return std::nullopt;

    YamlEvent event{std::move(*parsed)};
    Open node{.anchor = event.anchor, .kept = m_kept.size()};
    if (event.type == Alias) {
        const auto found = m_anchors.constFind(event.text);
        if (found == m_anchors.constEnd()) {
            m_fault = {ImportFault::Cause::UnknownAlias, event.line, shortYamlName(event.text)};
            return std::nullopt;
        }
        event.anchored = *found;
    } else if (event.type == End) {
        node = std::move(m_open.back());
        m_open.pop_back();
        event.isPlain = node.hasBrackets;
    }

    const bool opens = event.type == Mapping || event.type == List;
    if (opens) {
        // libyaml starts a collection at its anchor or tag. Move `begin` to its bracket or first entry. That
        // is at `event.end`, or one byte earlier if the event includes a bracket or a list's dash.
        const bool isAfterSign = event.isPlain || (event.end > 0 && m_text[event.end - 1] == '-');
        event.begin = std::max<qsizetype>(event.end - (isAfterSign ? 1 : 0), 0);
        node.hasBrackets = event.isPlain;
        m_open.push_back(node);
        if (std::ssize(m_open) > maxDepth) {
            m_fault = {.cause = ImportFault::Cause::YamlTooDeep, .line = event.line, .limit = maxDepth};
            return std::nullopt;
        }
    }
    if (!node.anchor.isEmpty() && event.type != End)
        ++m_openAnchors;
    if (m_openAnchors > 0) {
        if (!countAliasBytes(event))
            return std::nullopt;
        m_kept.push_back(event);
    }
    if (!node.anchor.isEmpty() && !opens) {
        --m_openAnchors;
        m_anchors.insert(node.anchor, node.kept);
    }
    return event;
}

bool YamlEvents::countAliasBytes(const YamlEvent &event)
{
    m_aliasBytes += 64 + event.text.size() + event.tag.size();
    if (m_aliasBytes > maxAliasBytes)
        m_fault = {.cause = ImportFault::Cause::YamlExpansion,
                   .line = m_parser.line(),
                   .size = m_aliasBytes,
                   .limit = maxAliasBytes};
    return !m_fault;
}

void YamlEvents::reportSyntaxError(const YamlParser::Problem &problem)
{
    const bool isTab =
        problem.words.endsWith("cannot start any token") && m_text.constData()[problem.offset] == '\t';
    m_fault = {
        ImportFault::Cause::YamlSyntax, problem.causeLine,
        QString::fromUtf8(isTab ? QByteArray("found a tab where YAML indents with spaces") : problem.words)};
}

QString shortYamlName(const QByteArray &name)
{
    return QString::fromUtf8(name).left(std::min<qsizetype>(3, name.size() / 2)) + u'…';
}

} // namespace etcdscope
