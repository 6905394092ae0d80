// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/keystore.h"
#include "ui/keys/tree/keytarget.h"

#include <QWidget>

#include <optional>

namespace etcdscope {

class KeyFacts;
class KeySpace;
class MessageBar;
class Remark;
class TimeToLivePanel;
class WriteTarget;

/// What a directory that exists by itself adds to the page of a folder: its index and its TTL. The widget is
/// a part of the row of facts. The page places notices().
class DirectoryPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DirectoryPage)

public:
    /// All are borrowed and outlive this.
    DirectoryPage(KeySpace &keys, WriteTarget &target, QWidget *parent);

    void showDirectory(const KeyTarget &directory);
    /// Something has changed in the key space; does nothing for another directory.
    void updateDirectory(const KeyTarget &directory);
    /// Something else is shown now.
    void leave();
    [[nodiscard]] QList<MessageBar *> notices() const;

private:
    void read();
    void received(const Result<ReadResult> &result);
    void showFacts();
    /// What the tree knows of it, to see that it has changed: revision and end of life.
    [[nodiscard]] std::pair<qint64, qint64> known() const;

    KeySpace &m_keys;
    QByteArray m_directory;
    std::optional<Entry> m_entry;
    bool m_isRead = false;
    std::pair<qint64, qint64> m_known;
    Call<ReadResult> m_reading;
    KeyFacts *m_facts;
    TimeToLivePanel *m_timeToLive;
    MessageBar *m_message;
    Remark *m_contents;
};

} // namespace etcdscope
