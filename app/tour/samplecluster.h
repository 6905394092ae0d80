// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/playground/sampledata.h"

#include <QByteArray>
#include <QByteArrayList>

#include <vector>

namespace etcdscope {

/// The playground's Kubernetes cluster, from resources/playground-cluster.
struct SampleCluster
{
    /// As an API server stores them. A key that occurs twice has these versions, in this order.
    std::vector<SampleKey> keys = {};
    /// Those of the namespace staging, which are deleted afterwards.
    QByteArrayList deletedKeys = {};
};

[[nodiscard]] SampleCluster sampleCluster();
/// The text of the file that decrypts its Secrets.
[[nodiscard]] QByteArray sampleEncryptionConfiguration();

} // namespace etcdscope
