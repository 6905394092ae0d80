// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

#include <array>
#include <memory>

class QAction;
class QBoxLayout;

namespace etcdscope {

class StatusPanel;
struct MemberFiles;

/// Whether the data directory has the keys at this revision: it is neither compacted nor in the future.
[[nodiscard]] bool canShowRevision(const MemberFiles &files, qint64 revision);

/// The three status cards of a data directory: its database, its WAL, and the recoverable data.
class MemberCards final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MemberCards)

public:
    MemberCards(std::shared_ptr<const MemberFiles> files, QAction *saveSnapshot, QWidget *parent);

    /// If narrow, the cards are stacked vertically, one line each.
    void setNarrow(bool isNarrow);

signals:
    void revisionRequested(qint64 revision);

private:
    const std::shared_ptr<const MemberFiles> m_files;
    QBoxLayout *m_row;
    std::array<StatusPanel *, 3> m_cards = {};
    QList<QWidget *> m_lines; // the separators between the cards
};

} // namespace etcdscope
