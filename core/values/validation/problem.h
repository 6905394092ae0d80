// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/datum.h"
#include "core/values/content/decodingerror.h"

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
    qsizetype begin = 0; ///< `begin` and `end` are byte offsets in the same text as Problem::begin
    qsizetype end = 0;
    QByteArray text = {}; ///< replaces the bytes from `begin` to `end`; may hold a secret, so never show it

    [[nodiscard]] QByteArray appliedTo(QByteArray whole) const
    {
        return whole.replace(begin, end - begin, text);
    }
    bool operator==(const ProblemFix &) const = default;
};

/// The details of a problem that an app definition has found. The definition's texts are not translated.
struct AppFinding
{
    enum class Cause {
        None, ///< Problem::kind says what is wrong
        // The causes of a Problem::Kind::AppRule.
        WrongType,    ///< `detail` has the names of the allowed types, joined by commas
        MissingField, ///< the required Problem::field is missing
        UnknownField, ///< Problem::field is not defined; it may be a typo of Problem::expectedName
        NotAllowed,   ///< `detail` has the allowed values
        TooSmall,     ///< `detail` is the minimum
        TooLarge,     ///< `detail` is the maximum
        BadForm,      ///< the value does not match the field's pattern; `detail` may say why
        Rule,         ///< a rule of the definition is broken; `detail` is its message
        Warning,      ///< the write is risky whatever the value is; `detail` is the message
        // The causes of a Problem::Kind::AppReference. `noun` and `name` describe what is referred to.
        MissingTarget, ///< `name` does not exist; it may be a typo of Problem::expectedName
        InUse,         ///< a write removes the target, which `users` refer to
        // The cause of a Problem::Kind::NotChecked.
        Unread, ///< some of the app's keys were not read
    };
    static constexpr qsizetype maxUsers = 5;

    Cause cause = Cause::None;
    QString app = {};    ///< the app's name; empty if no app definition has found the problem
    QString effect = {}; ///< the consequence, such as "This router returns 404."
    QString detail = {};
    QString noun = {}; ///< the kind of thing that is referred to, such as "Service"
    QString name = {};
    QStringList users = {}; ///< the first keys that refer to the target, relative to the app's folder
    qint64 userCount = 0;

    bool operator==(const AppFinding &) const = default;
};

/// Something that is probably wrong with a value. It names fields and other keys, but never quotes values.
struct Problem
{
    enum class Kind {
        Syntax,             ///< `error` says what is wrong, and its `step` names the format
        DuplicateKey,       ///< the same name is already in line `firstLine`, which is 0 if unknown
        ChangedType,        ///< the field has `type`, but `expectedType` was expected
        NearMissName,       ///< `field` is probably a typo of the missing `expectedName`
        Whitespace,         ///< `character` is at the start or the end of a string
        InvisibleCharacter, ///< `character` is its code point
        SmartQuotes,
        AppRule,      ///< the value breaks an app definition; `app` has the details
        AppReference, ///< a reference between an app's keys is broken; `app` has the details
        NotChecked,   ///< the value could not be checked; `isTemplate`, `app` or else `error` says why
        LostLease,    ///< the key had a lease or a time to live, and the write makes it permanent
    };
    enum class Type { Unknown, String, Number, Boolean, List, Object };

    Kind kind = Kind::Syntax;
    QString field = {};  ///< the field's own name; empty for the whole value, or if the name looks secret
    qsizetype begin = 0; ///< a byte offset in the decompressed text, or in Validation::shownText if set
    qsizetype end = 0;
    qsizetype line = 0; ///< the line of `begin`, counted from 1; 0 in a binary format
    qsizetype column = 0;
    DecodingError error = {};
    qsizetype firstLine = 0;
    Type type = Type::Unknown;
    Type expectedType = Type::Unknown;
    QString expectedName = {};
    char32_t character = 0;
    bool isLeading = false;      ///< for Whitespace: it is at the start of the string, not at the end
    bool blocksWrite = false;    ///< for Syntax: the editor cannot encode its text, so it cannot be saved
    bool isTemplate = false;     ///< for NotChecked: the reason is that the value looks like a template
    bool isFromSiblings = false; ///< the expectation comes from other keys, not from the previous value
    bool isNew = true;           ///< false if the previous value has the same problem
    std::optional<ProblemFix> fix = {};
    AppFinding app = {};

    /// Whether a write with this problem needs the user's confirmation.
    [[nodiscard]] bool interrupts() const { return isNew && kind != Kind::NotChecked; }
};

using Problems = QList<Problem>;

/// The problems that app definitions find, by key. An empty list means that the key was checked and is fine.
using AppProblems = std::map<QByteArray, Problems>;

/// Merges the problems that an app definition has found in a key with the validator's `general` ones. Drops
/// general problems that repeat one of `app`, and those that are only inferred from other keys.
[[nodiscard]] Problems withAppProblems(const Problems &general, Problems app);

/// The kinds of problem whose checks the user can turn off.
[[nodiscard]] std::span<const Problem::Kind> allChecks();
/// The name under which a check is saved and printed, such as "duplicate-key".
[[nodiscard]] QByteArray checkId(Problem::Kind kind);
/// Returns the text that queries match, such as "syntax: invalid JSON in line 3". It is always in English.
[[nodiscard]] QString problemSummary(const Problem &problem);

/// The new problems that a write to several keys would cause. It is plain data, so a worker can own it.
struct ProblemReport
{
    struct Row
    {
        QByteArray key;
        Problem problem;
    };
    static constexpr qsizetype maxRows = 100;

    QList<Row> rows = {};   ///< at most maxRows: the problems first, then the values that were not checked
    qint64 problemKeys = 0; ///< the number of keys with a problem that needs confirmation
    qint64 uncheckedKeys = 0;
    qint64 omittedRows = 0;    ///< the number of rows that did not fit into `rows`
    qint64 changedSecrets = 0; ///< how many secrets the write changes, which a masked diff would hide

    /// Adds the problems that need confirmation and those of the kind NotChecked. Ignores the rest.
    void add(const QByteArray &key, const Problems &problems);
    void add(const ProblemReport &other);
    [[nodiscard]] bool interrupts() const { return problemKeys > 0; }

private:
    void addRow(const Row &row);
};

} // namespace etcdscope
