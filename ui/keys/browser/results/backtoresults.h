// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/layout/framerow.h"

namespace etcdscope {

/// A row with a "Back to List" button. It is shown above a page that covers the search results.
class BackToResults final : public FrameRow
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(BackToResults)

public:
    explicit BackToResults(QWidget *parent);

signals:
    void clicked();
};

} // namespace etcdscope
