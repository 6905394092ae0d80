// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/bulk/replace/replacediff.h"

#include "core/base/async/onworker.h"
#include "ui/edit/values/diff/valuechangeview.h"
#include "ui/keys/bulk/replace/replacemodel.h"
#include "ui/text/decodingtext.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/workspace/pageframe.h"

#include <QHBoxLayout>
#include <QToolButton>

namespace etcdscope {

ReplaceDiff::ReplaceDiff(char separator, QWidget *parent)
    : QWidget(parent)
    , m_key(new KeyLabel(this))
    , m_open(new QToolButton(this))
    , m_change(new ValueChangeView(QStringLiteral("replaceDiff"), this))
{
    m_key->setObjectName(QStringLiteral("replaceKey"));
    m_key->setSeparator(separator);
    m_open->setObjectName(QStringLiteral("replaceOpen"));
    m_open->setText(tr("Open Key"));
    m_open->setAutoRaise(true);
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    head->parts().addWidget(m_key, 1);
    head->parts().addWidget(m_open);
    framePage(*this, {.header = head, .content = m_change});
    connect(m_open, &QToolButton::clicked, this, [this] { emit openRequested(QByteArray(m_key->key())); });
    showKey(nullptr);
}

void ReplaceDiff::showKey(const KeyMatches *key, const std::shared_ptr<const SecretRules> &secrets)
{
    m_replacing.cancel();
    m_key->parentWidget()->setVisible(key != nullptr);
    if (!key)
        return m_change->showNothing(tr("Replace in Keys"),
                                     tr("Type the text to find. Replacements are staged, so nothing is "
                                        "written until you apply them."));
    m_key->setKey(key->write.key);
    if (key->skip)
        return m_change->showNothing(tr("Skipped"), ReplaceModel::skipReason(*key));
    const auto replace = [found = *key, secrets] {
        const EncodedValue value = found.replacedValue(secrets);
        QStringList facts{tr("%Ln replacement(s)", nullptr, int(found.checkedCount()))};
        const DecodedValue decoded = decodeValue(value.bytes, found.encoding, {.needsTree = false});
        if (value.error)
            facts.prepend(DecodingText::damage(*value.error));
        else if (!decoded.error && !decoded.encoding.isBare("text"))
            facts += encodingName(decoded.encoding);
        return std::pair(facts.join(QStringLiteral(" · ")), value.bytes);
    };
    m_replacing =
        onWorker(this, replace, [this, found = *key, secrets](const std::pair<QString, QByteArray> &result) {
            Encoding encoding = found.encoding;
            encoding.key = found.write.key;
            encoding.secrets = secrets;
            m_change->present(result.first, found.write.value, result.second, encoding);
        });
}

} // namespace etcdscope
