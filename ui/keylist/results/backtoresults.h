// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/framerow.h"

namespace etcdscope {

/// The row above a page that stands in the place of the results. It leads back to them.
class BackToResults final : public FrameRow
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(BackToResults)

public:
    /// It is hidden at first.
    explicit BackToResults(QWidget *parent);

signals:
    void clicked();
};

} // namespace etcdscope
