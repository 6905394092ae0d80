// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/cluster/findingtext.h"

#include <QWidget>

#include <vector>

class QVBoxLayout;

namespace etcdscope {

class FindingRow;

/// The findings, each with its next step below it. It suits a narrow pane.
class FindingList final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FindingList)

public:
    explicit FindingList(QWidget *parent);

    void setFindings(std::vector<FindingText> findings);
    [[nodiscard]] const std::vector<FindingText> &findings() const { return m_findings; }
    /// The first finding gets no button, because the VerdictBar has it. A full database gets Show Usage.
    void setListsProblems() { m_listsProblems = true; }

signals:
    void stepChosen(const etcdscope::FindingText &finding);

private:
    void showRows();

    std::vector<FindingText> m_findings;
    std::vector<FindingRow *> m_rows; // used again, so that the focus stays
    QVBoxLayout *m_layout;
    bool m_listsProblems = false;
};

} // namespace etcdscope
