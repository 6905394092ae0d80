// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/usage/writerates.h"
#include "core/store/entry.h"

#include <QByteArrayView>

#include <cstddef>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace etcdscope {

/// Sums up the values of deleted keys, by folder and by period of time. To bound its memory, it merges small
/// folders into their parents, and old periods into longer ones.
class DeletedLedger final
{
public:
    struct Sum
    {
        qint64 keys = 0;
        qint64 puts = 0;
        qint64 bytes = 0;
        qint64 firstRevision = 0; ///< the lowest revision among these puts
        qint64 lastRevision = 0;
    };

    explicit DeletedLedger(char separator);

    /// `time` is in milliseconds, and never goes back.
    void add(QByteArrayView folder, const Sum &sum, qint64 time);
    /// Returns what was put after `oldest` and then deleted, by folder, with the most bytes first. A Sum
    /// whose revisions span `oldest` counts in proportion.
    [[nodiscard]] std::vector<WriteRates::Deleted> deletedAfter(Position oldest) const;
    [[nodiscard]] size_t memoryUsage() const;

private:
    struct Period
    {
        qint64 began = 0;
        std::map<std::string, Sum, std::less<>> folders = {};

        void add(std::string_view folder, const Sum &sum);
    };

    [[nodiscard]] std::string_view parentOf(std::string_view folder) const;
    void mergeSmallFolders(Period &period) const;
    void joinTwoPeriods(qint64 time);

    char m_separator;
    std::vector<Period> m_periods; // the oldest first
};

} // namespace etcdscope
