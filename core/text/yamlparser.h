// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <memory>
#include <optional>

namespace etcdscope {

/// Reads the nodes of all documents of a YAML text as events, with libyaml. A collection is its start, its
/// entries and an End. The caller resolves aliases and limits the depth.
///
/// Offsets count bytes, and lines count from 1.
class YamlParser final
{
    Q_DISABLE_COPY_MOVE(YamlParser)

public:
    struct Event
    {
        enum class Type : quint8 { Scalar, Mapping, List, End, Alias };

        Type type = Type::Scalar;
        bool isPlain = false;    ///< a scalar without quotes and tag, or a collection in brackets
        bool isImplicit = false; ///< a scalar whose type follows from its text
        QByteArray text = {};    ///< of a scalar; the name of an alias
        QByteArray tag = {};
        QByteArray anchor = {};
        qsizetype begin = 0; ///< includes the anchor and the tag
        qsizetype end = 0;
        qint64 line = 0;
    };

    struct Problem
    {
        /// The `words` for a tab in the indentation, which libyaml describes in three ways.
        static constexpr char tabIndentation[] = "the line is indented with a tab, but YAML needs spaces";

        QByteArray words = {}; ///< a constant, which quotes nothing from the text
        qsizetype offset = 0;  ///< where libyaml has noticed the problem
        qint64 line = 0;       ///< the same, as libyaml counts lines
        qint64 causeLine = 0;  ///< earlier than `line` for a missing colon or quote
    };

    /// `utf8` is borrowed. It may begin with a byte order mark.
    explicit YamlParser(QByteArrayView utf8);
    ~YamlParser();

    /// Returns std::nullopt at the end of the text and after a problem.
    [[nodiscard]] std::optional<Event> next();
    [[nodiscard]] const std::optional<Problem> &problem() const { return m_problem; }
    /// The end of the last event, or the place of a syntax error.
    [[nodiscard]] qsizetype offset() const { return m_offset; }
    [[nodiscard]] qint64 line() const { return m_line; } ///< at offset()

private:
    struct State;

    qsizetype advanceTo(size_t characters);
    [[nodiscard]] Problem locateProblem();

    const QByteArrayView m_text;
    const qsizetype m_start; // after the byte order mark
    const std::unique_ptr<State> m_state;
    std::optional<Problem> m_problem;
    qsizetype m_offset = m_start;
    size_t m_characters = 0; // before m_offset
    qint64 m_line = 1;
};

} // namespace etcdscope
