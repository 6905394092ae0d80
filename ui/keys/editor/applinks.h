// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QPointer>
#include <QWidget>

#include <array>

class QLabel;
class QPushButton;

namespace etcdscope {

class AppReader;
class KeySpace;
class MenuButton;

/// A line of links to the app objects that a key refers to, and that refer to it. Hidden while it is empty.
class AppLinks final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AppLinks)

public:
    AppLinks(KeySpace &keys, QWidget *parent);

    /// `key` may also be a folder that is an app object. This does not start detecting the key's app.
    void setKey(const QByteArray &key);

signals:
    /// The key's app was recognized or turned off, or its keys have changed.
    void appChanged();

private:
    struct Group
    {
        QLabel *title = nullptr;
        std::array<QPushButton *, 3> buttons = {};
        MenuButton *more = nullptr;
        QList<std::pair<QByteArray, QByteArray>> links = {}; ///< name and key; may be fewer than `count`
        qsizetype count = 0;
    };

    void connectToReader();
    void refresh();
    void openLink(const QByteArray &key);

    KeySpace &m_keys;
    QByteArray m_key;
    QPointer<AppReader> m_reader;
    Group m_targets;
    Group m_users;
    QLabel *m_unchecked;
};

} // namespace etcdscope
