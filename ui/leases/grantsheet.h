// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/sheet.h"

class QCheckBox;
class QLineEdit;

namespace etcdscope {

class TimeToLiveField;

/// Asks for the time to live and the id of a new lease.
class GrantSheet final : public Sheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(GrantSheet)

public:
    explicit GrantSheet(WriteTarget &target);

signals:
    /// `id` 0 = any.
    void accepted(qint64 seconds, qint64 id, bool keepsAlive);

protected:
    void confirm() override;
    [[nodiscard]] QString objection() const override;

private:
    [[nodiscard]] qint64 id() const;

    TimeToLiveField *m_timeToLive;
    QLineEdit *m_id;
    QCheckBox *m_keep;
};

} // namespace etcdscope
