// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/layout/framerow.h"

#include <QTimer>

class QProgressBar;
class QPushButton;

namespace etcdscope {

class CutLabel;
class KeySpace;

/// The row above the tree while not all keys are loaded and live: how many are loaded, at which revision, and
/// how fresh that is; a progress bar and Cancel while loading, a way on when it was stopped or failed.
class LoadLine final : public FrameRow
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LoadLine)

public:
    explicit LoadLine(KeySpace &keys, QWidget *parent = nullptr);

    enum class Need {
        None,    ///< the status line says all there is to say
        Passing, ///< until the keys are live: in the place of the heads of the columns
        Lasting, ///< the session shows only some keys
    };
    [[nodiscard]] Need need() const;

signals:
    void needChanged();
    /// Load what is missing, or try again.
    void refreshRequested();
    /// Load all keys, no longer only what is opened.
    void everythingRequested();

private:
    void scheduleUpdate();
    void updateNow();
    void act();
    [[nodiscard]] QString describeReading(QString &text, QString &details) const;

    KeySpace &m_keys;
    Need m_need = Need::None;
    CutLabel *m_text;
    QProgressBar *m_progress;
    QPushButton *m_button;
    QTimer m_update; // gathers what comes in one turn of the event loop
    QTimer m_ageing; // "4 s old" grows
};

} // namespace etcdscope
