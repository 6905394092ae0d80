// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/keytimeline.h"
#include "ui/keyhistory/timeslider.h"

#include <QWidget>

#include <vector>

class QPaintEvent;

namespace etcdscope {

/// The versions of a key at even steps. A circle is in the cluster, a dashed one is kept on this computer or
/// in the write-ahead log, a cross is gone. If not all fit, it shows those around the handle. The value is
/// the place in the list.
class VersionSlider final : public TimeSlider
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(VersionSlider)

public:
    /// `versions` is borrowed. Call setRange() when it has changed.
    VersionSlider(const std::vector<KeyVersion> &versions, QWidget *parent);

    /// The revision before which the history is compacted; 1 = none.
    void setOldest(qint64 oldest);
    /// "version 5", "deleted", "2 gone".
    [[nodiscard]] static QString nameOf(const KeyVersion &version);

private:
    void paintEvent(QPaintEvent *event) override;
    [[nodiscard]] int valueAt(int x) const override;
    [[nodiscard]] int shown() const;
    [[nodiscard]] int step() const { return width() / shown(); }

    const std::vector<KeyVersion> &m_versions;
    qint64 m_oldest = 1;
    int m_first = 0;
};

} // namespace etcdscope
