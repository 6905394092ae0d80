// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/rangescan.h"
#include "core/maintenance/spaceusage.h"
#include "ui/cluster/maintenance/toolpage.h"
#include "ui/widgets/listcell.h"

#include <QHash>
#include <QTimer>

#include <optional>

class QAction;
class QButtonGroup;
class QLabel;
class QProgressBar;
class QPushButton;

namespace etcdscope {

class GroupedList;
class Link;

/// "What takes the space?": folders by size, the largest keys and the most written ones, all at one revision.
class SpacePage final : public ToolPage
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SpacePage)

public:
    /// Both are borrowed.
    SpacePage(Link &link, QAction *back);

    /// Reads the keys that the link shows, with their values. Does nothing while it reads already.
    void count();
    [[nodiscard]] bool isCounting() const { return m_scan.isActive(); }

private:
    enum View { Folders, Largest, MostWritten };

    void buildTools();
    void refresh();
    [[nodiscard]] QString explanation() const;
    [[nodiscard]] ListCell cell(const QByteArray &id, int column) const;
    [[nodiscard]] bool isFolder(const QByteArray &name) const;
    void openFolder(const QByteArray &prefix);
    void showInKeys();

    Link &m_link;
    RangeScan m_scan;
    SpaceUsage m_usage;
    std::optional<Error> m_error;
    bool m_isComplete = false;
    bool m_hasAllKeys = false;
    QByteArray m_folder;
    QHash<QByteArray, SpaceUsage::Item> m_rows; // by id: a sign, then the name
    QTimer m_soon;
    QProgressBar *m_progress;
    QButtonGroup *m_views;
    QPushButton *m_up = nullptr;
    QLabel *m_place = nullptr;
    GroupedList *m_list;
    QPushButton *m_show;
    QPushButton *m_again;
    QPushButton *m_stop;
};

} // namespace etcdscope
