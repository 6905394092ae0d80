// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/datum.h"
#include "core/values/decodingerror.h"

#include <QList>

#include <optional>
#include <span>

namespace etcdscope {

/// A change of a text that solves a problem. It is only applied when the user asks for it.
struct ProblemFix
{
    enum class Action {
        RemoveQuotes,
        AddQuotes,
        StraightenQuotes,
        Rename,
        Remove,
        ReplaceWithSpace,
        RemoveComma,
        AddComma
    };

    Action action = Action::Remove;
    qsizetype begin = 0; ///< counts as Problem::begin does
    qsizetype end = 0;
    QByteArray text = {}; ///< may hold a secret; never show it

    [[nodiscard]] QByteArray appliedTo(QByteArray whole) const
    {
        return whole.replace(begin, end - begin, text);
    }
    bool operator==(const ProblemFix &) const = default;
};

/// Something that is probably wrong with a value. It names fields, but never quotes their values.
struct Problem
{
    enum class Kind {
        Syntax,             ///< `error` says what is wrong, and its `step` names the format
        DuplicateKey,       ///< `firstLine` has the same name; 0 = unknown
        ChangedType,        ///< from `expectedType` to `type`
        NearMissName,       ///< `field` is unknown, and `expectedName` is missing
        Whitespace,         ///< `character` is at the start or the end of a string
        InvisibleCharacter, ///< `character`
        SmartQuotes,
        NotChecked, ///< no problem, but no verdict either: `error` is a limit or Encrypted, unless
                    ///< `isTemplate`
    };
    enum class Type { Unknown, String, Number, Boolean, List, Object };

    Kind kind = Kind::Syntax;
    QString field = {};  ///< the last name of its path; empty = the whole value, or a name that looks secret
    qsizetype begin = 0; ///< bytes of the text inside all wrappers, or of Validation::shownText
    qsizetype end = 0;
    qsizetype line = 0; ///< of `begin`, as in DecodingError; 0 in a binary format
    qsizetype column = 0;
    DecodingError error = {};
    qsizetype firstLine = 0;
    Type type = Type::Unknown;
    Type expectedType = Type::Unknown;
    QString expectedName = {};
    char32_t character = 0;
    bool isLeading = false;      ///< of Whitespace
    bool blocksWrite = false;    ///< of Syntax: an editor cannot encode its text
    bool isTemplate = false;     ///< of NotChecked
    bool isFromSiblings = false; ///< the expectation comes from other keys, not from the previous value
    bool isNew = true;           ///< the previous value does not have it
    std::optional<ProblemFix> fix = {};

    /// Whether a write with this problem needs the user's confirmation.
    [[nodiscard]] bool interrupts() const { return isNew && kind != Kind::NotChecked; }
};

using Problems = QList<Problem>;

/// The kinds that the user can turn off.
[[nodiscard]] std::span<const Problem::Kind> allChecks();
/// The name under which a check is saved and printed, such as "duplicate-key".
[[nodiscard]] QByteArray checkId(Problem::Kind kind);
/// For queries: the id of the check and the facts, in English whatever the language is: "syntax: invalid JSON
/// in line 3".
[[nodiscard]] QString problemSummary(const Problem &problem);

/// The new problems of a write to several keys. A plain value that a worker can own.
struct ProblemReport
{
    struct Row
    {
        QByteArray key;
        Problem problem;
    };
    static constexpr qsizetype maxRows = 100;

    QList<Row> rows = {};   ///< the first problems, and after them the first values that were not checked
    qint64 problemKeys = 0; ///< keys with a problem that interrupts
    qint64 uncheckedKeys = 0;
    qint64 omittedRows = 0; ///< beyond maxRows

    /// Takes the problems that interrupt, and NotChecked.
    void add(const QByteArray &key, const Problems &problems);
    void add(const ProblemReport &other);
    [[nodiscard]] bool interrupts() const { return problemKeys > 0; }

private:
    void addRow(const Row &row);
};

} // namespace etcdscope
