// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/keyhistory.h"
#include "ui/keys/history/changesource.h"

#include <QTimer>

#include <memory>
#include <optional>
#include <vector>

class QWidget;

namespace etcdscope {

class OpenKey;
class OutcomeMatching;
struct MemberFiles;

/// The versions of the open key. In a store without history, it has those of the journal and those that the
/// tab has seen. In a data directory, it goes on into the write-ahead log.
class KeyChangeSource final : public ChangeSource
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyChangeSource)

public:
    /// It reads only while `view` is visible. `files` and `matching` are null except in a data directory. The
    /// references and `matching` are borrowed.
    KeyChangeSource(OpenKey &key, std::shared_ptr<const MemberFiles> files, OutcomeMatching *matching,
                    QWidget &view);
    ~KeyChangeSource() override;

    [[nodiscard]] const std::vector<KeyVersion> &changes() const override { return m_versions; }
    [[nodiscard]] bool isReading() const override { return !m_isRead && !m_error; }
    [[nodiscard]] HistorySpan span() const override { return m_history->span(); }
    [[nodiscard]] Status status(const Wanted &wanted) const override;
    void followLink(const Wanted &wanted) override;
    [[nodiscard]] QList<Fact> facts() const override;
    [[nodiscard]] size_t initialPlace() const override;
    void refresh() override;
    [[nodiscard]] LogHistory *log() const override { return m_log.get(); }

private:
    void start();
    void read();
    void setStoredVersions(const std::vector<Entry> &stored, qint64 oldest);

    OpenKey &m_key;
    QWidget &m_view;
    std::unique_ptr<KeyHistory> m_history;
    std::unique_ptr<LogHistory> m_log;
    std::vector<KeyVersion> m_versions;
    bool m_isRead = false;
    std::optional<Error> m_error; // of the last reading
    QTimer m_again;
};

} // namespace etcdscope
