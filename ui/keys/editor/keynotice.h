// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QObject>

class QWidget;

namespace etcdscope {

class EmptyView;
class Link;
class OpenKey;
class SimilarNames;
class WriteTarget;

/// Says why the open key has no value to show: it is loading, is gone, never existed, or cannot be read.
/// Offers the next step, and similar names for a key that does not exist. The key page owns it.
class KeyNotice final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyNotice)

public:
    /// All are borrowed. `key` is of `link`.
    KeyNotice(OpenKey &key, WriteTarget &target, Link &link, QWidget &page);

    /// The page shows it in place of the editor.
    [[nodiscard]] EmptyView &view() const { return *m_view; }
    /// Makes view() describe the present state of the key.
    void updateText();
    /// Searches for similar names if the key does not exist and was not deleted. Otherwise removes them.
    void updateSimilarNames();

signals:
    /// The user wants to create the key, or to write it without reading it.
    void createRequested(const QByteArray &key);

private:
    [[nodiscard]] bool mayWriteUnread() const;
    void takeNextStep();
    void showSimilarNames();

    OpenKey &m_key;
    WriteTarget &m_target;
    const bool m_hasLog; // of a data directory, where a key that is gone may still be found
    EmptyView *m_view;
    SimilarNames *m_similar;
};

} // namespace etcdscope
