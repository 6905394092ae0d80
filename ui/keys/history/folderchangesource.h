// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/folderhistory.h"
#include "ui/keys/history/changesource.h"

#include <memory>

namespace etcdscope {

class Link;

/// The changes of a folder, or of all keys, from a FolderHistory.
class FolderChangeSource final : public ChangeSource
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FolderChangeSource)

public:
    /// Starts at once. `link` is borrowed.
    FolderChangeSource(Link &link, const QByteArray &folder);

    [[nodiscard]] const std::vector<KeyVersion> &changes() const override { return m_history->changes(); }
    [[nodiscard]] bool isReading() const override { return m_history->isReading(); }
    [[nodiscard]] HistorySpan span() const override { return m_history->span(); }
    [[nodiscard]] qint64 startRevision() const override;
    [[nodiscard]] Status status(const Wanted &wanted) const override;
    void followLink(const Wanted &wanted) override;
    [[nodiscard]] bool isCostly() const override { return m_hasReadFurther; }

private:
    void start();
    [[nodiscard]] qint64 nextStart(const Wanted &wanted) const;

    Link &m_link;
    std::unique_ptr<FolderHistory> m_history;
    bool m_hasReadFurther = false;
};

} // namespace etcdscope
