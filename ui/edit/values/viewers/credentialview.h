// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/values/content/viewers/richcontent.h"
#include "ui/edit/values/viewers/credentialtext.h"
#include "ui/widgets/editor/codeeditor.h"

#include <QByteArray>

namespace etcdscope {

/// Shows certificates or a JWT as read-only text that can be searched and copied. A worker reads them.
class CredentialView final : public CodeEditor
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CredentialView)

public:
    explicit CredentialView(QWidget *parent = nullptr);

    /// Clears the view at once, describes `value` on a worker, and emits loaded() when that text is shown.
    void showValue(const QByteArray &value, RichContent content);
    [[nodiscard]] const CredentialText &shown() const { return m_shown; }

private:
    void showText(const CredentialText &text);

    CredentialText m_shown;
    Call<void> m_reading;
};

} // namespace etcdscope
