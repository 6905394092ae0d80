// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QWidget>

class QGridLayout;
class QLabel;

namespace etcdscope {

struct TourStep
{
    QString id;    ///< its button has the object name "tour." + `id`
    QString title; ///< "Change a value"
    QString hint;  ///< what to do after Show Me
    bool isDone = false;
};

/// The tour's checklist: a header, a button for each step, and the hint of the current step. A wide panel has
/// three columns. A click into the panel leaves the focus where it is.
class TourPanel final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TourPanel)

public:
    TourPanel(const QList<TourStep> &steps, QWidget *parent);

    /// `steps` is the constructor's list with updated `isDone`. `current` is an index, or -1 if all are done.
    void showProgress(const QList<TourStep> &steps, int current);

signals:
    void stepChosen(int index);
    void closeRequested();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    class StepButton;

    void setColumns(int columns);

    QLabel *m_count;
    QLabel *m_hint;
    QGridLayout *m_grid;
    QList<StepButton *> m_buttons;
    int m_columns = 0;
};

} // namespace etcdscope
