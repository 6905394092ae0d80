// SPDX-License-Identifier: Apache-2.0
#include "app/storage/workmessages.h"

#include "app/storage/conflictsdialog.h"
#include "app/storage/keychainnotice.h"
#include "core/base/files/fileaccess.h"
#include "core/base/printable.h"
#include "core/connections/profiles/secretstore.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/edit/writes/storage/workconflicts.h"
#include "core/edit/writes/storage/workkeysource.h"
#include "ui/window/frame/messagestack.h"
#include "ui/window/frame/sessionview.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int maxShortListKeys = 3;
constexpr const char *historyTopic = "change history"; // the topic "history" is taken by etcd's revisions

QByteArray topicOfKey(const QString &path)
{
    return "key " + path.toUtf8();
}

/// Puts the reason before `text` if `detail`, which ends with the system's error, says that the disk is full.
QString withFullDisk(const QString &text, const QString &detail)
{
    const bool isFull = meansFullDisk(Error::local(detail.section(QLatin1String(": "), -1)));
    return isFull ? QString(WorkMessages::tr("The disk is full.") + u' ' + text) : text;
}

} // namespace

QString shortKeyList(const QByteArrayList &keys)
{
    QStringList names;
    for (qsizetype i = 0; i < std::min<qsizetype>(keys.size(), maxShortListKeys); ++i)
        names += printable(keys[i].left(100));
    if (keys.size() > maxShortListKeys)
        names += QStringLiteral("…");
    return names.join(QStringLiteral(", "));
}

WorkMessages::WorkMessages(SessionView &view, WorkKeySource *workKeys, KeychainNotice &notice)
    : m_view(view)
    , m_workKeys(workKeys)
    , m_notice(notice)
{
}

void WorkMessages::connectEditKeeper(KeySpace &space, WorkKeeper &keeper)
{
    connect(&keeper, &WorkKeeper::waiting, this, [this, &keeper] {
        m_view.showInformation(tr("This connection is already open in another tab or window. Unsaved edits "
                                  "in this tab are not kept on disk."));
        connect(&keeper, &WorkKeeper::restored, this, [this](const QByteArrayList &keys) {
            if (keys.isEmpty())
                m_view.showInformation(tr("Unsaved edits in this tab are now kept on disk."));
        });
    });
    connect(
        &keeper, &WorkKeeper::restored, this, [this, &drafts = space.drafts()](const QByteArrayList &keys) {
            if (keys.isEmpty())
                return;
            const QString text = tr("%n unsaved edit(s) from last time: %1", nullptr, int(keys.size()))
                                     .arg(shortKeyList(keys));
            m_view.showInformation(text);
            connect(&drafts, &DraftStore::changed, this, [this, &drafts, keys, text](const QByteArray &key) {
                if (!drafts.contains(key) && keys.contains(key)) // a restored edit was saved or discarded
                    m_view.messages().withdraw(text);
            });
        });
    connect(&keeper, &WorkKeeper::failed, this, [this](const QString &detail) {
        m_view.showProblem(
            withFullDisk(tr("Unsaved edits cannot be kept on disk or read from there. Save them to the "
                            "cluster before you close this window."),
                         detail),
            detail);
    });
    connectConflicts(space, keeper);
}

void WorkMessages::connectHistoryKeeper(WorkKeeper &keeper)
{
    m_view.messages().dismiss(historyTopic);
    connect(&keeper, &WorkKeeper::waiting, this, [this] {
        m_view.messages().show(historyTopic,
                               {.text = tr("This connection is already open in another tab or window. The "
                                           "change history of this tab is saved once that one is closed.")});
    });
    connect(&keeper, &WorkKeeper::failed, this, [this](const QString &detail) {
        m_view.showProblem(
            withFullDisk(tr("The change history cannot be kept on disk or read from there."), detail),
            detail);
    });
    connect(&keeper, &WorkKeeper::restored, this, [this] { m_view.messages().dismiss(historyTopic); });
}

