// SPDX-License-Identifier: Apache-2.0
#include "core/playground/sampleobjects.h"

#include <QByteArray>
#include <QCborMap>
#include <QCborValue>
#include <QString>
#include <QUuid>

namespace etcdscope {

std::vector<SampleKey> sampleTypedTable()
{
    struct Tea
    {
        const char *id;
        const char *name;
        int degrees;
        int tins;
    };
    std::vector<SampleKey> keys;
    for (const Tea &tea : {Tea{"1b9d6bcd-bbfd-4b2d-9b5d-ab8dfbbd4bed", "Assam", 95, 120},
                           Tea{"6ec0bd7f-11c0-43da-975e-2a8ad9ebae0b", "Matcha", 75, 18},
                           Tea{"c9bf9e57-1685-4c89-bafb-ff5af830be8a", "Sencha", 70, 46}}) {
        const QByteArray id = QUuid::fromString(QLatin1String(tea.id)).toRfc4122();
        const QCborMap row{{QStringLiteral("name"), QString::fromLatin1(tea.name)},
                           {QStringLiteral("degrees"), tea.degrees},
                           {QStringLiteral("tins"), tea.tins}};
        keys.push_back({QByteArrayLiteral("\0\1") + id, row.toCborValue().toCbor()});
        keys.push_back({QByteArrayLiteral("\0\2") + tea.name, id});
    }
    return keys;
}

} // namespace etcdscope
