// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/datadir/membercards.h"

#include "core/analysis/datadir/memberfiles.h"
#include "core/store/snapshotinfo.h"
#include "ui/analysis/datadir/statuspanel.h"
#include "ui/text/datadir/membertext.h"
#include "ui/text/format.h"
#include "ui/text/revisiontext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/workspace/itempage.h"

#include <QBoxLayout>
#include <QPushButton>

#include <utility>

namespace etcdscope {

namespace {

StatusPanel::Content contentOfCard(const MemberFilesText::Card &card, const MemberFiles &files)
{
    StatusPanel::Content content{.glyph = card.tone == Tone::Muted ? Glyph::Download : statusGlyph(card.tone),
                                 .tone = card.tone,
                                 .title = card.title,
                                 .sentence = card.line,
                                 .note = card.note};
    if (canShowRevision(files, card.revision)) {
        const QString number = formatNumber(card.revision);
        const QString revision = revisionText(card.revision);
        content.link = card.line.contains(revision) ? revision : number;
    }
    return content;
}

} // namespace

bool canShowRevision(const MemberFiles &files, qint64 revision)
{
    const SnapshotFacts &facts = files.facts();
    return revision > 0 && revision <= facts.position.value &&
           (!facts.compacted.isValid() || revision >= facts.compacted.value);
}

MemberCards::MemberCards(std::shared_ptr<const MemberFiles> files, QAction *saveSnapshot, QWidget *parent)
    : QWidget(parent)
    , m_files(std::move(files))
    , m_row(new QBoxLayout(QBoxLayout::LeftToRight, this))
{
    m_row->setContentsMargins(0, 0, 0, 0);
    m_row->setSpacing(0);
    const std::array cards{std::pair("databaseCard", MemberFilesText::databaseCard(*m_files)),
                           std::pair("logCard", MemberFilesText::logCard(*m_files)),
                           std::pair("savedCard", MemberFilesText::savedCard(*m_files))};
    for (size_t i = 0; i < cards.size(); ++i) {
        if (i > 0) {
            QWidget *const line = newLine(this, Qt::Vertical);
            m_row->addWidget(line);
            m_lines += line;
        }
        m_cards[i] = new StatusPanel(QLatin1String(cards[i].first), StatusPanel::Form::Card, this);
        m_cards[i]->setContent(contentOfCard(cards[i].second, *m_files));
        m_row->addWidget(m_cards[i]);
        connect(m_cards[i], &StatusPanel::linkClicked, this,
                [this, revision = cards[i].second.revision] { emit revisionRequested(revision); });
    }

    StatusPanel *const saved = m_cards.back();
    saved->horizontalLayout().addSpacing(8);
    saved->horizontalLayout().addWidget(newActionButton(saveSnapshot, saved));
    orderTabsByLayout(*saved);
    setNarrow(false);
}

void MemberCards::setNarrow(bool isNarrow)
{
    m_row->setDirection(isNarrow ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    for (StatusPanel *card : m_cards) {
        card->setForm(isNarrow ? StatusPanel::Form::Line : StatusPanel::Form::Card);
        m_row->setStretchFactor(card, isNarrow ? 0 : card == m_cards.back() ? 4 : 3);
    }
    for (QWidget *line : std::as_const(m_lines))
        line->setVisible(!isNarrow);
}

} // namespace etcdscope
