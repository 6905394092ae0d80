// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/clustertext/findingtext.h"

#include <QString>
#include <QWidget>

#include <vector>

namespace etcdscope {

class FindingList;
class NoteLine;

/// The notes of the check-up. Their headlines are always shown. The advice and the sources open below them,
/// because these notes stay for months and must not push the charts away. Hidden without notes.
class CheckUpPanel final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CheckUpPanel)

public:
    explicit CheckUpPanel(QWidget *parent);

    void setNotes(std::vector<FindingText> notes);

signals:
    void stepChosen(const etcdscope::FindingText &finding);

private:
    void showSummary();

    NoteLine *m_line;
    FindingList *m_list;
    QString m_summary;
};

} // namespace etcdscope
