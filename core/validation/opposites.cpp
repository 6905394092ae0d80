// SPDX-License-Identifier: Apache-2.0
#include "core/validation/opposites.h"

#include <QByteArrayView>

#include <algorithm>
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

} // namespace etcdscope
