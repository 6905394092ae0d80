// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"

#include <QByteArray>

#include <map>
#include <optional>

namespace etcdscope {

class RawFile;

/// Whether a member's .snap file matches its checksum. Blocks.
[[nodiscard]] bool snapFileMatchesChecksum(const RawFile &file, const StopToken &stop);

/// The v2 store in a .snap file.
struct SnappedStore
{
    std::map<QByteArray, QByteArray> members = {}; ///< in the format of the database's bucket "members"
    bool hasKeys = false;
};

/// `bytes` are a whole .snap file. Empty if it is malformed or has no members. Does not verify the checksum.
[[nodiscard]] std::optional<SnappedStore> parseSnapFile(QByteArrayView bytes);

} // namespace etcdscope
