// SPDX-License-Identifier: Apache-2.0
#include "ui/values/secretcover.h"

#include "core/base/onworker.h"
#include "core/values/secret.h"
#include "ui/values/secretbutton.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/pagestack.h"
#include "ui/workspace/pageframe.h"

#include <QHBoxLayout>

#include <optional>
#include <utility>

namespace etcdscope {

QList<TextRow> coveredRows(const QByteArray &value, const Encoding &encoding)
{
    constexpr qsizetype maxRows = 2'000;
    QList<TextRow> rows;
    if (const std::optional<ValueText> covered = coveredText(value, encoding)) {
        bool isFolded = false;
        qsizetype masks = 0;
        for (const QByteArray &line : covered->text.trimmed().split('\n').mid(0, maxRows)) {
            const QByteArrayList hidden = covered->hidden.mid(masks, line.count(secretMask));
            masks += hidden.size();
            if (isFolded && (line.startsWith("  - ") || line.startsWith("    ")))
                continue;
            isFolded = line == "  managedFields:";
            rows += TextRow{QString::fromUtf8(isFolded ? QByteArray(line + " …") : line.left(1'000)), {}};
            rows.last().hidden = hidden.mid(0, line.left(1'000).count(secretMask));
        }
    }
    return rows;
}

SecretCover::SecretCover(const QString &name, QWidget *editor, QWidget *parent)
    : QWidget(parent)
    , m_editor(editor)
    , m_tools(new FrameRow(FrameRow::Kind::Head, this))
    , m_button(new SecretButton(name, this))
    , m_stack(new PageStack(this))
    , m_rows(new RowTextView(this))
{
    m_rows->setObjectName(name + QStringLiteral("CoveredRows"));
    m_rows->setAccessibleName(tr("Secret with masked values"));
    m_tools->layout()->addWidget(m_button);
    m_tools->layout()->setAlignment(m_button, Qt::AlignLeft);
    m_button->show();
    m_stack->addWidget(editor);
    m_stack->addWidget(m_rows);
    framePage(*this, {.header = static_cast<FrameRow *>(m_tools), .content = m_stack});
    connect(m_button, &SecretButton::switched, this, &SecretCover::arrange);
    arrange();
}

void SecretCover::present(const QByteArray &value, const Encoding &chosen)
{
    const bool masksParts = m_masksParts && maskingRules(chosen) != nullptr;
    const Encoding encoding =
        masksParts || maskingRules(chosen) == nullptr ? chosen : withoutSecretRules(chosen);
    // A value that the user is typing may become a Secret.
    const bool hadMarks = std::exchange(m_hasMarks, isAnySecret(encoding.key, value));
    if (!hadMarks && !m_masksParts && m_editor->isVisible() &&
        m_editor->isAncestorOf(window()->focusWidget()))
        uncover();
    m_covering.cancel();
    m_isSecret = (m_hasMarks || masksParts) && mayBeSecret(value, encoding);
    arrange();
    if (!m_isSecret)
        return;
    m_covering = onWorker(
        this, [value, encoding] { return coveredRows(value, encoding); },
        [this](const QList<TextRow> &rows) {
            m_rows->setRows(rows);
            m_isSecret = !rows.isEmpty();
            arrange();
        });
}

void SecretCover::lendButton(QBoxLayout &header)
{
    auto *const holder = new QWidget;
    header.addWidget(holder);
    (new QHBoxLayout(holder))->addWidget(m_button);
    holder->layout()->setContentsMargins(0, 0, 4, 0);
    delete std::exchange(m_tools, holder);
    arrange();
}

void SecretCover::uncover()
{
    if (!m_button->showsValues())
        m_button->click();
}

bool SecretCover::focusMasked()
{
    const bool isMasked = m_stack->currentWidget() == m_rows;
    if (isMasked)
        m_rows->setFocus(Qt::OtherFocusReason);
    return isMasked;
}

void SecretCover::reset()
{
    m_covering.cancel();
    m_button->cover();
    m_rows->setRows({});
}

void SecretCover::arrange()
{
    m_tools->setVisible(m_isSecret);
    const bool hadFocus = m_stack->isAncestorOf(window()->focusWidget());
    m_stack->setCurrentWidget(m_isSecret && !m_button->showsValues() ? m_rows : m_editor);
    if (hadFocus) // typing must not reach an editor that is covered
        (void)focusMasked();
}

} // namespace etcdscope
