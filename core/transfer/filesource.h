// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/keysource.h"

#include <memory>

namespace etcdscope {

/// The keys of an exported file. A worker reads each part when it is asked for.
class FileSource final : public KeySource
{
    Q_OBJECT

public:
    explicit FileSource(const SourceChoice &choice);

    /// The first part is empty: it stands for the head.
    [[nodiscard]] Call<SharedPart> next() override;

private:
    struct Reading;

    const std::shared_ptr<Reading> m_reading; // the worker's, while a call is under way
};

} // namespace etcdscope
