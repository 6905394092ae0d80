// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitions/appanalysis.h"

namespace etcdscope {

/// Parses `object`, and fills in its value, its field problems, and its references (still unresolved).
void readAppObject(AppObject &object, const AppAnalysis &analysis, const FormatRules &rules);

/// Returns a Problem that only has a location: `field`, or the object's first key if the field is missing.
[[nodiscard]] AppProblem placeOfField(const AppObject &object, const AppAnalysis &analysis,
                                      const FieldPath &field);

/// If `text` has leading or trailing whitespace, turns `problem` into a whitespace problem with a fix that
/// trims it, and returns true. `text` is the part of `value` that `problem` points at.
bool explainByWhitespace(Problem &problem, const QByteArray &value, const QByteArray &text);

} // namespace etcdscope
