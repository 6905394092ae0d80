// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/polling/metricseries.h"

#include "core/cluster/health/polling/metrics.h"

#include <algorithm>
#include <cmath>
#include <optional>

namespace etcdscope {

namespace {

constexpr qsizetype maxMetricLine = 4'096; // bytes; a sample on a longer line of /metrics is skipped

/// What the HELP and TYPE comments of /metrics say about the samples below them.
struct MetricFamily
{
    QByteArrayView name = {};
    QByteArrayView type = {};
    QByteArray help = {};

    void readComment(QByteArrayView line)
    {
        const bool isHelp = line.startsWith("# HELP ");
        if (!isHelp && !line.startsWith("# TYPE "))
            return;
        const QByteArrayView rest = line.sliced(qstrlen("# HELP "));
        const qsizetype blank = rest.indexOf(' ');
        if (blank < 0)
            return;
        if (rest.first(blank) != name)
            *this = {.name = rest.first(blank)};
        if (isHelp)
            help = rest.sliced(blank + 1).toByteArray();
        else
            type = rest.sliced(blank + 1);
    }

    /// Whether the sample is a bucket, the sum or the count of this histogram or summary.
    [[nodiscard]] bool isBucketSumOrCount(QByteArrayView sample) const
    {
        if ((type != "histogram" && type != "summary") || !sample.startsWith(name))
            return false;
        const QByteArrayView suffix = sample.sliced(name.size());
        return suffix == "_bucket" || suffix == "_sum" || suffix == "_count";
    }
};

std::optional<double> sampleValueOf(QByteArrayView number)
{
    bool isNumber = false;
    const double value = number.toDouble(&isNumber); // also reads NaN, +Inf and -Inf
    return isNumber ? std::optional(value) : std::nullopt;
}

} // namespace

MetricSeriesList MetricSeriesList::parse(QByteArrayView text, qint64 time, const MetricSeriesList &previous)
{
    MetricSeriesList list;
    list.m_time = time;
    MetricFamily family;
    // A last line without a newline is ignored, because it may have been cut off.
    for (qsizetype end = text.indexOf('\n'); end >= 0;
         text = text.sliced(end + 1), end = text.indexOf('\n')) {
        const QByteArrayView line = text.first(std::min(end, maxMetricLine));
        family.readComment(line);
        const std::optional<MetricSample> sample = splitMetricLine(line);
        const std::optional<double> value = sample ? sampleValueOf(sample->number) : std::nullopt;
        if (!value || sample->name.isEmpty() || end > maxMetricLine)
            continue;
        const QByteArray name = sample->name.toByteArray().append(sample->labels);
        if (list.find(name))
            continue;
        if (list.m_series.size() == maxSeries) {
            list.m_isTruncated = true;
            break;
        }
        const bool isWhole = sample->name == family.name;
        const bool isPart = family.isBucketSumOrCount(sample->name);
        list.m_indexes.insert(name, list.m_series.size());
        list.m_series.push_back({.name = name,
                                 .help = isWhole || isPart ? family.help : QByteArray(),
                                 .value = *value,
                                 .isCounter = isPart || (isWhole && family.type == "counter")});
    }
    list.addRates(previous);
    return list;
}

const MetricSeries *MetricSeriesList::find(const QByteArray &name) const
{
    const auto found = m_indexes.constFind(name);
    return found == m_indexes.constEnd() ? nullptr : &m_series[*found];
}

void MetricSeriesList::addRates(const MetricSeriesList &previous)
{
    const QByteArray startTime = "process_start_time_seconds";
    const MetricSeries *const start = find(startTime);
    const MetricSeries *const formerStart = previous.find(startTime);
    const bool hasRestarted = start && formerStart && std::abs(start->value - formerStart->value) > 1;
    const double seconds = double(m_time - previous.m_time) / 1'000;
    if (hasRestarted || seconds <= 0)
        return;
    for (MetricSeries &series : m_series) {
        const MetricSeries *const former = series.isCounter ? previous.find(series.name) : nullptr;
        if (former && series.value >= former->value)
            series.rate = (series.value - former->value) / seconds;
    }
}

} // namespace etcdscope
