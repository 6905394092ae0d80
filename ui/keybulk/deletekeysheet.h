// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"
#include "ui/workspace/sheet.h"

#include <optional>

namespace etcdscope {

class KeySpace;
class UndoNote;

/// Asks whether to delete one key. DeleteSheet asks for several keys, and where a confirmation must be typed.
class DeleteKeySheet final : public Sheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DeleteKeySheet)

public:
    /// Both are borrowed and must outlive the sheet.
    DeleteKeySheet(KeySpace &keys, WriteTarget &target, QWidget *parent = nullptr);

    /// Asks about `key`, with the focus on Cancel. `seen` is the key as the person sees it. Without it the
    /// sheet reads the key first.
    void present(const QByteArray &key, const std::optional<Entry> &seen);

signals:
    /// `entry` is the state of the key that the sheet showed. It is empty when the user may not read the key.
    void confirmed(const QByteArray &key, const std::optional<etcdscope::Entry> &entry);

protected:
    [[nodiscard]] QString objection() const override { return m_objection; }
    void confirm() override { emit confirmed(m_key, m_entry); }

private:
    [[nodiscard]] bool hasStagedEdit() const;
    void showTitle();
    void offer(const std::optional<Entry> &entry);
    void refuse(const QString &reason);

    KeySpace &m_keys;
    QLabel *m_facts;
    UndoNote *m_undoNote;
    QPushButton *m_stage;
    QByteArray m_key;
    std::optional<Entry> m_entry;
    QString m_objection;
    Call<ReadResult> m_reading;
};

} // namespace etcdscope
