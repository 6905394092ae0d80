// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

class QAction;
class QLabel;

namespace etcdscope {

class FactsLabel;
class FrameRow;
class JobBar;
class SessionUsage;

/// The workspace owns them.
struct UsageActions
{
    QAction *measure = nullptr;
    QAction *refresh = nullptr;
    QAction *stop = nullptr;
    QAction *culprit = nullptr;
};

/// The two rows at the top of Usage: the sentence that names the culprit, whether the sizes are exact, the
/// facts, and the progress of a survey.
class UsageHead final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UsageHead)

public:
    /// `usage` is borrowed.
    UsageHead(SessionUsage &usage, const UsageActions &actions, QWidget *parent);

    /// `quota` is in bytes; 0 = not known.
    void refresh(qint64 quota);
    /// Puts `button` before "Measure Exactly", and `size` and `forecast` around the facts.
    void addParts(QWidget *button, QWidget *size, const QList<QWidget *> &forecast);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void showSentence(qint64 quota);
    void showProgress();
    void fitSentence();

    SessionUsage &m_usage;
    FrameRow *m_first;
    FrameRow *m_second;
    QLabel *m_sentence;
    QLabel *m_mark;
    FactsLabel *m_facts;
    QWidget *m_progress;
    QLabel *m_step;
    JobBar *m_bar;
};

} // namespace etcdscope