void WorkMessages::connectKeeper(WorkKeeper &keeper)
{
    connect(&keeper, &WorkKeeper::undoNotKept, this, [this](const QString &detail) {
        m_view.messages().show(
            "undo", {.severity = Severity::Warning,
                     .text = withFullDisk(tr("The change went ahead, but its previous values could not be "
                                             "saved to disk. Undo may only work until you close this tab."),
                                          detail),
                     .details = detail});
    });
    connectEncryptionKeySignals(keeper);
    if (!keeper.secrets().keepsAll)
        connectSecretSignals(keeper);
    connect(&keeper, &WorkKeeper::restored, this,
            [this, &keeper] { reportLostWork(m_view, keeper.path(), keeper.lostWork()); });
}

void WorkMessages::reportHistoryNotKept()
{
    if (std::exchange(m_hasReportedHistory, true) ||
        m_notice.showIfLocked(KeychainNotice::Effect::HistoryNotKept))
        return;
    m_view.messages().show(historyTopic, {.text = tr("The change history lasts until this tab is closed, "
                                                     "because no keychain is available to encrypt it.")});
}

void WorkMessages::reportInterruptedRun(const Journal &journal, quint64 run)
{
    const JournalRun *const written = journal.find(run);
    m_view.messages().show(
        "interrupted",
        {.text =
             !written ? tr("A change was interrupted last time, and left nothing to undo.")
             : written->summary().hasUnknown
                 ? tr("A change was interrupted last time, and some keys may have been written. Their "
                      "previous values are in Change History.")
                 : tr("A change was interrupted last time. You can undo what it wrote in Change History.")});
}

void WorkMessages::reportLostWork(SessionView &view, const QString &path, const WithheldWork &lost)
{
    constexpr qsizetype maxListedKeys = 1'000;
    if (lost.isEmpty())
        return;
    QByteArrayList keys = lost.keys.mid(0, maxListedKeys);
    std::ranges::replace(keys, QByteArray(), tr("a new key without a name").toUtf8());
    QString text = tr("Your edits to %n key(s) with secrets were not kept on disk and are lost: %1.", nullptr,
                      int(lost.keys.size()))
                       .arg(shortKeyList(keys));
    if (keys.isEmpty())
        text =
            tr("%n staged change(s) with secrets could not be restored. Review the rest before you apply it.",
               nullptr, int(lost.changes));
    else if (lost.changes > 0)
        text += u' ' + tr("Staged changes are among them, so review the Changes page before you apply.");
    QStringList names;
    for (const QByteArray &key : std::as_const(keys))
        names += printable(key);
    view.messages().show("lost " + path.toUtf8(),
                         {.severity = Severity::Warning,
                          .text = text,
                          .details = keys.size() > maxShortListKeys ? names.join(u'\n') : QString()});
}

QString WorkMessages::missingKeyText()
{
    return hasCredentialManager ? tr("Local data cannot be decrypted, because the Credential Manager does "
                                     "not provide its key. "
                                     "The file stays unchanged, and opens once the key is back.")
                                : tr("Local data cannot be decrypted, because the keychain is locked or does "
                                     "not have its key. "
                                     "The file stays unchanged, and opens once the key is back.");
}

void WorkMessages::reportMissingKey(const QString &path, const QString &effect,
                                    const std::function<void()> &retry)
{
    using enum KeychainNotice::Effect;
    if (m_notice.showIfLocked(effect.isEmpty() ? OtherDataUnread : NotKept)) {
        m_view.messages().dismiss(topicOfKey(path));
        connect(m_workKeys, &WorkKeySource::keychainUnlocked, this, retry, Qt::SingleShotConnection);
        return;
    }
    const auto clicked = [this, path, retry] {
        m_view.messages().dismiss(topicOfKey(path));
        retry();
    };
    m_view.messages().show(
        topicOfKey(path),
        {.severity = Severity::Warning,
         .text = effect.isEmpty() ? missingKeyText() : QString(missingKeyText() + u' ' + effect),
         .details = tr("If the key is lost, use Clear Local Data in Settings. The file is %1").arg(path),
         .buttons = {
             {.text = tr("Retry"), .objectName = QStringLiteral("session.retryKey"), .clicked = clicked}}});
}

