// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/idle.h"
#include "tests/support/waiting.h"

#include <QByteArray>

#include <functional>
#include <utility>

namespace etcdscope {

/// A claim that a window shows something. It is checked when it is used as a bool:
///
///     QVERIFY(w->says("title", "3 keys"));  // waits until it is so
///     QVERIFY(!w->says("title", "failed")); // waits until the window is idle, and then looks
///
/// If it fails, it logs what the window showed. Inside another wait, such as ETCDSCOPE_SOON, it looks once.
class [[nodiscard]] Claim final
{
public:
    Claim(std::function<bool()> isShown, std::function<QByteArray()> describe)
        : m_isShown(std::move(isShown))
        , m_describe(std::move(describe))
    {
    }
    /// The claim that the text which `read` returns contains `wanted`. A null text contains nothing.
    static Claim ofText(const QByteArray &name, const std::function<QByteArray()> &read, QByteArray wanted)
    {
        return {[read, wanted = std::move(wanted)] {
                    const QByteArray text = read();
                    return !text.isNull() && text.contains(wanted);
                },
                [name, read] { return name + (read().isNull() ? " is not shown" : " says: " + read()); }};
    }

    /// Looks once. For a test that branches, or that checks a moment while work is in flight.
    [[nodiscard]] bool holdsNow() const { return m_isShown() != m_isDenied; }

    operator bool() const // NOLINT(google-explicit-constructor): helpers return claims as bools
    {
        if (detail::isWaiting) {
            const bool holds = holdsNow();
            if (!holds && detail::describeLastLook)
                *detail::describeLastLook = m_describe;
            return holds;
        }
        if (!m_isDenied)
            return soon([this] { return bool(*this); });
        waitUntilIdle();
        const bool holds = holdsNow();
        if (!holds)
            qInfo("%s", m_describe().constData());
        return holds;
    }
    Claim operator!() const
    {
        Claim opposite = *this;
        opposite.m_isDenied = !m_isDenied;
        return opposite;
    }
    bool operator==(bool isExpected) const { return isExpected ? *this : !*this; }

private:
    std::function<bool()> m_isShown;
    std::function<QByteArray()> m_describe;
    bool m_isDenied = false;
};

} // namespace etcdscope
