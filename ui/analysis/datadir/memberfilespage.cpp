// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/datadir/memberfilespage.h"

#include "core/analysis/datadir/outcomematching.h"
#include "core/connections/session/link.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/keyspace.h"
#include "ui/analysis/datadir/membercards.h"
#include "ui/analysis/datadir/requestlist.h"
#include "ui/analysis/datadir/requestpane.h"
#include "ui/analysis/datadir/requesttable.h"
#include "ui/text/datadir/membertext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/listandpage.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/workspace.h"

#include <QAction>
#include <QKeyEvent>
#include <QPainter>
#include <QSplitter>
#include <QToolButton>

namespace etcdscope {

namespace {

// With these minimums, the request list and its detail pane just fit side by side in a 1,100-pixel window.
constexpr int minRequestListWidth = 600;
constexpr int minRequestPaneWidth = 435;

class VerdictGlyph final : public QWidget
{
public:
    VerdictGlyph(const MemberFaultText &verdict, QWidget *parent)
        : QWidget(parent)
        , m_tone(verdict.tone())
    {
        setFixedSize(16, 16);
    }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        paintGlyph(painter, rect(), statusGlyph(m_tone), toneText(palette(), m_tone, QPalette::Window));
    }

private:
    const Tone m_tone;
};

} // namespace

MemberFilesPage::MemberFilesPage(OpenTabs &openTabs, Session &session, OutcomeMatching &matching,
                                 ActionRegistry &registry, const Actions &actions, QWidget *parent)
    : QWidget(parent)
    , m_files(memberFilesOf(session.snapshot()))
{
    setObjectName(QStringLiteral("memberFilesPage"));
    Preferences &preferences = session.firstLink()->keys().preferences();
    FrameRow *const head = buildHead(actions);
    QWidget *const identity = buildIdentity();
    m_cards = new MemberCards(m_files, actions.saveSnapshot, this);
    m_list = new RequestList(m_files, preferences, registry, this);
    m_pane = new RequestPane(openTabs, m_files, preferences, registry, this);
    m_parts = new ListAndPage(QStringLiteral("requestSplitter"), m_list, m_pane, this);
    m_parts->setLeastWidths(minRequestListWidth, minRequestPaneWidth);
    m_parts->splitter().setStretchFactor(0, 3);
    m_parts->splitter().setStretchFactor(1, 2);
    m_parts->splitter().setSizes({731, 488});
    framePage(*this,
              {.header = head, .facts = identity, .content = stacked({m_cards, m_parts}, m_parts, this)});

    QAction *const find = registry.add(this, {.id = "requests.find",
                                              .text = tr("&Find"),
                                              .group = tr("Requests"),
                                              .shortcuts = {QKeySequence::Find}});
    connect(find, &QAction::triggered, this, [this] {
        m_parts->turnToList();
        m_list->focusFilter();
    });
    connect(m_cards, &MemberCards::revisionRequested, this, &MemberFilesPage::showRevision);
    connect(m_list, &RequestList::aboutToShowFilteredRows, m_pane, &RequestPane::setFilter);
    connect(m_list, &RequestList::currentPositionChanged, m_pane,
            [this](int position) { m_pane->showPosition(m_list->rows(), position); });
    connect(m_list, &RequestList::messageRequested, this, &MemberFilesPage::messageRequested);
    connect(&m_list->table(), &RequestTable::revisionRequested, this, &MemberFilesPage::showRevision);
    connect(&m_list->table(), &RequestTable::requestActivated, this, [this] {
        m_parts->turnToPage();
        m_pane->focusFirst();
    });
    connect(m_pane, &RequestPane::revisionRequested, this, &MemberFilesPage::showRevision);
    connect(m_pane, &RequestPane::rowRequested, this, &MemberFilesPage::showRow);
    connect(m_pane, &RequestPane::backRequested, this, &MemberFilesPage::showList);
    connect(m_pane, &RequestPane::recoveryAdviceRequested, actions.whatToDo, &QAction::trigger);

    const auto takeOutcomes = [this, &matching] {
        m_list->setOutcomes(matching.outcomes());
        m_pane->setOutcomes(matching.outcomes());
    };
    connect(&matching, &OutcomeMatching::requestOutcomesMatched, this, takeOutcomes);
    takeOutcomes();
}

FrameRow *MemberFilesPage::buildHead(const Actions &actions)
{
    const MemberFaultText verdict = MemberFilesText::verdict(*m_files);
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    auto *const headline = new CutLabel(head);
    headline->setObjectName(QStringLiteral("memberHeadline"));
    headline->setText(verdict.headline);
    headline->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    headline->setMinimumWidth(40);
    headline->setContentsMargins(4, 0, 0, 0);
    makeBold(headline);
    headline->setMaximumWidth(headline->sizeHint().width() + 8);
    auto *const words = new CutLabel(head);
    words->setObjectName(QStringLiteral("memberEtcdWords"));
    words->setForegroundRole(QPalette::PlaceholderText);
    words->setText(verdict.etcdWords);
    head->parts().addWidget(new VerdictGlyph(verdict, head));
    head->parts().addWidget(headline, 1'000); // a large stretch, so that `words` is shortened first
    head->parts().addWidget(words, 1);
    head->parts().addWidget(newHeadButton(actions.whatToDo, head));
    head->parts().addWidget(newHeadButton(actions.saveReport, head));
    head->parts().addWidget(
        newMoreButton(QStringLiteral("memberMore"), tr("Data directory actions"), actions.more, head));
    return head;
}

QWidget *MemberFilesPage::buildIdentity()
{
    auto *const row = new FrameRow(FrameRow::Kind::Second, this);
    auto *const label = new FactsLabel(row);
    label->setObjectName(QStringLiteral("memberIdentity"));
    QList<Fact> facts;
    for (const MemberFilesText::Fact &fact : MemberFilesText::identity(*m_files))
        facts += Fact{fact.label + QLatin1String(" %1"), fact.value};
    label->setFacts(facts);
    row->parts().addWidget(label, 1);
    return row;
}

void MemberFilesPage::showRow(qsizetype row)
{
    showList();
    m_list->showRow(row);
}

void MemberFilesPage::showList()
{
    m_parts->turnToList();
    m_list->focusTable();
}

void MemberFilesPage::showRevision(qint64 revision)
{
    Workspace::lead(this, ToPast{.revision = revision});
}

void MemberFilesPage::focusInEvent(QFocusEvent *)
{
    m_list->isHidden() ? m_pane->focusFirst() : m_list->focusTable();
}

void MemberFilesPage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && !m_list->table().hasFocus())
        showList();
    else
        QWidget::keyPressEvent(event);
}

void MemberFilesPage::resizeEvent(QResizeEvent *event)
{
    const bool isNarrow =
        width() < minRequestListWidth + m_parts->splitter().handleWidth() + minRequestPaneWidth;
    m_cards->setNarrow(isNarrow);
    m_pane->setBackButtonVisible(isNarrow);
    QWidget::resizeEvent(event);
}

} // namespace etcdscope
