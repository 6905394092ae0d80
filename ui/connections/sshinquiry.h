// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/client/tunnel/sshanswerer.h"
#include "core/connections/profiles/sshanswerstore.h"
#include "ui/connections/sshdialog.h"

#include <QObject>
#include <QPointer>
#include <QSet>

#include <functional>
#include <memory>

namespace etcdscope {

/// Answers the questions of ssh from saved answers, or asks the user. A saved answer that ssh has refused is
/// not sent again. A typed answer is saved only on request, and only after ssh has logged in.
class SshInquiry final : public QObject, public SshAnswerer
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SshInquiry)

public:
    enum class Place {
        Keychain,
        Memory,
        MemoryByDefault, ///< the connection keeps its passwords in memory, so the checkbox starts checked
    };

    /// `connection` is the name to show. Without `saved`, nothing is looked up or saved.
    SshInquiry(QString connection, std::unique_ptr<SshAnswerStore> saved, Place place, QWidget *window);

    /// Neither the user nor the keychain is prompted while `isAttended` returns false. If `first` is
    /// Prompting::Never, nothing prompts for the first ssh run either, as for a tab that opens at startup.
    void restrictPrompts(Prompting first, std::function<bool()> isAttended);

    [[nodiscard]] Call<QString> answer(const SshQuestion &question, bool mayAskUser) override;
    void endLoginAttempt(bool isLoggedIn) override;

signals:
    /// The receiver should apply `changes` to the saved answers.
    void savedAnswerChangesRequested(const etcdscope::SshAnswerStore::Changes &changes);
    /// ssh has logged in. `remembered` has the answers that it used and that are, or will be, saved.
    void loggedIn(const etcdscope::SshAnswerStore::Changes &remembered);

private:
    [[nodiscard]] Call<QString> promptUser(const SshQuestion &question, bool mayAskUser, bool canSave);

    const QString m_connection;
    const std::unique_ptr<SshAnswerStore> m_saved;
    const Place m_place;
    const QPointer<QWidget> m_window;
    Prompting m_prompting = Prompting::Allowed; // applies to the current ssh run
    std::function<bool()> m_isAttended;
    SshAnswerStore::Changes m_sent;    // the saved answers already sent in this ssh run
    QSet<QString> m_refused;           // ids whose saved answer is wrong
    SshAnswerStore::Changes m_changes; // applied only after a successful login
};

} // namespace etcdscope
