// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayList>
#include <QObject>

#include <functional>

namespace etcdscope {

class Journal;
class KeychainNotice;
class KeySpace;
class SessionView;
class WorkKeeper;
class WorkKeySource;
struct WithheldWork;

/// The first few key names, for a message: "a, b, c, …".
[[nodiscard]] QString shortKeyList(const QByteArrayList &keys);

/// Shows a tab's messages about its work files: what was restored, and what cannot be saved or read. Owned by
/// the WorkShelf.
class WorkMessages final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WorkMessages)

public:
    WorkMessages(SessionView &view, WorkKeySource *workKeys, KeychainNotice &notice);

    // Before the keeper starts, call connectEditKeeper() or connectHistoryKeeper(), and then connectKeeper().
    void connectEditKeeper(KeySpace &space, WorkKeeper &keeper);
    void connectHistoryKeeper(WorkKeeper &keeper);
    void connectKeeper(WorkKeeper &keeper);

    /// Says that no keychain can encrypt the change history. Only the first call shows a message.
    void reportHistoryNotKept();
    [[nodiscard]] bool hasReportedHistoryNotKept() const { return m_hasReportedHistory; }
    void reportInterruptedRun(const Journal &journal, quint64 run);
    /// Says that the file at `path` cannot be decrypted. `effect` is a sentence about the consequence for the
    /// tab, or empty if the tab does not write this file. Calls `retry` after an unlock or a click on Retry.
    void reportMissingKey(const QString &path, const QString &effect, const std::function<void()> &retry);

    [[nodiscard]] static QString missingKeyText();
    /// Lists the edits with secrets that were not saved to `path` and are lost. Takes no focus.
    static void reportLostWork(SessionView &view, const QString &path, const WithheldWork &lost);

private:
    void connectEncryptionKeySignals(WorkKeeper &keeper);
    void connectSecretSignals(WorkKeeper &keeper);
    void connectConflicts(KeySpace &space, WorkKeeper &keeper);

    SessionView &m_view;
    WorkKeySource *const m_workKeys;
    KeychainNotice &m_notice;
    bool m_hasReportedHistory = false;
};

} // namespace etcdscope
