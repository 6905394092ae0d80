// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/edit/write.h"
#include "ui/workspace/effectsheet.h"

#include <QByteArray>
#include <QString>

#include <vector>

namespace etcdscope {

class KeySpace;
class TimeToLiveField;

/// Sets or removes the TTL of several keys. It reads them first, and a key that changes after that is not
/// written. The write goes on without the sheet.
class TimeToLiveSheet final : public EffectSheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TimeToLiveSheet)

public:
    /// `keys` and `target` are borrowed, and outlive the sheet.
    TimeToLiveSheet(KeySpace &keys, WriteTarget &target, const std::vector<QByteArray> &names);

signals:
    /// The writes were started or staged, so the sheet can be closed.
    void finished();
    /// Their outcome, as a sentence. It comes as long as the sheet exists.
    void reported(const QString &text, bool isComplete);

private:
    void checkKeys(const Result<std::vector<Entry>> &entries, const std::vector<QByteArray> &names);
    [[nodiscard]] Effect effect() const;
    [[nodiscard]] std::vector<Write> plannedWrites() const;
    void writeKeys();
    void stageKeys();

    KeySpace &m_keys;
    TimeToLiveField *m_field;
    Call<std::vector<Entry>> m_reading;
    std::vector<Entry> m_entries;
    QString m_problem;
};

} // namespace etcdscope
