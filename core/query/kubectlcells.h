// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/datum.h"

#include <QByteArray>

namespace etcdscope {

/// A row of kubectlcolumns.inc.
struct KubectlColumn
{
    using Cell = QByteArray(const Datum &object, const KubectlColumn &column);

    const char *kind = "";
    const char *heading = "";
    Cell *cell = nullptr;
    const char *argument = "";
    const char *unset = ""; ///< stands for an empty cell
};

/// The functions that make cells. A path has dots between its names, and goes through lists. They take any
/// datum: a field of another type counts as not set.
namespace kubectlcells {

/// The first of the fields "a.b|c" that is set.
[[nodiscard]] QByteArray textAt(const Datum &object, const QByteArray &paths);

// These use the argument.
KubectlColumn::Cell text;       ///< fills in the braces, each with `unset` if need be
KubectlColumn::Cell reference;  ///< the same, but empty unless all are set
KubectlColumn::Cell count;      ///< of the elements or members of all paths
KubectlColumn::Cell truth;      ///< "True" or "False"
KubectlColumn::Cell labels;     ///< "a=1,b=2"
KubectlColumn::Cell firstThree; ///< "a,b,c + 2 more..."
KubectlColumn::Cell accessModes;
KubectlColumn::Cell age; ///< the seconds since 1970 with a minus, so that the youngest sorts first

KubectlColumn::Cell owner;
KubectlColumn::Cell podReady;
KubectlColumn::Cell podStatus;
KubectlColumn::Cell podRestarts; ///< their number, and after a dot the time of the last one
KubectlColumn::Cell jobStatus;
KubectlColumn::Cell jobCompletions;
KubectlColumn::Cell jobDuration; ///< seconds; as age() while the Job runs
KubectlColumn::Cell balancerAddresses;
KubectlColumn::Cell externalAddresses;
KubectlColumn::Cell servicePorts;
KubectlColumn::Cell endpoints;
KubectlColumn::Cell ingressPorts;
KubectlColumn::Cell nodeStatus;
KubectlColumn::Cell nodeRoles;
KubectlColumn::Cell volumeStatus;
KubectlColumn::Cell claimCapacity;
KubectlColumn::Cell eventObject;

} // namespace kubectlcells

} // namespace etcdscope
