// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/coding.h"

#include <bit>

namespace etcdscope {

// MessagePack and CBOR have floats of several widths, and a reader may insist on one. So an edited float
// keeps the width of the float that it replaces. `float64(0.1)` in the notation asks for a wider one.

/// The number inside `float64(…)`; null if `datum` is anything else.
[[nodiscard]] inline const Datum *widenedFloat(const Datum &datum)
{
    return datum.hasTag("float64") && datum.items.size() == 1 && datum.items[0].toDouble() ? &datum.items[0]
                                                                                           : nullptr;
}

/// The bits of the float32 that is exactly this number, or that is shown as this number, such as 0.1.
[[nodiscard]] inline std::optional<quint64> float32Bits(const Datum &number)
{
    const std::optional<quint64> bits = number.toFloatBits(4);
    const auto narrow = std::bit_cast<float>(quint32(bits.value_or(0)));
    return bits && (number.toDouble() == narrow || Datum::ofFloat(narrow) == number) ? bits : std::nullopt;
}

/// Whether decoding gave back the float `wanted`, allowing for `float64(…)` and for rounding to float32.
[[nodiscard]] inline bool isSameFloat(const Datum &wanted, const Datum &read)
{
    if (const Datum *const wide = widenedFloat(wanted))
        return read.kind == Datum::Kind::Float && wide->toFloatBits(8) == read.toFloatBits(8);
    const std::optional<quint64> bits =
        wanted.kind == Datum::Kind::Float ? float32Bits(wanted) : std::nullopt;
    return bits && Datum::ofFloat(std::bit_cast<float>(quint32(*bits))) == read;
}

/// Sets the error TooPrecise in `coding`. Returns an empty array, which the encoder can return directly.
inline QByteArray refuseAsTooPrecise(Coding &coding, const Datum &wanted)
{
    if (coding.ok()) {
        coding.refuse(wanted);
        coding.error->problem = DecodingProblem::TooPrecise;
    }
    return {};
}

} // namespace etcdscope
