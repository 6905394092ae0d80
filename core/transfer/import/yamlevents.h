// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/importchoice.h"

#include <QByteArray>
#include <QHash>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

struct YamlEvent
{
    enum class Type : quint8 { Scalar, Mapping, List, End, Alias };

    Type type = Type::Scalar;
    bool isPlain = false; ///< a scalar without quotes and tag; the start or End of a collection in brackets
    QByteArray text = {}; ///< of a scalar; the name of an alias
    QByteArray tag = {};
    qsizetype begin = 0; ///< offset in the text; for a collection, of its bracket or its first entry
    qsizetype end = 0;
    qint64 line = 0;
    size_t anchored = 0; ///< Alias: see YamlEvents::replay()
};

/// The nodes of all documents of a text, from libyaml. A collection is its start, its entries and an End.
class YamlEvents final
{
    Q_DISABLE_COPY_MOVE(YamlEvents)

public:
    static constexpr qsizetype maxDepth = 300;
    /// What anchors may hold and aliases may repeat in one file. Each node counts 64 bytes more than its
    /// text.
    static constexpr qint64 maxAliasBytes = 16 * 1024 * 1024;

    explicit YamlEvents(QByteArray utf8);
    ~YamlEvents();

    /// Nothing at the end and after a fault.
    [[nodiscard]] std::optional<YamlEvent> next();
    /// next() gives the node that the alias stands for, before it goes on.
    void replay(const YamlEvent &alias);
    /// Where the node of an alias begins in the text.
    [[nodiscard]] qsizetype beginOf(const YamlEvent &alias) const { return m_kept[alias.anchored].begin; }

    [[nodiscard]] const std::optional<ImportFault> &fault() const { return m_fault; }
    [[nodiscard]] qsizetype offset() const { return m_offset; } ///< for progress

private:
    struct Parser;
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
    [[nodiscard]] qsizetype offsetOf(size_t characters);
    void failOfSyntax();

    const QByteArray m_text;
    const std::unique_ptr<Parser> m_parser;
    std::optional<ImportFault> m_fault;
    qsizetype m_offset = 0;
    size_t m_characters = 0; // before m_offset
    qint64 m_line = 1;       // at m_offset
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
