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
    /// The encoded objects. If a key occurs twice, each entry is one version of it, oldest first.
    std::vector<SampleKey> keys = {};
    /// The keys of the namespace "staging". They are deleted after `keys` are written.
    QByteArrayList deletedKeys = {};
};

[[nodiscard]] SampleCluster sampleCluster();
[[nodiscard]] QByteArray sampleEncryptionConfiguration();

} // namespace etcdscope
