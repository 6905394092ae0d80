// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

#include <QObject>
#include <QTimer>

namespace etcdscope {

class KeyIndex;

/// Reads keys again whose time to live is over according to the index. Another client can renew a key's time
/// to live silently (features().quietRefresh). So an overdue key may still exist, or it has expired and the
/// watch will report that soon. Reads one key at a time, and each key at most once in some seconds. Owned by
/// the object that keeps the index up to date.
class ExpiryReader final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ExpiryReader)

public:
    ExpiryReader(KeyStore &store, KeyIndex &index, QObject *parent = nullptr);
    ~ExpiryReader() override;

    /// Starts to observe the keys in the index. Call this again when the index has changed.
    void start();
    void stop();

private:
    void schedule(qint64 delay);
    void readNext();
    void answered(const QByteArray &key, const Result<ReadResult> &result);

    KeyStore &m_store;
    KeyIndex &m_index;
    QTimer m_timer;
    qint64 m_due = 0; // when the timer fires; 0 = it is off
    std::vector<QByteArray> m_waiting;
    Call<ReadResult> m_reading;
};

} // namespace etcdscope
