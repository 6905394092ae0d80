// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"

#include <QTimer>

#include <functional>
#include <vector>

namespace etcdscope {

/// After so many milliseconds without an answer, the next server is asked too (RFC 8305, section 5).
constexpr int AttemptDelay = 300;

template<class T> struct FirstAnswer
{
    size_t index = 0; ///< which of those asked gave the answer
    T value;
};

/// The work of askInTurn(). Deletes itself when it is done or cancelled.
template<class T> class TurnsOfAsking final : public QObject
{
public:
    using Ask = std::function<Call<T>(size_t index)>;

    static Call<FirstAnswer<T>> start(size_t count, Ask ask)
    {
        Q_ASSERT(count > 0);
        auto *const turns = new TurnsOfAsking(count, std::move(ask));
        const Promise<FirstAnswer<T>> promise = turns->m_promise;
        promise.onCancel([turns] { delete turns; });
        turns->askNext();
        return promise.call();
    }

private:
    TurnsOfAsking(size_t count, Ask ask)
        : m_ask(std::move(ask))
        , m_calls(count)
    {
        m_delay.setSingleShot(true);
        QObject::connect(&m_delay, &QTimer::timeout, this, [this] { askNext(); });
    }

    void askNext()
    {
        const size_t index = m_asked++;
        m_calls[index] = m_ask(index);
        m_calls[index].then(this, [this, index](Result<T> answer) { take(index, std::move(answer)); });
        if (m_asked < m_calls.size())
            m_delay.start(AttemptDelay);
        else
            m_delay.stop(); // it still runs if the one before has failed at once
    }

    void take(size_t index, Result<T> answer)
    {
        if (answer) {
            end(FirstAnswer<T>{index, std::move(*answer)});
            return;
        }
        if (index == 0)
            m_error = answer.error();
        if (++m_failed == m_calls.size())
            end(m_error);
        else if (m_asked < m_calls.size())
            askNext();
    }

    void end(Result<FirstAnswer<T>> result)
    {
        const Promise<FirstAnswer<T>> promise = m_promise;
        delete this;
        promise.finish(std::move(result));
    }

    Ask m_ask;
    std::vector<Call<T>> m_calls;
    Promise<FirstAnswer<T>> m_promise;
    QTimer m_delay;
    Error m_error; // of the first one asked
    size_t m_asked = 0;
    size_t m_failed = 0;
};

/// Asks `count` servers for the same thing, with `ask(0)`, `ask(1)` and so on. The next one is asked when one
/// has failed, or has not answered within AttemptDelay. The first success is the answer, and cancels all
/// other calls. When all have failed, the answer is the error of the first. `count` is at least 1.
template<class T>
[[nodiscard]] Call<FirstAnswer<T>> askInTurn(size_t count, std::function<Call<T>(size_t index)> ask)
{
    return TurnsOfAsking<T>::start(count, std::move(ask));
}

} // namespace etcdscope
