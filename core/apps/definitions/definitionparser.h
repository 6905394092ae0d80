// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitions/appdefinition.h"

namespace etcdscope {

struct DefinitionError
{
    QString file = {};
    qsizetype line = 0;   ///< from 1; 0 = the file as a whole
    QString message = {}; ///< in English

    bool operator==(const DefinitionError &) const = default;
};

/// Reads the UTF-8 text of a definition. An unknown or repeated setting is an error, so that a typo never
/// turns a check off unnoticed.
[[nodiscard]] std::variant<SharedDefinition, DefinitionError> parseDefinition(const QByteArray &yaml,
                                                                              const QString &file = {});

} // namespace etcdscope
