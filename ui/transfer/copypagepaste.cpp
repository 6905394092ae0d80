// SPDX-License-Identifier: Apache-2.0
// The part of CopyPage that imports the text of the clipboard.
#include "core/transfer/import/recognition.h"
#include "ui/transfer/copypage.h"
#include "ui/transfer/importoptions.h"
#include "ui/transfer/placeform.h"
#include "ui/widgets/messagebar.h"

#include <QClipboard>
#include <QFileInfo>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QPushButton>

namespace etcdscope {

void CopyPage::enablePasting()
{
    auto *const paste = new QPushButton(tr("Paste Text"), m_source);
    paste->setObjectName(QStringLiteral("fromPaste"));
    paste->setAutoDefault(true);
    m_source->addPasting(paste, *this);
    connect(paste, &QPushButton::clicked, this, &CopyPage::importClipboard);
    connect(m_source, &PlaceForm::readingChanged, this, [this] {
        if (hasPastedText()) // PlaceForm shows the import options only for a real file
            m_source->options()->show();
    });
}

/// The Paste shortcut imports the clipboard, unless a text field handles it. The file field handles it only
/// if the text looks like a path.
bool CopyPage::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::KeyPress || !static_cast<QKeyEvent *>(event)->matches(QKeySequence::Paste))
        return SurveyPage::eventFilter(watched, event);
    const QString text = QGuiApplication::clipboard()->text().trimmed();
    const bool isPath =
        !text.contains(u'\n') && (!formatOfPastedKeys(text.toUtf8()) || QFileInfo::exists(text));
    if (watched != this && watched != m_bar && isPath)
        return false;
    importClipboard();
    return true;
}

void CopyPage::importClipboard()
{
    if (m_run)
        return;
    const QByteArray text = QGuiApplication::clipboard()->text().toUtf8();
    if (text.trimmed().isEmpty())
        return message().showMessage(
            Severity::Note, tr("The clipboard has no text. Copy etcdctl put commands or .env lines first."));
    message().dismiss();
    // Clear the destination prefix that was proposed for an earlier source. It would otherwise be put before
    // pasted keys that already have their full names.
    if (!hasPastedText() || formatOfPastedKeys(text) == ImportFormat::EtcdctlPuts)
        m_destination->propose({});
    importText(text);
}

void CopyPage::importText(const QByteArray &text)
{
    const QByteArray prefix = m_destination->prefix();
    m_source->restore(nullptr, {}, {.file = tr("(pasted text)"), .import = {.pasted = text}});
    m_destination->propose(prefix);
    m_source->enter();
}

bool CopyPage::hasPastedText() const
{
    return m_source->isFile() && !m_source->options()->choice().pasted.isEmpty();
}

} // namespace etcdscope
