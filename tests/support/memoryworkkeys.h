// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/storage/workkeysource.h"

#include <utility>
#include <vector>

namespace etcdscope {

/// A keychain with one key, which it hands out in the next turn of the event loop.
class MemoryWorkKeys final : public WorkKeySource
{
public:
    enum class State {
        Open,
        Absent,
        Locked,
        Slow, ///< answers after open()
    };

    WorkKey key = WorkKey::generate();
    State state = State::Open;
    int requests = 0;

    [[nodiscard]] Call<void> loadKeyFromKeychain(const QUuid &id) override
    {
        return id == key.id() ? loadOrCreateEncryptionKey()
                              : answered<void>(Error{.kind = ErrorKind::NotFound});
    }
    [[nodiscard]] Call<void> loadOrCreateEncryptionKey() override
    {
        ++requests;
        if (state == State::Absent || state == State::Locked)
            return answered<void>(Error{});
        if (state == State::Open)
            QMetaObject::invokeMethod(
                this, [this] { open(); }, Qt::QueuedConnection);
        return m_waiting.emplace_back().call();
    }
    [[nodiscard]] bool isKeychainLocked() const override { return state == State::Locked; }
    [[nodiscard]] Call<void> unlockKeychain() override
    {
        open();
        return answered<void>({});
    }
    void open()
    {
        state = State::Open;
        add(key);
        for (const Promise<void> &promise : std::exchange(m_waiting, {}))
            promise.finish({});
    }

private:
    std::vector<Promise<void>> m_waiting;
};

} // namespace etcdscope
