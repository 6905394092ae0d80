// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/appanalysis.h"

namespace etcdscope {

/// Fills in the value of `object`, its references without their targets, and the problems of its fields.
void readAppObject(AppObject &object, const AppAnalysis &analysis, const FormatRules &rules);

/// Returns a problem without a cause at this field, or at the object if it lacks the field.
[[nodiscard]] AppProblem placeOfField(const AppObject &object, const AppAnalysis &analysis,
                                      const FieldPath &field);

/// Turns `problem`, which lies at `text` in `value`, into one of whitespace around that text, with its fix.
/// Returns false if there is no such whitespace.
bool explainByWhitespace(Problem &problem, const QByteArray &value, const QByteArray &text);

} // namespace etcdscope
