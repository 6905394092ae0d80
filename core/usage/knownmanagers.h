// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"

#include <QByteArray>
#include <QObject>

#include <map>

namespace etcdscope {

class KeySpace;

/// Caches the last writer (the newest manager in `managedFields`) of a few Kubernetes objects.
class KnownManagers final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KnownManagers)

public:
    KnownManagers(KeySpace &keys, bool isFile);
    ~KnownManagers() override = default;

    /// Returns the cached manager, or empty. If necessary it starts a read, which may emit
    /// lastFieldManagerChanged().
    [[nodiscard]] QByteArray lastFieldManagerOf(const QByteArray &key);

signals:
    void lastFieldManagerChanged();

private:
    struct Known
    {
        QByteArray name;
        qint64 askedTime = 0;
        Call<QByteArray> call;
    };

    KeySpace &m_keys;
    const bool m_isFile;
    std::map<QByteArray, Known> m_known;
};

} // namespace etcdscope
