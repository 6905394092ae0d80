// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/valueclipboard.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QMimeData>

namespace etcdscope {

QMimeData *newValueMimeData(const QString &text)
{
    auto *const data = new QMimeData;
    data->setText(text);
    data->setData(QLatin1String(secretHintFormat), "secret");
#ifdef Q_OS_WIN
    // Qt registers an unknown MIME type as a clipboard format of that name. A DWORD of 0 means "no".
    for (const char *format : {"CanIncludeInClipboardHistory", "CanUploadToCloudClipboard"})
        data->setData(QLatin1String(format), QByteArray(4, '\0'));
#endif
    return data;
}

void copyShownText(const QString &text)
{
    QGuiApplication::clipboard()->setMimeData(newValueMimeData(text));
}

} // namespace etcdscope
