// SPDX-License-Identifier: Apache-2.0
#include "app/storage/workkeyring.h"

#include "core/base/files/fileclaim.h"
#include "core/base/files/owneronly.h"
#include "core/base/files/storedfile.h"
#include "core/connections/profiles/secretstore.h"
#include "core/edit/writes/storage/workkeeper.h"

#include <QDir>
#include <QFileInfo>
#include <QThreadPool>
#include <QTimer>

namespace etcdscope {

namespace {

constexpr int keyClaimPause = 100; // milliseconds

/// Reads the id of the key that encrypts new files. Null if there is no such key yet.
QUuid currentKeyId(const QString &path)
{
    const Result<QByteArray> text = StoredFile::readBytes(path, 100);
    return text ? QUuid::fromString(QString::fromLatin1(text->trimmed())) : QUuid();
}

} // namespace

WorkKeyring::WorkKeyring(SecretStore &keychain, const QString &stateFolder)
    : m_keychain(keychain)
    , m_idPath(QDir(stateFolder).filePath(QStringLiteral("work-key-id")))
{
    connect(
        this, &WorkKeySource::keyAdded, this,
        [this, folder = QDir(stateFolder).filePath(QStringLiteral("work"))] { encryptOlderFiles(folder); },
        Qt::SingleShotConnection);
}

Call<void> WorkKeyring::loadKeyFromKeychain(const QUuid &id)
{
    return loadKeyFromKeychain(id, Prompting::Never);
}

Call<void> WorkKeyring::loadOrCreateEncryptionKey()
{
    return loadOrCreateEncryptionKey(Prompting::Never);
}

/// Prompts to unlock the keychain: first for a key that failed to load, which may be in another keyring.
Call<void> WorkKeyring::unlockKeychain()
{
    return chained<void>(m_lockedKey.isNull() ? answered<void>({})
                                              : loadKeyFromKeychain(m_lockedKey, Prompting::Allowed),
                         this, [this](const Result<void> &loaded) {
                             if (!loaded && loaded.error().kind != ErrorKind::NotFound)
                                 return answered(loaded);
                             return chained<void>(loadOrCreateEncryptionKey(Prompting::Allowed), this,
                                                  [this](const Result<void> &provided) {
                                                      if (provided)
                                                          emit keychainUnlocked();
                                                      return answered(provided);
                                                  });
                         });
}

Call<void> WorkKeyring::loadKeyFromKeychain(const QUuid &id, Prompting prompting)
{
    if (loadedKeys().contains(id))
        return answered<void>({});
    return startOrJoinKeyRequest(id, [this, id, prompting] {
        letFinish(read(id, prompting), this, [this, id](const Result<WorkKey> &key) {
            if (key)
                add(*key);
            finishKeyRequest(id, key ? Result<void>() : key.error());
        });
    });
}

Call<void> WorkKeyring::loadOrCreateEncryptionKey(Prompting prompting)
{
    return loadedKeys().latest()
               ? answered<void>({})
               : startOrJoinKeyRequest({}, [this, prompting] { loadOrCreateCurrentKey(prompting); });
}

Call<void> WorkKeyring::startOrJoinKeyRequest(const QUuid &id, const std::function<void()> &begin)
{
    std::vector<Promise<void>> &waiting = m_requests[id];
    Call<void> call = waiting.emplace_back().call();
    if (waiting.size() == 1)
        begin();
    return call;
}

void WorkKeyring::finishKeyRequest(const QUuid &id, const Result<void> &result)
{
    m_isLocked = !result && needsUnlock(result.error());
    if (m_isLocked && !id.isNull())
        m_lockedKey = id;
    const auto ended = m_requests.extract(id);
    for (const Promise<void> &promise : ended.mapped())
        promise.finish(result);
}

Call<WorkKey> WorkKeyring::read(const QUuid &id, Prompting prompting)
{
    return m_keychain.with(prompting)
        .read({id, SecretKind::WorkKey})
        .transform([id](const Result<std::optional<QString>> &text) -> Result<WorkKey> {
            if (!text)
                return text.error();
            if (const auto key = WorkKey::fromText(text->value_or(QString())); key && key->id() == id)
                return *key;
            return Error{.kind = ErrorKind::NotFound};
        });
}

void WorkKeyring::loadOrCreateCurrentKey(Prompting prompting)
{
    inBackground(
        this, [path = m_idPath] { return currentKeyId(path); },
        [this, prompting](const QUuid &id) {
            if (id.isNull())
                return lockAndCreateKey(id, prompting);
            letFinish(loadKeyFromKeychain(id, prompting), this,
                      [this, id, prompting](const Result<void> &loaded) {
                          if (!loaded && loaded.error().kind == ErrorKind::NotFound)
                              lockAndCreateKey(id, prompting);
                          else
                              finishKeyRequest({}, loaded);
                      });
        });
}

void WorkKeyring::lockAndCreateKey(const QUuid &formerId, Prompting prompting)
{
    const auto claim = std::make_shared<FileClaim>(m_idPath);
    inBackground(
        this,
        [claim, path = m_idPath] {
            (void)makeOwnerOnlyFolder(QFileInfo(path).path()); // the lock file needs this folder
            const FileClaim::Outcome outcome = claim->take();
            return std::pair(outcome, currentKeyId(path));
        },
        [this, claim, formerId, prompting](const std::pair<FileClaim::Outcome, QUuid> &found) {
            if (found.second != formerId) // another process has just created a key
                loadOrCreateCurrentKey(prompting);
            else if (found.first == FileClaim::Outcome::Ours)
                createKey(claim, prompting);
            else if (found.first == FileClaim::Outcome::Others)
                QTimer::singleShot(keyClaimPause, this,
                                   [this, formerId, prompting] { lockAndCreateKey(formerId, prompting); });
            else
                finishKeyRequest({}, Error::local(QStringLiteral("%1 cannot be locked").arg(m_idPath)));
        });
}

void WorkKeyring::createKey(const std::shared_ptr<FileClaim> &claim, Prompting prompting)
{
    const WorkKey created = WorkKey::generate();
    const auto readBack = [this, id = created.id(), prompting](const Result<std::monostate> &written) {
        return written ? read(id, prompting) : answered<WorkKey>(written.error());
    };
    letFinish(chained<WorkKey>(
                  m_keychain.with(prompting).write({created.id(), SecretKind::WorkKey}, created.toText()),
                  this, readBack),
              this, [this, claim](const Result<WorkKey> &key) {
                  if (!key)
                      return finishKeyRequest({}, key.error());
                  inBackground(
                      this,
                      [claim, path = m_idPath, id = key->id()] {
                          // Record the new key's ID. A failure is harmless: each work file names its own key,
                          // and the next start creates another key.
                          return bool(StoredFile::write(path, id.toByteArray(QUuid::WithoutBraces) + '\n'));
                      },
                      [this, stored = *key](bool) {
                          add(stored);
                          finishKeyRequest({}, {});
                      });
              });
}

void WorkKeyring::encryptOlderFiles(const QString &folder)
{
    const std::optional<WorkKey> latest = loadedKeys().latest();
    if (!latest)
        return;
    QThreadPool::globalInstance()->start([folder, key = *latest] {
        for (const QString &path : WorkKeeper::filesIn(folder, QStringLiteral("*.work")))
            (void)WorkKeeper::encrypt(path, key); // on failure, the tab that opens the file tries again
    });
}

} // namespace etcdscope
