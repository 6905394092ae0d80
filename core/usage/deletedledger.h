// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"
#include "core/usage/writerates.h"

#include <QByteArrayView>

#include <cstddef>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace etcdscope {

/// Sums up, by folder, the values of keys that were deleted. Memory is bounded: small folders go into their
/// parents, and old times are told apart less finely.
class DeletedLedger final
{
public:
    struct Sum
    {
        qint64 keys = 0;
        qint64 puts = 0;
        qint64 bytes = 0;
        qint64 firstRevision = 0; ///< of the puts
        qint64 lastRevision = 0;
    };

    explicit DeletedLedger(char separator);

    /// `time` is in milliseconds, and never goes back.
    void add(QByteArrayView folder, const Sum &sum, qint64 time);
    /// The most bytes first. The puts of a sum count as evenly spread over its revisions.
    [[nodiscard]] std::vector<WriteRates::Deleted> after(Position oldest) const;
    [[nodiscard]] size_t memoryUsage() const;

private:
    struct Period
    {
        qint64 began = 0;
        std::map<std::string, Sum, std::less<>> folders = {};

        void add(std::string_view folder, const Sum &sum);
    };

    [[nodiscard]] std::string_view parentOf(std::string_view folder) const;
    void shorten(Period &period) const;
    void joinTwoPeriods(qint64 time);

    char m_separator;
    std::vector<Period> m_periods; // the oldest first
};

} // namespace etcdscope
