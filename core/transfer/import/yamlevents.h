// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/yamlparser.h"
#include "core/transfer/import/importchoice.h"

#include <QByteArray>
#include <QHash>

#include <optional>
#include <vector>

namespace etcdscope {

/// Unlike in YamlParser::Event, `begin` of a collection is its bracket or first entry, and the End event has
/// the same `isPlain` as the start event.
struct YamlEvent : YamlParser::Event
{
    size_t anchored = 0; ///< for an Alias, where its anchor's events begin in YamlEvents::m_kept
};

/// The events of a YamlParser, checked against the limits of an import. replay() expands an alias.
class YamlEvents final
{
    Q_DISABLE_COPY_MOVE(YamlEvents)

public:
    static constexpr qsizetype maxDepth = 300;
    /// The limit for the total size of anchored nodes and their expansions in one file. Each node counts as
    /// its text plus 64 bytes.
    static constexpr qint64 maxAliasBytes = 16 * 1024 * 1024;

    explicit YamlEvents(QByteArray utf8);

    /// Returns std::nullopt at the end and after a fault.
    [[nodiscard]] std::optional<YamlEvent> next();
    /// Expands an alias: next() returns the events of the anchored node, and then continues with the file.
    void replay(const YamlEvent &alias);
    /// The offset in the text of the node that `alias` refers to.
    [[nodiscard]] qsizetype anchoredNodeOffset(const YamlEvent &alias) const
    {
        return m_kept[alias.anchored].begin;
    }

    [[nodiscard]] const std::optional<ImportFault> &fault() const { return m_fault; }

private:
    struct Open
    {
        QByteArray anchor = {};
        size_t kept = 0;
        bool hasBrackets = false;
    };
    struct Replay
    {
        size_t at = 0;
        qsizetype depth = 0;
    };

    [[nodiscard]] std::optional<YamlEvent> parse();
    [[nodiscard]] bool countAliasBytes(const YamlEvent &event);
    void reportSyntaxError(const YamlParser::Problem &problem);

    const QByteArray m_text;
    YamlParser m_parser;
    std::optional<ImportFault> m_fault;
    std::vector<Open> m_open;
    qsizetype m_openAnchors = 0;
    QHash<QByteArray, size_t> m_anchors; // for each anchor, the index of its first event in m_kept
    std::vector<YamlEvent> m_kept;
    std::vector<Replay> m_replays;
    qint64 m_aliasBytes = 0;
};

/// Returns only the first characters of an alias or a tag, for a message. It may really be an unquoted
/// password that begins with '*' or '!', which must not be shown.
[[nodiscard]] QString shortYamlName(const QByteArray &name);

} // namespace etcdscope
