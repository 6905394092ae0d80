// SPDX-License-Identifier: Apache-2.0
#include "ui/text/formatname.h"

#include <QCoreApplication>
#include <QStringList>

namespace etcdscope {

QString formatName(const QString &english)
{
    // All other names are the same in every language.
    [[maybe_unused]] static constexpr const char *commonWords[] = {
        QT_TRANSLATE_NOOP("FormatName", "Text"),
        QT_TRANSLATE_NOOP("FormatName", "Binary"),
        QT_TRANSLATE_NOOP("FormatName", "String"),
        QT_TRANSLATE_NOOP("FormatName", "Timestamp"),
        QT_TRANSLATE_NOOP("FormatName", "Slot"),
        QT_TRANSLATE_NOOP("FormatName", "20 bytes"),
        QT_TRANSLATE_NOOP("FormatName", "32 bytes"),
        QT_TRANSLATE_NOOP("FormatName", "Set of OIDs"),
        QT_TRANSLATE_NOOP("FormatName", "Set of UUIDs"),
        QT_TRANSLATE_NOOP("FormatName", "Set of Strings"),
        QT_TRANSLATE_NOOP("FormatName", "Kubernetes Fields")};
    const QLatin1String joint(english.contains(u'>') ? " > " : ", ");
    QStringList names = english.split(joint);
    for (QString &name : names)
        name = QCoreApplication::translate("FormatName", name.toUtf8().constData());
    return names.join(joint);
}

} // namespace etcdscope
