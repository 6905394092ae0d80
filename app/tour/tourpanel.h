// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QString>
#include <QWidget>

class QLabel;
class QPushButton;

namespace etcdscope {

struct TourStep
{
    QString title; ///< "Change a value"
    QString hint;  ///< what to do after Show Me
    bool isDone = false;
};

/// The tour as one line of constant height, with the current step. A click leaves the focus where it is.
class TourPanel final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TourPanel)

public:
    explicit TourPanel(QWidget *parent);

    /// `current` is an index into `steps`, or -1 if all are done.
    void showProgress(const QList<TourStep> &steps, int current, bool showsHint);
    /// Show Me is disabled while the playground is still starting.
    void setConnected(bool isConnected);

signals:
    void showMeRequested();
    void nextRequested();
    void closeRequested();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QLabel *m_count;
    QLabel *m_title;
    QLabel *m_hint;
    QPushButton *m_showMe;
    QPushButton *m_next;
};

} // namespace etcdscope
