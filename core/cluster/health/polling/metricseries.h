// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QHash>
#include <QtNumeric>

#include <vector>

namespace etcdscope {

struct MetricSeries
{
    QByteArray name = {}; ///< with its labels; never begins with '#'
    QByteArray help = {}; ///< the server's description of its family; may be empty
    double value = 0;
    bool isCounter = false; ///< also true for the buckets, sum and count of a histogram
    double rate = qQNaN();  ///< of a counter, per second since the previous answer; NaN = not known
};

/// Every series in one answer of /metrics. A plain value, which may be made on any thread.
class MetricSeriesList final
{
public:
    static constexpr size_t maxSeries = 20'000; ///< further series are dropped; etcd has about 1,500

    /// `time` is when `text` arrived, in milliseconds. `previous` is the former list of the same member, from
    /// which the rates follow. It may be empty.
    [[nodiscard]] static MetricSeriesList parse(QByteArrayView text, qint64 time,
                                                const MetricSeriesList &previous);

    /// In the server's order, with unique names.
    [[nodiscard]] const std::vector<MetricSeries> &series() const { return m_series; }
    [[nodiscard]] const MetricSeries *find(const QByteArray &name) const;
    [[nodiscard]] bool isTruncated() const { return m_isTruncated; }

private:
    void addRates(const MetricSeriesList &previous);

    std::vector<MetricSeries> m_series;
    QHash<QByteArray, size_t> m_indexes; // the index in m_series, by name
    qint64 m_time = 0;
    bool m_isTruncated = false;
};

} // namespace etcdscope