void WorkMessages::connectEncryptionKeySignals(WorkKeeper &keeper)
{
    const QByteArray topic = topicOfKey(keeper.path());
    const QString effect = tr("Until then, edits and undo in this tab are not kept on disk.");
    connect(&keeper, &WorkKeeper::keyMissing, this, [this, &keeper, effect] {
        reportMissingKey(keeper.path(), effect, [keeper = QPointer(&keeper)] {
            if (keeper)
                keeper->retry();
        });
    });
    connect(&keeper, &WorkKeeper::waitingForKey, this, [this, topic, effect] {
        m_view.messages().show(topic,
                               {.text = tr("Local data opens once its key is unlocked.") + u' ' + effect});
    });
    connect(&keeper, &WorkKeeper::keyLocked, this,
            [this] { m_notice.showIfLocked(KeychainNotice::Effect::NotEncrypted); });
    connect(&keeper, &WorkKeeper::restored, this, [this, topic] { m_view.messages().dismiss(topic); });
    connect(&keeper, &WorkKeeper::encrypted, this, [this] {
        for (const char *outdated : {"secrets", "stored secrets"})
            m_view.messages().dismiss(outdated);
    });
}

void WorkMessages::connectConflicts(KeySpace &space, WorkKeeper &keeper)
{
    WorkConflicts &conflicts = keeper.conflicts();
    const auto resolve = [this, &space, conflicts = QPointer(&conflicts)] {
        if (conflicts)
            (new ConflictsDialog(space, *conflicts, &m_view))->open();
    };
    const auto report = [this, &conflicts, resolve,
                         topic = QByteArray("conflicts " + keeper.path().toUtf8())] {
        QByteArrayList keys;
        for (const WorkConflicts::Conflict &conflict : conflicts.all())
            keys += conflict.key;
        if (keys.isEmpty())
            return m_view.messages().dismiss(topic);
        m_view.messages().show(
            topic,
            {.severity = Severity::Warning,
             .text = tr("%n stored edit(s) conflict with new ones: %1. Until you resolve this, only the "
                        "stored version is kept on disk.",
                        nullptr, int(keys.size()))
                         .arg(shortKeyList(keys)),
             .buttons = {{.text = tr("Resolve Conflicts…"),
                          .objectName = QStringLiteral("session.resolveWork"),
                          .clicked = resolve}}});
    };
    connect(&keeper, &WorkKeeper::restored, this, report);
    connect(&conflicts, &WorkConflicts::conflictsResolved, this, report);
}

void WorkMessages::connectSecretSignals(WorkKeeper &keeper)
{
    connect(&keeper, &WorkKeeper::secretsWithheld, this, [this, &keeper] {
        if (!keeper.secrets().key && m_notice.showIfLocked(KeychainNotice::Effect::NotEncrypted))
            return;
        m_view.messages().show(
            "secrets",
            {.text =
                 keeper.secrets().key
                     ? tr("Unencrypted Secrets are not kept on disk, so their staged changes last "
                          "until this tab is closed. Encrypted Secrets are kept as ciphertext.")
                     : tr("Without an unlocked keychain, values with a secret are not kept on disk. Their "
                          "staged changes last until this tab is closed. The options of a saved connection "
                          "can allow "
                          "storing them.")});
    });
    connect(&keeper, &WorkKeeper::storedSecretsFound, this, [this, &keeper] {
        const auto remove = [this, &keeper] {
            m_view.messages().dismiss("stored secrets");
            keeper.removeStoredSecrets();
        };
        m_view.messages().show(
            "stored secrets",
            {.severity = Severity::Warning,
             .text = tr("Local data contains secret values. If you remove them, those "
                        "edits last until this tab is closed, and a later undo needs etcd's history."),
             .details = keeper.path(),
             .buttons = {{.text = tr("Remove from Disk"),
                          .objectName = QStringLiteral("session.removeSecrets"),
                          .clicked = remove}}});
    });
}

} // namespace etcdscope
