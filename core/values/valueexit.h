// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/valuedecoder.h"

namespace etcdscope {

/// Values leave the program through this, to the clipboard or to a file. Text for reading gets the masks of
/// the screen. Data stays exact, and the user is told how many values have secrets. A plain value that a
/// worker can own.
class ValueExit final
{
public:
    enum class Purpose { Data, Reading };

    ValueExit() = default;
    explicit ValueExit(Purpose purpose)
        : m_purpose(purpose)
    {
    }

    /// For a value that leaves as it is. `encoding` has the key and the rules.
    void passExact(const QByteArray &value, const Encoding &encoding);
    /// For the fields of a value. Masks them if they are for reading, unless the user has revealed all
    /// secrets.
    void pass(DecodedValue &value, const QByteArray &bytes, const Encoding &encoding);

    /// Values that have left with secrets in the clear.
    [[nodiscard]] qint64 exposed() const { return m_exposed; }
    /// Values that have left with masks.
    [[nodiscard]] qint64 masked() const { return m_masked; }

private:
    Purpose m_purpose = Purpose::Data;
    qint64 m_exposed = 0;
    qint64 m_masked = 0;
};

} // namespace etcdscope
