// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"

#include <QList>
#include <QObject>

#include <memory>

namespace etcdscope {

class ExternalEdit;
class ExternalFile;
class KeyPage;
class Link;
class MessageBar;
class OpenKey;
class Session;
class WriteTarget;
struct Entry;
struct ExternalRecord;

/// Implements Open in External Editor: it asks for consent, and shows a status bar above the value. It owns
/// one ExternalEdit per externally opened key, and recovers such edits after a crash. The view owns it.
class ExternalEditor final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ExternalEditor)

public:
    ExternalEditor(Session &session, Link &link, OpenKey &key, KeyPage &page, QWidget &panel,
                   const WriteTarget &target, QObject *parent);

    void open();
    /// Opens a read-only copy of a version of any key. Its file is never read back, and stays until close().
    void openReadOnly(const Entry &version);
    /// Reads all files. Returns how many have text that cannot be applied, and that close() would remove.
    [[nodiscard]] int countEditsAtRisk();
    /// Applies and removes all files, except where outlivesTab(). Call it before the view is destroyed.
    void close();

signals:
    void statusMessageRequested(const QString &text);

private:
    struct Prepared;

    void prepareOnWorker(Prepared prepared);
    void confirmAndLaunch(Prepared prepared);
    void launch(const Prepared &prepared);
    void launchReadOnly(const Prepared &prepared);
    bool writeFile(const Prepared &prepared);
    bool startEditor(const Prepared &prepared);
    void showFailure(const Prepared &prepared, const QString &text);
    [[nodiscard]] static QString startFailureText();
    ExternalEdit *addEdit(const std::shared_ptr<ExternalFile> &file, const ExternalRecord &record);
    void endEdit(ExternalEdit *edit);
    void endEditOfClosedTab(const QByteArray &key);
    void recoverEdits();
    void updateStatusBar();
    void addButtons(ExternalEdit *edit);
    [[nodiscard]] ExternalEdit *editOf(const QByteArray &key) const;
    [[nodiscard]] bool outlivesTab(const ExternalEdit &edit) const;
    [[nodiscard]] QString recoveryOwnerId() const;
    [[nodiscard]] static QString statusOf(const ExternalEdit &edit);

    Session &m_session;
    Link &m_link;
    OpenKey &m_key;
    KeyPage &m_page;
    QWidget &m_panel; // shows the page, or what covers it
    const WriteTarget &m_target;
    MessageBar *m_status;
    MessageBar *m_failure;
    QList<ExternalEdit *> m_edits;
    QList<std::shared_ptr<ExternalFile>> m_readOnlyFiles;
    const ExternalEdit *m_shown = nullptr; // the edit that m_status describes
    QString m_recoveredOwner;
    Call<void> m_opening;
};

} // namespace etcdscope
