// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/datum.h"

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
    const char *unset = ""; ///< shown instead of an empty cell, such as "<none>"
};

/// The functions that compute cells. A path is dotted, and visits every element of a list. The object need
/// not be valid: a field of an unexpected type counts as not set.
namespace kubectlcells {

/// `paths` has alternatives, such as "a.b|c". Returns the text of the first field that is set.
[[nodiscard]] QByteArray textAt(const Datum &object, const QByteArray &paths);

// The cells in this group read their paths from KubectlColumn::argument.
KubectlColumn::Cell text;       ///< replaces each {path} by its field, or by `unset` if that is missing
KubectlColumn::Cell reference;  ///< like `text`, but empty if any field is missing
KubectlColumn::Cell count;      ///< the total number of elements or members at the paths
KubectlColumn::Cell truth;      ///< a boolean field as "True" or "False"
KubectlColumn::Cell labels;     ///< a map as "a=1,b=2"
KubectlColumn::Cell firstThree; ///< a list as "a,b,c + 2 more..."
KubectlColumn::Cell accessModes;
KubectlColumn::Cell age; ///< the negated Unix time, so that the youngest object sorts first

KubectlColumn::Cell owner;
KubectlColumn::Cell podReady;
KubectlColumn::Cell podStatus;
KubectlColumn::Cell podRestarts; ///< "COUNT.TIME", where TIME is the Unix time of the last restart
KubectlColumn::Cell jobStatus;
KubectlColumn::Cell jobCompletions;
KubectlColumn::Cell jobDuration; ///< in seconds; a negated start time while the Job is running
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
