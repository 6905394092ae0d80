// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/health.h"
#include "ui/text/cluster/findingtext.h"
#include "ui/text/marks.h"

#include <QWidget>

#include <vector>

class QLabel;
class QPushButton;

namespace etcdscope {

/// The verdict on a cluster in one sentence: the worst problem with its button, or else how many members may
/// fail. The line below it links to the problems, checks and notes. The height never changes.
class VerdictBar final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(VerdictBar)

public:
    explicit VerdictBar(QWidget *parent);

    /// `problems` is sorted worst first.
    void showHealth(const ClusterState &state, const Health &health, const std::vector<FindingText> &problems,
                    int noteCount);
    /// Sets a plain text that follows the links.
    void setRemark(const QString &text);
    /// Releases the links to the checks and the notes. At most one of them is down at a time.
    void closeDetails();

signals:
    void stepChosen(const etcdscope::FindingText &finding);
    void problemsRequested();
    void checksToggled(bool isOpen);
    void notesToggled(bool isOpen);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    [[nodiscard]] static QString quorumSentence(const ClusterState &state);
    [[nodiscard]] static QString checkCounts(const Health &health);

    QLabel *m_verdict;
    QLabel *m_sentence;
    QLabel *m_age;
    QPushButton *m_problems;
    QPushButton *m_checks;
    QPushButton *m_notes;
    QLabel *m_remark;
    QPushButton *m_step;
    FindingText m_worst;
    Tone m_tone = Tone::Muted;
};

} // namespace etcdscope
