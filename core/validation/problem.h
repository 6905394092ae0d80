// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/datum.h"
#include "core/values/decodingerror.h"

#include <QList>

#include <QStringList>

#include <map>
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

/// What an app definition says about a problem. Its texts are as the definition has them, not translated.
struct AppFinding
{
    enum class Cause {
        None, ///< Problem::kind says what is wrong
        // Of AppRule.
        WrongType,    ///< `detail` has the names of the allowed types, joined by commas
        MissingField, ///< Problem::field
        UnknownField, ///< Problem::field; it may be a typo of Problem::expectedName
        NotAllowed,   ///< `detail` has the allowed values
        TooSmall,     ///< `detail` is the minimum
        TooLarge,     ///< `detail` is the maximum
        BadForm,      ///< the value does not match the field's pattern; `detail` may say why
        Rule,         ///< `detail` is the message
        Warning,      ///< the same for a write that is risky, whatever the value is
        // Of AppReference. `noun` and `name` are those of the target.
        MissingTarget, ///< the name may be a typo of Problem::expectedName
        InUse,         ///< a write removes the target, which `users` refer to
        // Of NotChecked.
        Unread, ///< some of the app's keys were not read
    };
    static constexpr qsizetype maxUsers = 5;

    Cause cause = Cause::None;
    QString app = {};    ///< empty = the problem does not come from a definition
    QString effect = {}; ///< a sentence, such as "This router returns 404."
    QString detail = {};
    QString noun = {}; ///< "Service"
    QString name = {};
    QStringList users = {}; ///< the first ones, by their keys below the app's folder
    qint64 userCount = 0;

    bool operator==(const AppFinding &) const = default;
};

/// Something that is probably wrong with a value. It names fields and other keys, but never quotes values.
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
        AppRule,      ///< see `app`
        AppReference, ///< see `app`
        NotChecked,   ///< no problem, but no verdict either: `error` is a limit or Encrypted, unless
                      ///< `isTemplate` or `app` says why
        LostLease,    ///< the key had a lease or a time to live, and the write makes it permanent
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
    AppFinding app = {};

    /// Whether a write with this problem needs the user's confirmation.
    [[nodiscard]] bool interrupts() const { return isNew && kind != Kind::NotChecked; }
};

using Problems = QList<Problem>;

/// The problems that app definitions find, by key. A key with an empty list is one that a definition
/// describes.
using AppProblems = std::map<QByteArray, Problems>;

/// Returns the problems of a key that a definition describes: those of `app`, and the `general` ones that do
/// not repeat them. What siblings suggest is left out, because the definition knows better.
[[nodiscard]] Problems withAppProblems(const Problems &general, Problems app);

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
    qint64 omittedRows = 0;    ///< beyond maxRows
    qint64 changedSecrets = 0; ///< they do not interrupt, but a mask hides them

    /// Takes the problems that interrupt, and NotChecked.
    void add(const QByteArray &key, const Problems &problems);
    void add(const ProblemReport &other);
    [[nodiscard]] bool interrupts() const { return problemKeys > 0; }

private:
    void addRow(const Row &row);
};

} // namespace etcdscope
