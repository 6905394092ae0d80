// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>

namespace etcdscope {

/// How far the keys of a store or of an export can be relied on, best first. Unless they are Complete,
/// nothing may be concluded from the absence of a key, and nothing may be deleted because of it.
enum class Completeness {
    Complete,
    Incomplete, ///< the certain keys of a damaged database; others are missing
    Uncertain,  ///< these keys may have had other values, or may have been deleted
};

/// The member "salvaged" of an export's head. Empty for Complete.
[[nodiscard]] inline const char *salvageMark(Completeness completeness)
{
    return completeness == Completeness::Complete     ? ""
           : completeness == Completeness::Incomplete ? "certain"
                                                      : "uncertain";
}

/// A mark that is not known promises nothing.
[[nodiscard]] inline Completeness completenessOfMark(QByteArrayView mark)
{
    return mark.isEmpty()                      ? Completeness::Complete
           : mark == QByteArrayView("certain") ? Completeness::Incomplete
                                               : Completeness::Uncertain;
}

} // namespace etcdscope
