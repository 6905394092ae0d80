// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>

namespace etcdscope {

/// A text as people paste it. The tests only read it, and connect to nothing.
struct PastedText
{
    const char *name;
    const char *text;
    const char *result;           ///< the fields and notes, as tst_pastedtexts.cpp writes them
    const char *unused = nullptr; ///< phrases, then "line N" for each line; null = not compared
};

[[nodiscard]] QList<PastedText> pastedTexts();

} // namespace etcdscope
