// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/coordination/leaseclock.h"

#include <QWidget>

#include <vector>

class QPaintEvent;

namespace etcdscope {

/// Draws the time left of a lease from its first sample on, for five minutes at most. It shows how close the
/// lease came to its end.
class LeaseChart final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LeaseChart)

public:
    explicit LeaseChart(QWidget *parent);

    void setClock(const LeaseClock &clock);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    // These need a sample.
    [[nodiscard]] qint64 begin() const;
    /// The granted time, unless all samples are far below it.
    [[nodiscard]] qint64 top() const;

    std::vector<LeaseClock::Sample> m_samples; // the last one is of now
    qint64 m_granted = 0;
};

} // namespace etcdscope
