// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"

#include <QList>
#include <QObject>

#include <memory>

namespace etcdscope {

class ExternalEdit;
class ExternalFile;
class KeySpaceView;
class MessageBar;
class OpenKey;
class Session;
struct ExternalRecord;

/// Open in External Editor: the action, the consent, and the bar above a value that is open elsewhere. It
/// owns one ExternalEdit for each such key, and recovers those of a crash. The view owns it.
class ExternalEditor final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ExternalEditor)

public:
    /// All are borrowed.
    ExternalEditor(KeySpaceView &view, Session &session, OpenKey &key);

    /// Reads all files. Returns how many have text that cannot be applied, and that close() would remove.
    [[nodiscard]] int collect();
    /// Reads all files a last time and removes them. Call it while the view is still whole.
    void close();

private:
    struct Prepared;

    void open();
    void confirm(Prepared prepared);
    void launch(const Prepared &prepared);
    bool startEditor(const QStringList &commandLine);
    void sayNotStarted();
    ExternalEdit *follow(const std::shared_ptr<ExternalFile> &file, const ExternalRecord &record);
    void end(ExternalEdit *edit);
    void recover();
    void update();
    void addButtons(ExternalEdit *edit);
    [[nodiscard]] ExternalEdit *editOf(const QByteArray &key) const;
    [[nodiscard]] bool outlivesTab(const ExternalEdit &edit) const;
    [[nodiscard]] QString owner() const;
    [[nodiscard]] static QString statusOf(const ExternalEdit &edit);

    KeySpaceView &m_view;
    Session &m_session;
    OpenKey &m_key;
    MessageBar *m_status;
    MessageBar *m_failure;
    QList<ExternalEdit *> m_edits;
    const ExternalEdit *m_shown = nullptr; // in m_status
    QString m_recoveredOwner;
    Call<void> m_opening;
};

} // namespace etcdscope
