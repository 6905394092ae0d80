// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v2/keysapi.h"
#include "core/client/v2/serverapi.h"
#include "core/store/keystore.h"

#include <QObject>

namespace etcdscope {

/// Makes one change by the v2 API. If the server can compare everything that is needed, one request is
/// enough. Otherwise the key is read, and then written under the condition that its index is still the same.
/// If somebody else has changed the key in between, nothing was written, and the V2Commit starts again, at
/// most eight times. A write whose outcome is unknown is never repeated. The object deletes itself when it
/// has answered or its call was dropped.
class V2Commit final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(V2Commit)

public:
    [[nodiscard]] static Call<TransactionResult> run(const v2::KeysApi &keys, const Transaction &transaction,
                                                     QObject *parent);

private:
    V2Commit(const v2::KeysApi &keys, const Transaction &transaction, QObject *parent);

    void begin();
    void askVersion();
    void act();
    [[nodiscard]] const PutStep *put() const { return std::get_if<PutStep>(&m_transaction.success.front()); }
    [[nodiscard]] const RemoveStep &remove() const
    {
        return std::get<RemoveStep>(m_transaction.success.front());
    }
    [[nodiscard]] bool isOneRequest() const;
    void send();
    void read();
    void wasRead(const Result<v2::KeysAnswer> &answer);
    void putOver(const std::optional<Entry> &entry);
    void putDirectory(bool exists);
    void removeWhat(const std::optional<Entry> &entry);
    void write(Call<v2::KeysAnswer> call);
    void written(const Result<v2::KeysAnswer> &answer);
    void writeFailed(const Error &error);
    void refused();
    void nothingToDo();
    void finish(Result<TransactionResult> result);

    v2::KeysApi m_keys;
    Transaction m_transaction;
    QByteArray m_key; ///< a directory's key ends with '/'
    bool m_isDirectory = false;
    Promise<TransactionResult> m_promise;
    Call<v2::ServerVersion> m_version;
    Call<v2::KeysAnswer> m_call;
    Position m_readAt; ///< invalid: the key was not read before the write
    int m_attempts = 0;
};

} // namespace etcdscope
