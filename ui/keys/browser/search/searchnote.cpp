// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/search/searchnote.h"

#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/palette.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QProgressBar>
#include <QPushButton>

namespace etcdscope {

SearchNote::SearchNote(QWidget *parent)
    : FrameRow(Kind::Second, parent)
    , m_fault(new CutLabel(this))
    , m_scope(new CutLabel(this))
    , m_progress(new QProgressBar(this))
    , m_exact(newLinkButton(QStringLiteral("searchExactText"), tr("Exact Text"), this))
    , m_stop(newLinkButton(QStringLiteral("searchStop"), {}, this))
    , m_server(newLinkButton(QStringLiteral("searchServer"), {}, this))
    , m_back(newLinkButton(QStringLiteral("searchLoaded"), tr("Loaded Keys"), this))
{
    setObjectName(QStringLiteral("searchNote"));
    m_fault->setObjectName(QStringLiteral("searchFault"));
    m_scope->setObjectName(QStringLiteral("filterNote"));
    m_progress->setObjectName(QStringLiteral("searchProgress"));
    m_progress->setAccessibleName(tr("Values searched"));
    m_progress->setTextVisible(false);
    m_progress->setRange(0, 1'000);
    m_progress->setFixedSize(80, 4);
    m_exact->setAccessibleName(m_exact->text());
    m_exact->setToolTip(tr("Searches for the text exactly as you typed it"));
    m_exact->hide();
    m_back->setAccessibleName(tr("Loaded Keys"));
    m_back->setToolTip(tr("Back to the matches among the loaded keys"));
    parts().setContentsMargins(12, 0, 8, 1);
    parts().addWidget(m_fault, 1);
    parts().addWidget(m_scope, 1);
    for (QPushButton *button : {m_exact, m_stop, m_server, m_back}) {
        parts().addWidget(button);
        if (button == m_exact) {
            parts().addStretch();
            parts().addWidget(m_progress);
        }
    }
    connect(m_exact, &QPushButton::clicked, this, &SearchNote::exactTextRequested);
    connect(m_stop, &QPushButton::clicked, this, &SearchNote::valuesToggled);
    connect(m_server, &QPushButton::clicked, this, &SearchNote::serverRequested);
    connect(m_back, &QPushButton::clicked, this, &SearchNote::loadedRequested);
    setFault({});
    setServer({}, {}, false);
    setProgress(std::nullopt);
    colourFault();
}

void SearchNote::setScope(const QString &text)
{
    if (text != m_scope->text())
        announce(*m_scope, text);
    m_scope->setText(text);
    m_scope->setMaximumWidth(m_scope->sizeHint().width() + 2); // so that Exact Text stands next to it
}

void SearchNote::setOffersExactText(bool isOffered)
{
    m_exact->setVisible(isOffered);
}

void SearchNote::setFault(const QString &text)
{
    if (text != m_fault->text())
        announce(*m_fault, text);
    m_fault->setText(text);
    m_fault->setVisible(!text.isEmpty());
    m_scope->setVisible(text.isEmpty());
}

void SearchNote::setServer(const QString &text, const QString &help, bool canGoBack)
{
    m_server->setText(text);
    m_server->setAccessibleName(text);
    m_server->setToolTip(plainToolTip(help));
    m_server->setVisible(!text.isEmpty());
    m_back->setVisible(canGoBack);
}

void SearchNote::setProgress(const std::optional<Progress> &progress)
{
    m_progress->setVisible(progress && !progress->isStopped);
    m_stop->setVisible(progress.has_value());
    if (!progress)
        return;
    m_progress->setValue(progress->all > 0 ? int(1'000 * progress->done / progress->all) : 0);
    m_stop->setText(progress->isStopped ? tr("Continue") : tr("Stop"));
    m_stop->setAccessibleName(m_stop->text());
}

void SearchNote::colourFault()
{
    QPalette colours = palette();
    colours.setColor(QPalette::WindowText, toneText(palette(), Tone::Error, QPalette::Window));
    m_fault->setPalette(colours);
}

void SearchNote::changeEvent(QEvent *event)
{
    FrameRow::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        colourFault();
}

} // namespace etcdscope
