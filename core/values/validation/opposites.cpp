// SPDX-License-Identifier: Apache-2.0
#include "core/values/validation/opposites.h"

#include <QByteArrayView>
#include <QVarLengthArray>

#include <algorithm>
#include <cstdlib>
#include <numeric>
#include <utility>

namespace etcdscope {

namespace {

/// Word parts with opposite meanings. Very different pairs need no entry, as they never look like typos.
constexpr std::pair<QByteArrayView, QByteArrayView> oppositeParts[] = {{"includ", "exclud"},
                                                                       {"inter", "exter"},
                                                                       {"import", "export"},
                                                                       {"implicit", "explicit"},
                                                                       {"ingress", "egress"},
                                                                       {"enabl", "disabl"},
                                                                       {"enc", "dec"},
                                                                       {"inc", "dec"},
                                                                       {"asc", "desc"},
                                                                       {"upper", "lower"},
                                                                       {"first", "last"},
                                                                       {"min", "max"},
                                                                       {"in", "out"},
                                                                       {"on", "off"},
                                                                       {"src", "dst"},
                                                                       {"get", "set"},
                                                                       {"rx", "tx"},
                                                                       {"ro", "rw"},
                                                                       {"asy", "sy"},
                                                                       {"un", ""},
                                                                       {"in", ""},
                                                                       {"de", ""},
                                                                       {"dis", ""},
                                                                       {"no", ""},
                                                                       {"no_", ""},
                                                                       {"non", ""},
                                                                       {"not", ""}};

bool differsByPart(const QByteArray &name, const QByteArray &other, QByteArrayView from, QByteArrayView to)
{
    for (qsizetype at = name.indexOf(from); at >= 0; at = name.indexOf(from, at + 1)) {
        if (QByteArray(name).replace(at, from.size(), to) == other)
            return true;
    }
    return false;
}

} // namespace

bool areOpposites(const QByteArray &one, const QByteArray &other)
{
    const QByteArray a = one.toLower();
    const QByteArray b = other.toLower();
    return std::ranges::any_of(oppositeParts, [&](const auto &parts) {
        return differsByPart(a, b, parts.first, parts.second) ||
               differsByPart(b, a, parts.first, parts.second);
    });
}

qsizetype typosBetween(QByteArrayView one, QByteArrayView other, qsizetype limit)
{
    if (std::abs(one.size() - other.size()) > limit)
        return limit + 1;
    const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c; };
    const auto isSame = [&](qsizetype i, qsizetype j) { return lower(one[i - 1]) == lower(other[j - 1]); };
    const qsizetype width = other.size() + 1;
    QVarLengthArray<qsizetype> rows(3 * width); // only the last three rows are needed
    const auto at = [&](qsizetype i) { return rows.data() + i % 3 * width; };
    std::iota(at(0), at(0) + width, 0);
    for (qsizetype i = 1; i <= one.size(); ++i) {
        qsizetype *const row = at(i);
        const qsizetype *const last = at(i - 1);
        row[0] = i;
        for (qsizetype j = 1; j < width; ++j) {
            row[j] = std::min({last[j] + 1, row[j - 1] + 1, last[j - 1] + (isSame(i, j) ? 0 : 1)});
            if (i > 1 && j > 1 && isSame(i, j - 1) && isSame(i - 1, j))
                row[j] = std::min(row[j], at(i - 2)[j - 2] + 1);
        }
        if (*std::min_element(row, row + width) > limit)
            return limit + 1;
    }
    return at(one.size())[other.size()];
}

} // namespace etcdscope
