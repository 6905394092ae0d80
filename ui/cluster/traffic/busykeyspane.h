// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/usage/busykeys.h"
#include "ui/text/listcontent.h"

#include <QHash>
#include <QWidget>

class QLabel;

namespace etcdscope {

class FrameRow;
class GroupedList;
class KeySpace;
class NoteLine;

/// The left side of TrafficView: the list of busiestKeys(), and buttons that lead to the selected one.
class BusyKeysPane final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(BusyKeysPane)

public:
    /// Both are borrowed. `rates` counts the writes to `keys`; null = they are not counted.
    BusyKeysPane(KeySpace &keys, const WriteRates *rates, QWidget *parent);

    void refresh();

private:
    [[nodiscard]] FrameRow *newFooter();
    [[nodiscard]] ListCell cell(const QByteArray &id, int column) const;
    [[nodiscard]] QString limitsText(qint64 now) const;
    void updateActions();

    KeySpace &m_keys;
    const WriteRates *const m_rates;
    QHash<QByteArray, BusyKey> m_rows; // by their id in m_list
    double m_total = 0;                // changes per second
    QLabel *m_summary;
    GroupedList *m_list;
    NoteLine *m_limits;
    QAction *m_open = nullptr;
};

} // namespace etcdscope
