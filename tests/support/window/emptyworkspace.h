// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/workspace.h"

namespace etcdscope::testing {

/// A page for a part that is tested alone, and calls Workspace::lead() or say().
class EmptyWorkspace final : public Workspace
{
public:
    [[nodiscard]] QString title() const override { return {}; }
    void focusFirst() override {}
};

} // namespace etcdscope::testing
