// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/decodingerror.h"

#include <algorithm>
#include <cstring>

namespace etcdscope {

DecodingError errorInText(DecodingProblem problem, qsizetype offset, const QByteArray &text)
{
    DecodingError error{problem, offset, 1, 1};
    const char *const begin = text.constData();
    const char *const end = begin + offset;
    const char *lineStart = begin;
    const char lineEnd = text.contains('\n') ? '\n' : '\r';
    while (const void *newline = std::memchr(lineStart, lineEnd, size_t(end - lineStart))) {
        lineStart = static_cast<const char *>(newline) + 1;
        ++error.line;
    }
    error.column += std::count_if(lineStart, end, [](char c) { return (uchar(c) & 0xc0) != 0x80; });
    return error;
}

} // namespace etcdscope
