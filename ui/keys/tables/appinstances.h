// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QPointer>
#include <QTreeWidget>

namespace etcdscope {

class AppReader;
class KeySpace;

/// Lists the apps whose folders are directly in one folder, each with its state. It is hidden unless there
/// are several, and reads their keys only while it is visible.
class AppInstances final : public QTreeWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AppInstances)

public:
    /// Each app is read whole, so only this many get a state.
    static constexpr int maxJudged = 200;

    AppInstances(KeySpace &keys, QWidget *parent);

    void setFolder(const QByteArray &folder);

signals:
    void folderRequested(const QByteArray &folder);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void listInstances();
    void followReaders(bool follows);
    void showState(int row, const AppReader &reader);

    KeySpace &m_keys;
    QByteArray m_folder;
    QByteArrayList m_roots; // of the rows
    QList<QPointer<AppReader>> m_readers;
};

} // namespace etcdscope
