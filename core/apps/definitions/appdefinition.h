// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitions/appexpression.h"
#include "core/apps/definitions/apppattern.h"
#include "core/keys/query/query.h"

#include <QRegularExpression>

#include <array>
#include <memory>

// What a definition file says about an application's keys. docs/app-definitions.md describes the file. A
// definition never changes, so threads share it. Its texts are in English or in the user's own words; AppText
// in ui/text translates the built-in ones.

namespace etcdscope {

/// The rules that a definition file gives for one field, or for the whole value of an object.
struct AppField
{
    /// The type names in a definition file. typeNames[i] is the name of the Type with the value 1 << i.
    static constexpr std::array typeNames{"string", "integer", "number", "boolean", "list", "object"};
    enum Type : unsigned { String = 1, Integer = 2, Number = 4, Boolean = 8, List = 16, Object = 32 };

    struct Reference
    {
        enum class Missing { Report, OnWrite, Ignore };

        QByteArray target = {}; ///< the id of an AppObjectType
        /// Extracts target names from the value, as group 1 of each match. If unset, the value is the name.
        std::optional<QRegularExpression> extract = {};
        Missing missing = Missing::Report;
        bool isByName = false; ///< the field is a map whose member names, not values, name the targets
    };

    QByteArray name = {}; ///< `*` matches list elements, and members without a definition of their own
    unsigned types = 0;   ///< the allowed types, as Type bits; 0 = any
    bool isRequired = false;
    bool isClosed = false; ///< a member that is not in `fields` is a problem
    QByteArrayList allowed = {};
    std::optional<double> min = {};
    std::optional<double> max = {};
    std::optional<QRegularExpression> pattern = {};
    QString message = {}; ///< shown when a value does not match `pattern`
    QString effect = {};
    std::optional<Reference> reference = {}; ///< for a list, this applies to each element
    std::vector<AppField> fields = {};

    /// Returns the member field with this name, or else the wildcard member `*`, or else null.
    [[nodiscard]] const AppField *member(QByteArrayView memberName, bool ignoresCase) const;
};

struct AppRule
{
    Query when = {}; ///< an object that matches this condition breaks the rule
    FieldPath field = {};
    QString message = {};
    QString effect = {};
};

struct AppColumn
{
    QString title = {};
    AppExpression value = {};
    /// Pairs of text and condition. If there are any, a cell shows the first true pair's text, not `value`.
    std::vector<std::pair<QString, Query>> cases = {};
};

/// A kind of object in an app, such as a router. An object is one key, or a folder with a key per field.
struct AppObjectType
{
    enum class Role { None, Leader, Instance };

    QByteArray id = {};
    AppPattern path = {};
    QString title = {};     ///< plural, such as "Routers"; the id by default
    QString noun = {};      ///< singular, such as "Router"
    QByteArray format = {}; ///< the id of a ValueDecoder; empty = detected as for any other key
    /// For the timeline: a Leader's value is the leader's name, and an Instance's folder is its service.
    Role role = Role::None;
    bool hasDnsNames = false; ///< references name the object "a/b" as "b.a", or a folder of such objects
    AppField value = {};
    std::vector<std::pair<QByteArray, AppExpression>> computed = {};
    std::vector<AppRule> rules = {};
    std::vector<AppColumn> columns = {}; ///< empty = this type has no table
    QList<FieldPath> secrets = {};       ///< the fields to mask; may contain `*`; empty path = whole value
    QString effect = {};                 ///< how a problem affects the app, if the field does not say
    QString unknownEffect = {};          ///< how an unknown field affects the app
    QString changeWarning = {};
    QString deleteWarning = {};
};

/// One way to recognize an app's folder. A folder fits the shape if it meets all the conditions below.
struct AppShape
{
    QByteArray prefix = {};            ///< the folder's full path; empty = any
    QByteArray folder = {};            ///< a glob for the last segment of that path; empty = any
    std::vector<AppPattern> keys = {}; ///< each must match a key; `a/` matches only the key named "a/"
    std::optional<Query> where = {};   ///< a condition that one sampled key matching `keys[0]` must meet
};

/// A number that the rules for an app's folder can use: how many objects of one type meet a condition.
struct AppCount
{
    QByteArray name = {};
    QByteArray type = {};            ///< the id of an AppObjectType
    std::optional<Query> where = {}; ///< unset = all of them
};

struct AppDefinition
{
    QString name = {};
    QString file = {}; ///< empty = built in
    /// The release of the app that the definition describes. If it is set, a field that a closed map does not
    /// know may be from a later release, so only a near miss is a problem.
    QString appVersion = {};
    bool ignoresCase = false; ///< applies to the literal parts of paths, and to field names
    std::vector<AppShape> shapes = {};
    std::vector<AppObjectType> types = {}; ///< a key belongs to the first type whose path matches
    /// The `computed` fields and the `rules` that judge the app's folder as a whole. `counts` are its fields.
    AppObjectType folder = {};
    std::vector<AppCount> counts = {};

    [[nodiscard]] const AppObjectType *type(QByteArrayView id) const;
};

using SharedDefinition = std::shared_ptr<const AppDefinition>;
using AppDefinitions = QList<SharedDefinition>;

/// A recognized app: its definition, and the folder that holds its keys.
struct AppInstallation
{
    /// The app object that a key belongs to.
    struct Place
    {
        const AppObjectType *type = nullptr;
        QByteArray path = {}; ///< the object's etcd key, or its folder
        QByteArray id = {};   ///< the object's name, see AppPattern::Match::id
    };

    SharedDefinition definition = {};
    QByteArray root = {}; ///< the app's folder, with the trailing slash

    /// std::nullopt if the definition does not describe this key.
    [[nodiscard]] std::optional<Place> locateObjectOfKey(const QByteArray &key) const;
    /// Returns the object types that have a table and whose objects can lie below `folder`.
    [[nodiscard]] std::vector<const AppObjectType *> tablesAt(const QByteArray &folder) const;

    bool operator==(const AppInstallation &) const = default;
};

/// "www.shop.test." becomes "test/shop/www".
[[nodiscard]] QByteArray pathOfDnsName(const QByteArray &name);

} // namespace etcdscope
