// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/sshinquiry.h"

#include "core/base/async/call.h"
#include "core/base/async/chained.h"
#include "core/base/error.h"
#include "core/base/result.h"
#include "core/client/tunnel/sshquestion.h"
#include "core/connections/profiles/sshanswerstore.h"
#include "ui/connections/sshdialog.h"

#include <QDialog>
#include <QPointer>
#include <QString>
#include <QWidget>

#include <memory>
#include <optional>
#include <utility>

namespace etcdscope {

SshInquiry::SshInquiry(QString connection, std::unique_ptr<SshAnswerStore> saved, Place place,
                       QWidget *window)
    : m_connection(std::move(connection))
    , m_saved(std::move(saved))
    , m_place(place)
    , m_window(window)
{
}

void SshInquiry::restrictPrompts(Prompting first, std::function<bool()> isAttended)
{
    m_prompting = first;
    m_isAttended = std::move(isAttended);
}

Call<QString> SshInquiry::answer(const SshQuestion &question, bool mayAskUser)
{
    mayAskUser = mayAskUser && m_prompting == Prompting::Allowed && (!m_isAttended || m_isAttended());
    if (question.kind == SshQuestion::Kind::Notice && !mayAskUser)
        return Promise<QString>().call(); // stay pending, so ssh can await a security key touch
    if (!m_saved || question.id.isEmpty())
        return promptUser(question, mayAskUser, false);
    if (m_sent.contains(question.id))
        m_refused.insert(question.id);
    return chained<QString>(m_saved->find(question.id, mayAskUser ? Prompting::Allowed : Prompting::Never),
                            this, [this, question, mayAskUser](const Result<std::optional<QString>> &saved) {
                                if (!saved || !*saved || question.isRepeated ||
                                    m_refused.contains(question.id))
                                    return promptUser(question, mayAskUser, bool(saved));
                                m_sent.insert(question.id, *saved);
                                return answered(Result<QString>(**saved));
                            });
}

Call<QString> SshInquiry::promptUser(const SshQuestion &question, bool mayAskUser, bool canSave)
{
    if (!mayAskUser || !m_window)
        return answered(Result<QString>(Error{.kind = ErrorKind::Unauthenticated}));
    const QString id = question.id;
    const bool isSavedWrong = m_refused.contains(id);
    SshDialog::Options options{.connection = m_connection,
                               .canSave = canSave,
                               .wantsSaving = m_changes.contains(id)
                                                  ? m_changes.value(id).has_value()
                                                  : isSavedWrong || m_place == Place::MemoryByDefault,
                               .isInMemory = m_place != Place::Keychain};
    if (isSavedWrong && !m_changes.contains(id))
        options.refusal = tr("The saved credentials were rejected.");
    else if (question.isRepeated)
        options.refusal = tr("Authentication failed. Try again.");
    auto *const dialog = new SshDialog(question, options, m_window);
    const Promise<QString> promise;
    connect(dialog, &QDialog::accepted, this, [this, dialog, promise, id, isSavedWrong] {
        if (dialog->wantsSaving())
            m_changes.insert(id, dialog->answer());
        else if (isSavedWrong)
            m_changes.insert(id, std::nullopt);
        else
            m_changes.remove(id);
        promise.finish(dialog->answer());
    });
    connect(dialog, &QDialog::rejected, this,
            [promise] { promise.finish(Error::local(QStringLiteral("cancelled"))); });
    promise.onCancel([shown = QPointer(dialog)] {
        if (shown)
            shown->reject();
    });
    dialog->open();
    return promise.call();
}

void SshInquiry::endLoginAttempt(bool isLoggedIn)
{
    m_prompting = Prompting::Allowed;
    SshAnswerStore::Changes remembered = std::exchange(m_sent, {});
    const SshAnswerStore::Changes changes = std::exchange(m_changes, {});
    remembered.insert(changes);
    if (isLoggedIn)
        emit loggedIn(remembered);
    if (!isLoggedIn || changes.isEmpty())
        return;
    for (const auto &[id, answer] : changes.asKeyValueRange())
        m_refused.remove(id);
    emit savedAnswerChangesRequested(changes);
}

} // namespace etcdscope
