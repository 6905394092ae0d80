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
        QByteArray text = {};    ///< the value of a scalar, or the anchor name that an alias refers to
        QByteArray tag = {};
        QByteArray anchor = {};
        qsizetype begin = 0; ///< where the node begins, including its anchor and tag
        qsizetype end = 0;
        qint64 line = 0;
    };

    struct Problem
    {
        /// Our message for a tab in the indentation. It replaces three different messages of libyaml.
        static constexpr char tabIndentation[] = "the line is indented with a tab, but YAML needs spaces";

        QByteArray words = {}; ///< the error message; a fixed string that never quotes the YAML text
        qsizetype offset = 0;  ///< where libyaml has noticed the problem
        qint64 line = 0;       ///< the line of `offset`, as libyaml counts lines
        qint64 causeLine = 0;  ///< where the mistake is; before `line` for a missing colon or quote
    };

    /// `utf8` is borrowed. It may begin with a byte order mark.
    explicit YamlParser(QByteArrayView utf8);
    ~YamlParser();

    /// Returns std::nullopt at the end of the text and after a problem.
    [[nodiscard]] std::optional<Event> next();
    [[nodiscard]] const std::optional<Problem> &problem() const { return m_problem; }
    /// The end of the last event, or the place of a syntax error.
    [[nodiscard]] qsizetype offset() const { return m_offset; }
    [[nodiscard]] qint64 line() const { return m_line; }

private:
    struct State;

    qsizetype advanceToCharacter(size_t characters);
    [[nodiscard]] Problem locateProblem();

    const QByteArrayView m_text;
    const qsizetype m_start; // the offset of the first byte after the byte order mark
    const std::unique_ptr<State> m_state;
    std::optional<Problem> m_problem;
    qsizetype m_offset = m_start;
    size_t m_characters = 0; // the number of characters before m_offset
    qint64 m_line = 1;
};

} // namespace etcdscope
