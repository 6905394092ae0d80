// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/exittext.h"

#include "core/values/content/secrets/secretrules.h"
#include "ui/widgets/editor/valueclipboard.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QMimeData>

namespace etcdscope {

namespace {
struct ExitText
{
    Q_DECLARE_TR_FUNCTIONS(ExitText)
};
} // namespace

QString exitText(const ValueExit &exit)
{
    if (exit.exposedSecretValueCount() > 0)
        return ExitText::tr("Secrets are in the clear in %Ln value(s).", nullptr,
                            int(exit.exposedSecretValueCount()));
    return exit.maskedCount() > 0
               ? ExitText::tr("Secrets are masked in %Ln value(s).", nullptr, int(exit.maskedCount()))
               : QString();
}

QString copyValues(const QString &text, const ValueExit &exit, const QString &note, const QByteArray &bytes)
{
    QMimeData *const data = newValueMimeData(text);
    if (!bytes.isNull())
        data->setData(QStringLiteral("application/octet-stream"), bytes);
    QGuiApplication::clipboard()->setMimeData(data);
    const QString secrets = exitText(exit);
    return secrets.isEmpty() ? note : note + QStringLiteral(" · ") + secrets;
}

void markCopiedSecret()
{
    // The data of other programs, and copied keys, are of derived classes.
    const QMimeData *const data = QGuiApplication::clipboard()->mimeData();
    if (data && data->metaObject() == &QMimeData::staticMetaObject &&
        !data->hasFormat(QLatin1String(secretHintFormat)) &&
        SecretRules().holdsSecret({}, data->text().toUtf8()))
        copyShownText(data->text());
}

} // namespace etcdscope
