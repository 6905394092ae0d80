// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health.h"

#include <QLabel>

namespace etcdscope {

class VerdictLabel final : public QLabel
{
public:
    VerdictLabel(const QString &name, QWidget *parent);

    void showHealth(const Health &health);
};

} // namespace etcdscope
