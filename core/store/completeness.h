// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>

namespace etcdscope {

/// How reliable the keys of a store or an export are, best first. Unless they are Complete, a missing key may
/// still exist in the cluster, so nothing may be deleted because it is missing here.
enum class Completeness {
    Complete,
    Incomplete, ///< from a damaged database: these keys are correct, but others are missing
    Uncertain,  ///< these keys may have had other values, or may have been deleted
};

/// The value of the field "salvaged" in an export's header. Empty for Complete.
[[nodiscard]] inline const char *salvageMark(Completeness completeness)
{
    return completeness == Completeness::Complete     ? ""
           : completeness == Completeness::Incomplete ? "certain"
                                                      : "uncertain";
}

/// The inverse of salvageMark(). An unknown text counts as Uncertain.
[[nodiscard]] inline Completeness completenessOfMark(QByteArrayView mark)
{
    return mark.isEmpty()                      ? Completeness::Complete
           : mark == QByteArrayView("certain") ? Completeness::Incomplete
                                               : Completeness::Uncertain;
}

} // namespace etcdscope
