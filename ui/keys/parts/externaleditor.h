// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"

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
struct ExternalRecord;

/// Open in External Editor: the consent, and the bar above a value that is open elsewhere. It
/// owns one ExternalEdit for each such key, and recovers those of a crash. The view owns it.
class ExternalEditor final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ExternalEditor)

public:
    /// All are borrowed.
    ExternalEditor(Session &session, Link &link, OpenKey &key, KeyPage &page, const WriteTarget &target,
                   QObject *parent);

    /// Hands the value of the open key to the editor.
    void open();
    /// Reads all files. Returns how many have text that cannot be applied, and that close() would remove.
    [[nodiscard]] int collect();
    /// Reads all files a last time and removes them. Call it while the view is still whole.
    void close();

signals:
    /// For the status line.
    void noted(const QString &text);

private:
    struct Prepared;

    void confirm(Prepared prepared);
    void launch(const Prepared &prepared);
    bool startEditor(const QStringList &commandLine);
    void sayNotStarted();
    ExternalEdit *follow(const std::shared_ptr<ExternalFile> &file, const ExternalRecord &record);
    void end(ExternalEdit *edit);
    void release(const QByteArray &key);
    void recover();
    void update();
    void addButtons(ExternalEdit *edit);
    [[nodiscard]] ExternalEdit *editOf(const QByteArray &key) const;
    [[nodiscard]] bool outlivesTab(const ExternalEdit &edit) const;
    [[nodiscard]] QString owner() const;
    [[nodiscard]] static QString statusOf(const ExternalEdit &edit);

    Session &m_session;
    Link &m_link;
    OpenKey &m_key;
    KeyPage &m_page;
    const WriteTarget &m_target;
    MessageBar *m_status;
    MessageBar *m_failure;
    QList<ExternalEdit *> m_edits;
    const ExternalEdit *m_shown = nullptr; // in m_status
    QString m_recoveredOwner;
    Call<void> m_opening;
};

} // namespace etcdscope
