// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/valuedecoder.h"

namespace etcdscope {

// A new format is a file in this folder, a line here, and a place in valueDecoders().
extern const ValueDecoder kubernetesDecoder;
extern const ValueDecoder jsonDecoder;
extern const ValueDecoder pickleDecoder;
extern const ValueDecoder cborDecoder;
extern const ValueDecoder messagePackDecoder;
extern const ValueDecoder flatBuffersDecoder;
extern const ValueDecoder protobufDecoder;
extern const ValueDecoder yamlDecoder;
extern const ValueDecoder tomlDecoder;
extern const ValueDecoder xmlDecoder;
extern const ValueDecoder iniDecoder;
extern const ValueDecoder propertiesDecoder;
extern const ValueDecoder envDecoder;
extern const ValueDecoder textDecoder;
extern const ValueDecoder binaryDecoder;
extern const ValueDecoder kubernetesFieldsDecoder;
extern const ValueDecoder oidDecoder;
extern const ValueDecoder uuidDecoder;
extern const ValueDecoder timestampDecoder;
extern const ValueDecoder oidSetDecoder;
extern const ValueDecoder uuidSetDecoder;
extern const ValueDecoder stringSetDecoder;

/// Up to this size, recognising a format may walk through all bytes. A search meets millions of short values,
/// and a decoder that fails costs much more than the walk.
constexpr qsizetype longestWalkedValue = 1'024;

[[nodiscard]] inline ValueDecoder::Guess maybeIf(bool fits)
{
    return fits ? ValueDecoder::Guess::Maybe : ValueDecoder::Guess::No;
}

[[nodiscard]] inline ValueDecoder::Guess surelyIf(bool fits)
{
    return fits ? ValueDecoder::Guess::Surely : ValueDecoder::Guess::No;
}

} // namespace etcdscope
