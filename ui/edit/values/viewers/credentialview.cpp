// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/viewers/credentialview.h"

#include "core/base/async/onworker.h"
#include "core/values/content/encoding.h"
#include "core/values/content/viewers/richcontent.h"
#include "ui/edit/values/viewers/credentialtext.h"
#include "ui/widgets/editor/codeeditor.h"

#include <QByteArray>
#include <QDateTime>

namespace etcdscope {

CredentialView::CredentialView(QWidget *parent)
    : CodeEditor(parent)
{
    setEditable(false);
    setSyntax(TextSyntax::Facts);
    setAccessibleDescription({});
}

void CredentialView::showValue(const QByteArray &value, RichContent content)
{
    const bool isToken = content == RichContent::Token;
    setAccessibleName(isToken ? tr("Value as JWT") : tr("Value as certificate"));
    showText({});
    m_reading = onWorker(
        this,
        [value, isToken, now = QDateTime::currentDateTimeUtc()] {
            return isToken ? CredentialText::ofToken(value, now) : CredentialText::ofCertificates(value, now);
        },
        [this](const CredentialText &text) { showText(text); });
}

void CredentialView::showText(const CredentialText &text)
{
    m_shown = text;
    setBytes(text.text.toUtf8());
}

} // namespace etcdscope
