// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/memberpage.h"

#include "ui/text/cluster/membertext.h"
#include "ui/text/cluster/quorumtext.h"
#include "ui/text/errortext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/groupedlist.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/taborder.h"

#include <QAction>
#include <QFrame>
#include <QPlainTextEdit>
#include <QVBoxLayout>

#include <utility>
#include <vector>

namespace etcdscope {

MemberPage::MemberPage(const ClusterActions &actions)
    : ItemPage(QStringLiteral("memberDetails"), nullptr, actions.ofMember())
    , m_note(new NoteLine(Glyph::Information, QStringLiteral("memberStart"), this))
    , m_command(new QPlainTextEdit(this))
{
    const auto cell = [this](const QByteArray &id, int column) -> ListCell {
        const size_t row = id.toUInt();
        return row >= m_rows.size() ? ListCell()
               : column == 0        ? ListCell{.text = m_rows[row].first, .tone = Tone::Muted}
                                    : ListCell{.text = m_rows[row].second};
    };
    m_table = new GroupedList({{tr("Metric"), 34}, {tr("Value")}}, GroupedList::Lines::One, cell, this);
    m_table->setObjectName(QStringLiteral("memberFigures"));
    m_table->setAccessibleName(tr("Metrics"));
    heading().setAccessibleName(tr("Member"));
    addBackButton(actions.showBoard);
    m_note->setContentsMargins(16, 6, 12, 6);
    m_command->setObjectName(QStringLiteral("memberCommand"));
    m_command->setAccessibleName(tr("Command"));
    m_command->setReadOnly(true);
    m_command->setFont(monospaceFont());
    m_command->setFrameShape(QFrame::NoFrame);
    body().addWidget(m_note);
    body().addWidget(m_command, 1);
    body().addWidget(m_table, 1);
    for (QAction *action : actions.ofMember())
        addButton(action);
    setFirstFocus(*this, m_table);
    connect(m_note, &NoteLine::linkClicked, this, [this] { emit copyRequested(m_command->toPlainText()); });
}

void MemberPage::showMember(const ClusterState &state, const MemberState &one, Maintenance *v2,
                            const QString &command)
{
    if (std::exchange(m_id, one.member.id) != one.member.id) {
        m_asking.cancel();
        m_statistics.clear();
    }
    if (v2 && one.answers() && !m_asking.isActive()) {
        m_asking = v2->statistics(one.endpoint).then(this, [this](const Result<Statistics> &statistics) {
            m_statistics =
                statistics ? *statistics : Statistics{{tr("Not read"), errorText(statistics.error())}};
        });
    }
    heading().setKey(one.member.name.isEmpty() ? QByteArray::number(m_id, 16) : one.member.name.toUtf8());
    facts().setSentence(state.isListed ? tr("The cluster: %1").arg(QuorumText::summary(state)) : QString());
    m_note->setText(command.isEmpty() ? QString()
                                      : tr("Start the member with this command and an empty data directory. "
                                           "Add the options for TLS and quota that the others have."),
                    tr("Copy Command"));
    m_command->setVisible(!command.isEmpty());
    if (m_command->toPlainText() != command)
        m_command->setPlainText(command);

    m_rows = MemberText::details(state, one);
    const size_t own = m_rows.size();
    m_rows.insert(m_rows.end(), m_statistics.begin(), m_statistics.end());
    std::vector<ListGroup> groups{{}, {.title = tr("v2 API statistics")}};
    for (size_t row = 0; row < m_rows.size(); ++row)
        groups[row >= own].rows.push_back(QByteArray::number(row));
    m_table->setGroups(std::move(groups));
}

} // namespace etcdscope
