// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/appdefinition.h"
#include "core/preferences/formatrules.h"
#include "core/store/entry.h"
#include "core/store/keyranges.h"
#include "core/validation/problem.h"

#include <atomic>
#include <span>

namespace etcdscope {

class QueryMatcher;

/// The keys below an app's folder.
struct AppKeys
{
    std::vector<Entry> entries = {}; ///< in byte order
    KeyRanges unread = {};           ///< nothing is known of these; a key in them is never called missing

    /// The entries whose keys begin with `prefix`.
    [[nodiscard]] std::span<const Entry> below(const QByteArray &prefix) const;
    [[nodiscard]] const Entry *find(const QByteArray &key) const;
};

/// Where a field is stored: a key, and a path in its value. The path is empty for the whole value.
struct AppSpot
{
    QByteArray key = {};
    FieldPath path = {}; ///< an element of a list has its index as its name

    bool operator==(const AppSpot &) const = default;
};

struct AppReference
{
    enum class State { Found, Missing, Unread };

    AppSpot spot = {};
    const AppField *field = nullptr; ///< it has AppField::reference
    QByteArray name = {};
    /// The problem that the reference would have, with its place but without a cause.
    Problem place = {};
    State state = State::Missing;
    std::vector<quint32> targets = {}; ///< in AppAnalysis::objects; several for a DNS name
};

struct AppProblem
{
    AppSpot spot = {}; ///< for a field that a folder lacks, the first key of the folder
    Problem problem = {};
};

/// A key, or a folder of keys, that a definition describes.
struct AppObject
{
    const AppObjectType *type = nullptr;
    QByteArray path = {}; ///< the key, or the folder
    QByteArray id = {};
    std::vector<quint32> entries = {}; ///< in AppKeys::entries; never none
    /// Its fields, with the computed ones. In a folder, every scalar is text, subfolders with numbered names
    /// are lists, and Datum::begin is an index in AppKeys::entries.
    DecodedValue value = {};
    bool isReadable = true; ///< false = its value is broken, or some of its keys are unread
    std::vector<AppReference> references = {};
    std::vector<AppProblem> problems = {};
    std::vector<quint32> users = {}; ///< the objects that refer to it
};

/// An installation at one moment: its objects, their references and their problems. It never changes, so
/// threads share it.
struct AppAnalysis
{
    AppInstallation installation = {};
    AppKeys keys = {};
    std::vector<AppObject> objects = {}; ///< in byte order

    /// Takes about 5 microseconds for each key; call it on a worker. The last owner frees the result on a
    /// worker. After `isCancelled`, the result is useless.
    [[nodiscard]] static std::shared_ptr<const AppAnalysis>
    of(AppInstallation installation, AppKeys keys, const FormatRules &rules,
       const std::atomic<bool> *isCancelled = nullptr);

    /// The object that this key belongs to, or that this folder is; null if there is none.
    [[nodiscard]] const AppObject *objectOf(const QByteArray &key) const;
    /// The key or the folder that a reference leads to; empty unless it is Found.
    [[nodiscard]] QByteArray targetOf(const AppReference &reference) const;
    /// Whether a condition is true for the fields of `object`. `@key` is its path below the app's folder.
    [[nodiscard]] bool holds(QueryMatcher &condition, const AppObject &object) const;
    /// Only the keys that have problems.
    [[nodiscard]] AppProblems problems() const;
};

using SharedAnalysis = std::shared_ptr<const AppAnalysis>;

/// Returns the problem of a reference whose target does not exist.
[[nodiscard]] Problem missingTarget(const AppDefinition &definition, const AppReference &reference);

} // namespace etcdscope
