// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/fields/fieldtree.h"
#include "core/values/content/fields.h"

#include <string>
#include <string_view>
#include <vector>

namespace etcdscope {

/// Looks up one field path in values. See "Fields" in docs/design/query.md.
class FieldFinder final
{
public:
    explicit FieldFinder(const FieldPath &path);

    /// Returns the nodes at which the path ends. With `opensLists`, a list gives its elements instead. The
    /// result is valid until the next call.
    [[nodiscard]] const std::vector<quint32> &find(const FieldTree &tree, bool opensLists);
    /// Whether the last find() met an unresolved YAML alias, which may hide the field.
    [[nodiscard]] bool metUnresolvedYamlAlias() const { return m_metAlias; }

private:
    struct Name
    {
        size_t begin = 0; ///< in m_joined
        size_t end = 0;
        size_t foldedBegin = 0; ///< in m_foldedJoined
        size_t foldedEnd = 0;
        qint64 index = -1; ///< the name as a list index; -1 unless it has only digits
    };

    void findInNode(const FieldTree &tree, quint32 at, size_t step);
    void findInList(const FieldTree &tree, quint32 list, size_t step);
    void findInMap(const FieldTree &tree, quint32 map, size_t step);
    /// Looks in `map` for a member named like path[step..last] joined by dots, ignoring case, and continues
    /// the lookup there. Returns the smallest such `last` >= `minLast`, or the path's size if there is none.
    size_t findByOtherSpellings(const FieldTree &tree, quint32 map, size_t step, size_t minLast);
    /// Returns the `i` for which path[step..i], joined by dots, equals `member`. Otherwise the path's size.
    [[nodiscard]] size_t lastPathStepMatching(std::string_view member, size_t step);

    std::vector<Name> m_names;
    std::string m_joined; // the names of the path, joined by dots
    std::string m_foldedJoined;
    std::string m_buffer;
    std::vector<quint32> m_found;
    size_t m_pathEnds = 0; // counts how often the lookup has reached the end of the path or an alias
    bool m_opensLists = false;
    bool m_metAlias = false;
};

} // namespace etcdscope
