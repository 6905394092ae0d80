// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/yamlparser.h"
#include "core/transfer/import/importchoice.h"

#include <QByteArray>
#include <QHash>

#include <optional>
#include <vector>

namespace etcdscope {

/// Here a collection begins at its bracket or its first entry, and its End repeats `isPlain`.
struct YamlEvent : YamlParser::Event
{
    size_t anchored = 0; ///< Alias: see YamlEvents::replay()
};

/// The events of a YamlParser within the limits of an import, with aliases that can be replayed.
class YamlEvents final
{
    Q_DISABLE_COPY_MOVE(YamlEvents)

public:
    static constexpr qsizetype maxDepth = 300;
    /// What anchors may hold and aliases may repeat in one file. Each node counts 64 bytes more than its
    /// text.
    static constexpr qint64 maxAliasBytes = 16 * 1024 * 1024;

    explicit YamlEvents(QByteArray utf8);

    /// Nothing at the end and after a fault.
    [[nodiscard]] std::optional<YamlEvent> next();
    /// next() gives the node that the alias stands for, before it goes on.
    void replay(const YamlEvent &alias);
    /// Where the node of an alias begins in the text.
    [[nodiscard]] qsizetype beginOf(const YamlEvent &alias) const { return m_kept[alias.anchored].begin; }

    [[nodiscard]] const std::optional<ImportFault> &fault() const { return m_fault; }
    [[nodiscard]] qsizetype offset() const { return m_parser.offset(); } ///< for progress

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
    [[nodiscard]] bool admit(const YamlEvent &event);
    void failOfSyntax(const YamlParser::Problem &problem);

    const QByteArray m_text;
    YamlParser m_parser;
    std::optional<ImportFault> m_fault;
    std::vector<Open> m_open;
    qsizetype m_openAnchors = 0;
    QHash<QByteArray, size_t> m_anchors; // index in m_kept
    std::vector<YamlEvent> m_kept;
    std::vector<Replay> m_replays;
    qint64 m_aliasBytes = 0;
};

/// The start of an alias or a tag, for a message. It may be a password that lacks its quotes.
[[nodiscard]] QString shortYamlName(const QByteArray &name);

} // namespace etcdscope
