// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/clustertext/findingtext.h"

#include <QWidget>

#include <vector>

class QPushButton;
class QVBoxLayout;

namespace etcdscope {

class FindingRow;

/// The findings, each in a row with its next step. With Length::Few, four are shown until the user asks
/// for more.
class FindingList final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FindingList)

public:
    enum class Length { Few, All };

    explicit FindingList(QWidget *parent, Length length = Length::Few);

    void setFindings(std::vector<FindingText> findings);
    [[nodiscard]] const std::vector<FindingText> &findings() const { return m_findings; }
    /// A full database also gets the step Show Usage.
    void offerUsage() { m_offersUsage = true; }

signals:
    void stepChosen(const etcdscope::FindingText &finding);

private:
    void showRows();

    std::vector<FindingText> m_findings;
    std::vector<FindingRow *> m_rows; // used again, so that the focus stays
    QVBoxLayout *m_layout;
    QPushButton *m_more;
    const Length m_length;
    bool m_offersUsage = false;
    bool m_showsAll;
};

} // namespace etcdscope
