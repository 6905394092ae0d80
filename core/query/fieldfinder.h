// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/fieldtree.h"
#include "core/values/fields.h"

#include <string>
#include <string_view>
#include <vector>

namespace etcdscope {

/// Follows one path in values, by the rules under "Fields" in docs/design/query.md.
class FieldFinder final
{
public:
    explicit FieldFinder(const FieldPath &path);

    /// Returns the nodes at which the path ends. With `opensLists`, a list gives its elements instead. The
    /// result is valid until the next call.
    [[nodiscard]] const std::vector<quint32> &find(const FieldTree &tree, bool opensLists);
    /// Whether the last find() may have missed something behind an alias.
    [[nodiscard]] bool metAlias() const { return m_metAlias; }

private:
    struct Name
    {
        size_t begin = 0; ///< in m_joined
        size_t end = 0;
        size_t foldedBegin = 0; ///< in m_foldedJoined
        size_t foldedEnd = 0;
        qint64 index = -1; ///< if it has only digits
    };

    void follow(const FieldTree &tree, quint32 at, size_t step);
    void followList(const FieldTree &tree, quint32 list, size_t step);
    void followMap(const FieldTree &tree, quint32 map, size_t step);
    /// Enters the members that spell the fewest names from `step` up to at least `minLast`. Returns the last
    /// of those names, or the size of the path if there is no such member.
    size_t followOtherSpellings(const FieldTree &tree, quint32 map, size_t step, size_t minLast);
    /// The last name of those from `step` on that together spell `member`; the size of the path if none do.
    [[nodiscard]] size_t lastNameOf(std::string_view member, size_t step);

    std::vector<Name> m_names;
    std::string m_joined; // by dots
    std::string m_foldedJoined;
    std::string m_buffer;
    std::vector<quint32> m_found;
    size_t m_pathEnds = 0; // rises whenever the path reaches its end or an alias, also at an empty list
    bool m_opensLists = false;
    bool m_metAlias = false;
};

} // namespace etcdscope
