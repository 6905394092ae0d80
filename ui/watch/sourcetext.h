// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/lists/listcell.h"

#include <QCoreApplication>

namespace etcdscope {

class EventSource;
struct KeyRange;

/// A watch or a replay in words.
struct SourceText
{
    Q_DECLARE_TR_FUNCTIONS(SourceText)

public:
    [[nodiscard]] static ListCell cell(const EventSource &source, bool notifies);
    /// Why it brings no events now, or not all; empty if nothing is wrong.
    [[nodiscard]] static QString problem(const EventSource &source);

private:
    [[nodiscard]] static QString name(const EventSource &source);
    [[nodiscard]] static QString rangeName(const KeyRange &range);
};

} // namespace etcdscope
