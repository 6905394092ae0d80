// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>
#include <QString>
#include <QtGlobal>

namespace etcdscope {

struct ClusterState;
struct UsageReport;

/// A text that says whether compacting and defragmenting frees enough space to clear a NOSPACE alarm.
struct GainText
{
    Q_DECLARE_TR_FUNCTIONS(GainText)

public:
    /// For a plan that compacts to `revision`. `report` is null if the usage was not estimated or measured.
    [[nodiscard]] static GainText describeQuotaRecovery(const ClusterState &state, const UsageReport *report,
                                                        qint64 revision);
    /// The smallest quota of the members, in bytes; 0 = no member reports it.
    [[nodiscard]] static qint64 quotaOf(const ClusterState &state);

    QString text = {};
    bool isTooLittle = false;
};

} // namespace etcdscope
