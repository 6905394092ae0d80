// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitions/appdefinition.h"
#include "core/base/async/stoptoken.h"
#include "core/store/entry.h"
#include "core/store/keyranges.h"
#include "core/values/preferences/formatrules.h"
#include "core/values/validation/problem.h"

#include <span>

namespace etcdscope {

class QueryMatcher;

struct AppKeys
{
    std::vector<Entry> entries = {}; ///< in byte order
    KeyRanges unread = {};           ///< keys not read yet or forbidden; never reported as missing

    [[nodiscard]] std::span<const Entry> below(const QByteArray &prefix) const;
    [[nodiscard]] const Entry *find(const QByteArray &key) const;
};

/// Where a field is stored: a key, and a path in its value. The path is empty for the whole value.
struct AppSpot
{
    QByteArray key = {};
    FieldPath path = {}; ///< a list element is named by its index, such as "0"

    bool operator==(const AppSpot &) const = default;
};

struct AppReference
{
    enum class State { Found, Missing, Unread };

    AppSpot spot = {};
    const AppField *field = nullptr; ///< the field's definition; its `reference` is set
    QByteArray name = {};
    /// The reference's position in its value, as a Problem without a cause. missingTarget() adds the cause.
    Problem place = {};
    State state = State::Missing;
    std::vector<quint32> targets = {}; ///< indexes in AppAnalysis::objects; a DNS name can have several
};

struct AppProblem
{
    AppSpot spot = {}; ///< a field that is missing from a folder is reported at the folder's first key
    Problem problem = {};
};

/// A key, or a folder of keys, that a definition describes.
struct AppObject
{
    const AppObjectType *type = nullptr;
    QByteArray path = {}; ///< the object's etcd key, or its folder with the trailing slash
    QByteArray id = {};
    std::vector<quint32> entries = {}; ///< indexes in AppKeys::entries; never empty
    /// The object's fields, including the computed ones. If the object is a folder, every scalar is text, a
    /// subfolder with numbered keys is a list, and Datum::begin is an index in AppKeys::entries.
    DecodedValue value = {};
    bool isReadable = true; ///< false = its value is broken, or some of its keys are unread
    std::vector<AppReference> references = {};
    std::vector<AppProblem> problems = {};
    std::vector<quint32> users = {}; ///< indexes of the objects that refer to this object
};

/// The objects of one recognized app at one moment, with their references and problems. It never changes, so
/// threads share it.
struct AppAnalysis
{
    AppInstallation installation = {};
    AppKeys keys = {};
    std::vector<AppObject> objects = {}; ///< in byte order
    /// What is wrong with the app as a whole, such as a missing leader; empty while some keys are unread.
    /// They are placed at the app's first key, but are no fault of its value, so they never stop a write.
    std::vector<AppProblem> folderProblems = {};

    /// Builds the analysis in about 5 microseconds per key; call it on a worker. A large result is also freed
    /// on a worker. If `stop` is set, the result is incomplete.
    [[nodiscard]] static std::shared_ptr<const AppAnalysis>
    of(AppInstallation installation, AppKeys keys, const FormatRules &rules, const StopToken &stop = {});

    /// Returns the object that contains the key or folder `key`; null if there is none.
    [[nodiscard]] const AppObject *objectOf(const QByteArray &key) const;
    /// Whether the definition has checked anything in `folder`. If not, a lack of problems means nothing.
    [[nodiscard]] bool hasChecked(const QByteArray &folder) const;
    /// The key or the folder that a reference leads to; empty unless it is Found.
    [[nodiscard]] QByteArray targetOf(const AppReference &reference) const;
    /// Whether `condition` is true for `object`. In the condition, `@key` is relative to the app's folder.
    [[nodiscard]] bool matchesCondition(QueryMatcher &condition, const AppObject &object) const;
};

using SharedAnalysis = std::shared_ptr<const AppAnalysis>;

/// Returns the problem for a reference without a target: it is missing, or its keys were not read.
[[nodiscard]] Problem missingTarget(const AppDefinition &definition, const AppReference &reference);

} // namespace etcdscope
