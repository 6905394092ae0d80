// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/write.h"
#include "ui/edit/review/changesetsheet.h"

#include <QByteArray>
#include <QString>

#include <vector>

namespace etcdscope {

class KeySpace;
class TimeToLiveField;

/// Sets or removes the TTL of several keys. It reads them first, and a key that changes after that is a
/// conflict.
class TimeToLiveSheet final : public ChangeSetSheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TimeToLiveSheet)

public:
    /// `keys` and `target` are borrowed, and outlive the sheet.
    TimeToLiveSheet(KeySpace &keys, WriteTarget &target, const std::vector<QByteArray> &names);

private:
    void checkKeys(const Result<std::vector<Entry>> &entries, const std::vector<QByteArray> &names);
    [[nodiscard]] Effect effect() const;
    [[nodiscard]] TimeToLive typedTimeToLive() const;
    void showCount();
    void writeKeys();
    void stageKeys();

    KeySpace &m_keys;
    TimeToLiveField *m_field;
    Call<std::vector<Entry>> m_reading;
    qint64 m_leased = 0; // keys that have a lease
    QString m_problem;
};

} // namespace etcdscope
