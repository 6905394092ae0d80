// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

#include <QWidget>

namespace etcdscope {

class AppPanel;
class KeySpace;
class PastTree;
class ValueChangeView;

/// Stands beside the tree of the past. It shows how the selected key has changed from then to now, or the
/// table of a selected app's folder.
class PastValuePanel final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PastValuePanel)

public:
    PastValuePanel(KeySpace &present, QWidget *parent);

    /// Null = there is no tree; otherwise it is borrowed until the next call.
    void setTree(PastTree *tree);
    void showKey(const QByteArray &key);
    /// Empty while no key is selected.
    [[nodiscard]] const QByteArray &key() const { return m_key; }

private:
    void showFolder(const QByteArray &folder);

    KeySpace &m_present;
    PastTree *m_tree = nullptr;
    ValueChangeView *m_view;
    AppPanel *m_app = nullptr; // takes the place of m_view for a folder of an app; it ends with the tree
    QByteArray m_key;
    Call<ReadResult> m_readingThen;
    Call<ReadResult> m_readingNow;
};

} // namespace etcdscope
