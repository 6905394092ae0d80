// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/sshanswerstore.h"

#include "core/base/async/call.h"
#include "core/base/async/chained.h"
#include "core/base/result.h"
#include "core/connections/profiles/secretstore.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QJsonValue>
#include <QObject>
#include <QString>
#include <QUuid>

#include <optional>
#include <variant>

namespace etcdscope {

namespace {

using SavedAnswers = Result<std::optional<QString>>;

QJsonObject sshAnswersIn(const std::optional<QString> &secret)
{
    return QJsonDocument::fromJson(secret.value_or(QString()).toUtf8()).object();
}

} // namespace

SshAnswerStore::SshAnswerStore(SecretStore &store, const QUuid &profile, QObject *parent)
    : QObject(parent)
    , m_store(store)
    , m_id{.profile = profile, .kind = SecretKind::SshAnswers}
{
}

Call<std::optional<QString>> SshAnswerStore::find(const QString &id, Prompting prompting)
{
    return m_store.with(prompting).read(m_id).transform([id](const SavedAnswers &saved) -> SavedAnswers {
        if (!saved)
            return saved;
        const QJsonValue answer = sshAnswersIn(*saved).value(id);
        return answer.isString() ? std::optional(answer.toString()) : std::optional<QString>();
    });
}

Call<std::monostate> SshAnswerStore::saveAnswerChanges(const Changes &changes)
{
    SecretStore &store = m_store.with(Prompting::Allowed);
    return chained<std::monostate>(
        store.read(m_id), this, [this, &store, changes](const SavedAnswers &saved) {
            if (!saved)
                return answered(Result<std::monostate>(saved.error()));
            QJsonObject answers = sshAnswersIn(*saved);
            for (const auto &[id, answer] : changes.asKeyValueRange()) {
                if (answer)
                    answers.insert(id, *answer);
                else
                    answers.remove(id);
            }
            if (answers.isEmpty())
                return store.remove(m_id);
            return store.write(m_id,
                               QString::fromUtf8(QJsonDocument(answers).toJson(QJsonDocument::Compact)));
        });
}

} // namespace etcdscope
