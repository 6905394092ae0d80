// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/transfer/keysource.h"

#include <memory>

namespace etcdscope {

/// The keys of a file or a folder, in any ImportFormat. A worker reads each part when it is asked for.
class FileSource final : public KeySource
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FileSource)

public:
    explicit FileSource(const SourceChoice &choice);
    ~FileSource() override;

    /// The first part is empty: it stands for the facts. Without SourceChoice::stamp, it looks ahead until
    /// the prefix and ImportFacts::hasNested are certain.
    [[nodiscard]] Call<SharedPart> next() override;

private:
    struct Reading;

    std::shared_ptr<Reading> m_reading; // the worker's, while a call is under way
    StopSource m_stopSource;            // of the reader, which is kept between calls
};

} // namespace etcdscope
