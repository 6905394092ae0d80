// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/valuedecoder.h"

namespace etcdscope {

/// Handles the secrets in values that are copied to the clipboard or saved to a file. For Purpose::Reading,
/// it masks them as on the screen. Purpose::Data stays exact, and the values with secrets are counted to warn
/// the user. It is a plain value that a worker can own.
class ValueExit final
{
public:
    enum class Purpose { Data, Reading };

    ValueExit() = default;
    explicit ValueExit(Purpose purpose)
        : m_purpose(purpose)
    {
    }

    /// Counts an unmasked value as exposed if it has a secret. `encoding` has the key and the rules.
    void countIfSecret(const QByteArray &value, const Encoding &encoding);
    /// Masks `value` for Purpose::Reading, unless the user has revealed all secrets. Otherwise counts it.
    void maskOrCountSecrets(DecodedValue &value, const QByteArray &bytes, const Encoding &encoding);

    /// The number of values that were copied or saved with unmasked secrets.
    [[nodiscard]] qint64 exposedSecretValueCount() const { return m_exposed; }
    [[nodiscard]] qint64 maskedCount() const { return m_masked; }

private:
    Purpose m_purpose = Purpose::Data;
    qint64 m_exposed = 0;
    qint64 m_masked = 0;
};

} // namespace etcdscope
