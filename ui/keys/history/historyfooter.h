// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/history/restoresheet.h"

#include <QWidget>

class QPushButton;

namespace etcdscope {

class CutLabel;
class FrameRow;
class HistoryList;
class Link;
class NoteLine;
class OpenKey;
class OpenTabs;
class RecoveredKeysBar;

/// The buttons for the selected changes of a HistoryList. In a data directory, nothing can be written. There
/// it describes the request in the WAL instead, and offers its value to an open cluster.
class HistoryFooter final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HistoryFooter)

public:
    /// All are borrowed. `key` is the open key, which is the scope of a key's History.
    HistoryFooter(Link &link, OpenKey &key, OpenTabs &openTabs, HistoryList &list, QWidget *parent);

signals:
    void restoreRequested(const etcdscope::RestoreRequest &request);

private:
    void updateButtons();
    [[nodiscard]] QString whyNotRestore() const;
    void showWalRequest();
    void browse();
    void request(bool isRevert);

    KeySpace &m_keys;
    OpenKey &m_key;
    HistoryList &m_list;
    FrameRow *m_buttons;
    CutLabel *m_effect;
    QPushButton *m_browse;
    QPushButton *m_restore;
    QPushButton *m_revert;
    NoteLine *m_request = nullptr; // these two only in a data directory
    RecoveredKeysBar *m_recovered = nullptr;
};

} // namespace etcdscope
