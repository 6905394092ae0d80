// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/checkuppanel.h"

#include "core/cluster/releases.h"
#include "ui/cluster/findinglist.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/noteline.h"

#include <QStringList>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace etcdscope {

CheckUpPanel::CheckUpPanel(QWidget *parent)
    : QWidget(parent)
    , m_line(new NoteLine(Glyph::Information, QStringLiteral("checkUp"), this))
    , m_list(new FindingList(this, FindingList::Length::All))
{
    m_line->setContentsMargins(12, 4, 12, 4);
    m_list->setObjectName(QStringLiteral("checkUpNotes"));
    m_list->hide();
    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_line);
    layout->addWidget(m_list);
    connect(m_list, &FindingList::stepChosen, this, &CheckUpPanel::stepChosen);
    connect(m_line, &NoteLine::linkClicked, this, [this] {
        m_list->setVisible(m_list->isHidden());
        showSummary();
    });
    hide();
}

void CheckUpPanel::setNotes(std::vector<FindingText> notes)
{
    QStringList headlines;
    const Releases &releases = Releases::known();
    const auto isRareFault = [&releases](const ClusterFinding &finding) {
        return finding.kind == ClusterFinding::Kind::RareFault &&
               releases.faults.at(size_t(finding.figure)).isRare;
    };
    for (const FindingText &note : notes) {
        const QString &version = note.finding.words;
        const auto faults = std::ranges::count_if(notes, [&](const FindingText &other) {
            return isRareFault(other.finding) && other.finding.words == version;
        });
        headlines += isRareFault(note.finding) && faults > 1
                         ? tr("etcd %1 has %n rare fault(s).", nullptr, int(faults))
                               .arg(releases.identify(version).toString())
                         : note.headline;
    }
    headlines.removeDuplicates();
    m_summary = tr("Check-up: %1").arg(headlines.join(u' '));
    setVisible(!notes.empty());
    m_list->setFindings(std::move(notes));
    showSummary();
}

void CheckUpPanel::showSummary()
{
    m_line->setText(m_summary, m_list->isHidden() ? tr("Show Advice and Sources") : tr("Hide Advice"));
}

} // namespace etcdscope
