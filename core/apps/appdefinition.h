// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/appexpression.h"
#include "core/apps/apppattern.h"
#include "core/query/query.h"

#include <QRegularExpression>

#include <array>
#include <memory>

// What a definition file says about an application's keys. docs/app-definitions.md describes the file. A
// definition never changes, so threads share it. Its texts are in English or in the user's own words; AppText
// in ui/text translates the built-in ones.

namespace etcdscope {

/// A field, or the whole value of an object.
struct AppField
{
    /// Bit i of `types` allows typeNames[i].
    static constexpr std::array typeNames{"string", "integer", "number", "boolean", "list", "object"};
    enum Type : unsigned { String = 1, Integer = 2, Number = 4, Boolean = 8, List = 16, Object = 32 };

    struct Reference
    {
        enum class Missing { Report, OnWrite, Ignore };

        QByteArray target = {}; ///< the id of an AppObjectType
        /// Group 1 of each match is a name. Without it, the whole text is one.
        std::optional<QRegularExpression> extract = {};
        Missing missing = Missing::Report;
        bool isByName = false; ///< the names of the field's members refer, not their values
    };

    QByteArray name = {}; ///< `*` = every other member, and the elements of a list
    unsigned types = 0;   ///< 0 = any
    bool isRequired = false;
    bool isClosed = false; ///< a member that is not in `fields` is a problem
    QByteArrayList allowed = {};
    std::optional<double> min = {};
    std::optional<double> max = {};
    std::optional<QRegularExpression> pattern = {};
    QString message = {}; ///< for `pattern`
    QString effect = {};
    std::optional<Reference> reference = {}; ///< also holds for the elements of a list
    std::vector<AppField> fields = {};

    /// The field with this name, else `*`, else null.
    [[nodiscard]] const AppField *member(QByteArrayView memberName, bool ignoresCase) const;
};

struct AppRule
{
    Query when = {}; ///< true = the object has the problem
    FieldPath field = {};
    QString message = {};
    QString effect = {};
};

struct AppColumn
{
    QString title = {};
    AppExpression value = {};
    /// Instead of `value`: the first text whose condition is true.
    std::vector<std::pair<QString, Query>> cases = {};
};

/// Keys of one kind, or folders whose keys are the fields of one thing.
struct AppObjectType
{
    enum class Role { None, Leader, Instance };

    QByteArray id = {};
    AppPattern path = {};
    QString title = {};       ///< "Routers"; the id if the file has none
    QString noun = {};        ///< "Router"
    QByteArray format = {};   ///< the id of a ValueDecoder; empty = as for any other key
    Role role = Role::None;   ///< a leader's value is its name; an instance's folder is its service
    bool hasDnsNames = false; ///< references spell its id as a DNS name, and may mean a folder of objects
    AppField value = {};
    std::vector<std::pair<QByteArray, AppExpression>> computed = {};
    std::vector<AppRule> rules = {};
    std::vector<AppColumn> columns = {}; ///< none = it has no table
    QList<FieldPath> secrets = {};       ///< may have `*`; an empty path is the whole value
    QString effect = {};                 ///< of a value that cannot be read, and of fields without their own
    QString unknownEffect = {};          ///< of a field that the app does not know
    QString changeWarning = {};
    QString deleteWarning = {};
};

/// One way to recognize an app's folder. All of its parts have to hold.
struct AppShape
{
    QByteArray prefix = {};            ///< the folder itself; empty = any
    QByteArray folder = {};            ///< a glob for the folder's last name; empty = any
    std::vector<AppPattern> keys = {}; ///< with AppPattern::isFolder, the key that ends with the slash
    std::optional<Query> where = {};   ///< true for a key of the first pattern
};

struct AppDefinition
{
    QString name = {};
    QString file = {};        ///< empty = built in
    bool ignoresCase = false; ///< in the fixed names of paths and fields
    std::vector<AppShape> shapes = {};
    std::vector<AppObjectType> types = {}; ///< a key belongs to the first that matches

    [[nodiscard]] const AppObjectType *type(QByteArrayView id) const;
};

using SharedDefinition = std::shared_ptr<const AppDefinition>;
using AppDefinitions = QList<SharedDefinition>;

/// A folder that an app owns.
struct AppInstallation
{
    /// Where a key stands in the app.
    struct Place
    {
        const AppObjectType *type = nullptr;
        QByteArray path = {}; ///< of the object: the key itself, or its folder
        QByteArray id = {};   ///< see AppPattern::Match
    };

    SharedDefinition definition = {};
    QByteArray root = {}; ///< ends with a slash

    /// std::nullopt if the definition does not describe this key.
    [[nodiscard]] std::optional<Place> placeOf(const QByteArray &key) const;
    /// The types with columns whose objects lie below `folder`.
    [[nodiscard]] std::vector<const AppObjectType *> tablesAt(const QByteArray &folder) const;

    bool operator==(const AppInstallation &) const = default;
};

/// "www.shop.test." becomes "test/shop/www".
[[nodiscard]] QByteArray pathOfDnsName(const QByteArray &name);

} // namespace etcdscope
