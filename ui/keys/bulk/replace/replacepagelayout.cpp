// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/link.h"
#include "core/edit/writes/keyspace.h"
#include "ui/keys/bulk/replace/replacediff.h"
#include "ui/keys/bulk/replace/replacelist.h"
#include "ui/keys/bulk/replace/replacepage.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/fields/patternfield.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/fields/prefixfield.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/problemlist.h"
#include "ui/workspace/sheets/formkeys.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QPushButton>
#include <QSplitter>
#include <QToolButton>

namespace etcdscope {

ReplacePage::ReplacePage(Link &link, QWidget *parent)
    : QWidget(parent)
    , m_link(link)
    , m_keys(link.keys())
    , m_text(new PatternField(QStringLiteral("replaceText"), tr("Find in values"), this))
    , m_replacement(new PatternField(QStringLiteral("replaceWith"), tr("Replace with"), this))
    , m_prefix(new PrefixField(QStringLiteral("replacePrefix"), &m_keys, this))
    , m_limited(new QCheckBox(this))
    , m_note(makeSentences(QStringLiteral("replaceProblem"), this))
    , m_summary(new CutLabel(this))
    , m_showSkipped(new QToolButton(this))
    , m_stop(new QToolButton(this))
    , m_matches(new ReplaceList(QStringLiteral("replaceMatches"), tr("Matches"), this))
    , m_skipped(new ReplaceList(QStringLiteral("replaceSkipped"), tr("Skipped keys"), this))
    , m_all(new QCheckBox(this))
    , m_cancel(new QPushButton(tr("Cancel"), this))
    , m_stage(new QPushButton(this))
    , m_diff(new ReplaceDiff(m_keys.index().separator(), this))
    , m_problems(new ProblemList(QStringLiteral("replaceValue"), this))
{
    setObjectName(QStringLiteral("replacePage"));
    m_text->pairWith(*m_replacement, QStringLiteral("replace"));
    m_prefix->setAccessibleName(tr("Key prefix"));
    m_prefix->setPlaceholderText(tr("All keys"));
    m_limited->setObjectName(QStringLiteral("replaceLimited"));
    m_summary->setObjectName(QStringLiteral("replaceSummary"));
    m_showSkipped->setObjectName(QStringLiteral("replaceShowSkipped"));
    m_showSkipped->setCheckable(true);
    m_stop->setObjectName(QStringLiteral("replaceStop"));
    m_stop->setText(tr("Stop"));
    m_all->setObjectName(QStringLiteral("replaceSelectAll"));
    m_cancel->setObjectName(QStringLiteral("replaceCancel"));
    m_stage->setObjectName(QStringLiteral("replaceStage"));
    m_problems->enableIgnoreMenu(m_keys.preferences(), m_keys.index().separator());
    m_problems->setContentsMargins(8, 6, 8, 6);
    setButtonRole(*m_stage, ButtonRole::Main);
    addStageKey(*this, *m_stage);
    buildLayout();
    connectParts();
    updateStatus();
}

QLayout *ReplacePage::buildFields()
{
    auto *const fields = new QGridLayout;
    fields->setContentsMargins(8, 7, 8, 0);
    fields->setSpacing(6);
    fields->addWidget(m_text, 0, 0);
    fields->addWidget(plainLabel(tr("in", "before a key prefix"), this), 0, 1);
    fields->addWidget(m_prefix, 0, 2);
    fields->addWidget(m_replacement, 1, 0);
    fields->addWidget(m_limited, 1, 1, 1, 2);
    fields->addWidget(m_prefix->note(), 2, 0, 1, 3);
    fields->addWidget(m_note, 3, 0, 1, 3);
    fields->setColumnStretch(0, 2);
    fields->setColumnStretch(2, 1);
    return fields;
}

void ReplacePage::buildLayout()
{
    auto *const status = new FrameRow(FrameRow::Kind::Head, this);
    status->parts().addWidget(m_summary, 1);
    status->parts().addWidget(m_showSkipped);
    status->parts().addWidget(m_stop);
    auto *const buttons = new FrameRow(FrameRow::Kind::Actions, this);
    buttons->parts().addWidget(m_all);
    buttons->parts().addStretch(1);
    buttons->parts().addWidget(m_cancel);
    buttons->parts().addWidget(m_stage);
    placeCancel(*m_cancel);
    auto *const fields = new QWidget(this);
    fields->setLayout(buildFields());
    QWidget *const lists = newPane({.header = status, .content = m_matches, .empty = m_skipped}, this);
    QWidget *const left = newPane(
        {.content = stacked({fields, lists}, lists, this), .notes = {m_problems}, .footer = buttons}, this);
    left->setAutoFillBackground(true);
    left->setBackgroundRole(QPalette::Window);
    m_skipped->hide();
    auto *const splitter = new QSplitter(this);
    splitter->setObjectName(QStringLiteral("replaceSplitter"));
    stackWhenNarrow(*splitter);
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(left);
    splitter->addWidget(m_diff);
    splitter->setSizes({560, 660});
    framePage(*this, {.content = splitter});
    orderTabsByLayout(*this);
    setFirstFocus(*this, m_text);
}

} // namespace etcdscope
