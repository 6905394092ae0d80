// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

/// What the log says about a Txn. Every write of the v3 API is one, so the name of the method says little.
struct TxnNote
{
    enum class Kind {
        Put,    ///< its only write is one put
        Delete, ///< its only write is one delete
        Other,
    };

    Kind kind = Kind::Other;
    bool compareFailed = false; ///< the sender sets this when the answer has come
};

} // namespace etcdscope
