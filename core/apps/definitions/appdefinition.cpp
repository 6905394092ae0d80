// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitions/appdefinition.h"

#include <algorithm>

namespace etcdscope {

namespace {

bool canHaveObjectsInFolder(AppPattern path, const QByteArray &folder, bool ignoresCase)
{
    if (!ignoresCase)
        return path.canMatchInsideFolder(folder);
    for (QByteArray &segment : path.segments)
        segment = segment.toLower();
    return path.canMatchInsideFolder(folder.toLower());
}

} // namespace

const AppField *AppField::member(QByteArrayView memberName, bool ignoresCase) const
{
    const AppField *any = nullptr;
    for (const AppField &field : fields) {
        if (field.name == "*")
            any = &field;
        else if (matchesGlob(memberName, field.name, ignoresCase))
            return &field;
    }
    return any;
}

const AppObjectType *AppDefinition::type(QByteArrayView id) const
{
    const auto found = std::ranges::find_if(types, [id](const AppObjectType &one) { return one.id == id; });
    return found == types.end() ? nullptr : &*found;
}

std::optional<AppInstallation::Place> AppInstallation::locateObjectOfKey(const QByteArray &key) const
{
    if (!key.startsWith(root))
        return std::nullopt;
    for (const AppObjectType &type : definition->types) {
        if (const auto match =
                type.path.match(QByteArrayView(key).sliced(root.size()), definition->ignoresCase))
            return Place{&type, key.left(root.size() + match->size), match->id};
    }
    return std::nullopt;
}

std::vector<const AppObjectType *> AppInstallation::tablesAt(const QByteArray &folder) const
{
    std::vector<const AppObjectType *> tables;
    for (const AppObjectType &type : definition->types) {
        if (!type.columns.empty() && folder.startsWith(root) &&
            canHaveObjectsInFolder(type.path, folder.mid(root.size()), definition->ignoresCase))
            tables.push_back(&type);
    }
    return tables;
}

QByteArray pathOfDnsName(const QByteArray &name)
{
    QByteArrayList labels = name.chopped(name.endsWith('.') ? 1 : 0).toLower().split('.');
    std::ranges::reverse(labels);
    return labels.join('/');
}

} // namespace etcdscope
