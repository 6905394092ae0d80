// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/preferences/formatrules.h"

#include <QByteArrayList>
#include <QJsonObject>
#include <QObject>
#include <QStringList>
#include <QThreadPool>
#include <QVariant>
#include <QVariantMap>

#include <memory>
#include <optional>

namespace etcdscope {

/// What the person has chosen for the keys of one connection: formats, the layouts of tables, favourites,
/// kept queries. Also the keys that were opened last. It holds names of keys and fields, but no values other
/// than those typed into a kept query. The key space owns it.
class Preferences final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Preferences)

public:
    Preferences();
    ~Preferences() override;

    /// Reads the file (0600) on a worker, and saves each later change there. Several windows may use the same
    /// file: each writes only the entries that it has changed. Recent keys are saved at the end, and only
    /// with `keepsRecent`.
    void keepIn(const QString &path, bool keepsRecent);
    /// Deletes the recent keys from the file, and does not save them at the end.
    void stopKeepingRecent();
    /// Takes over the choices and recent keys of `other`.
    void copyFrom(const Preferences &other);
    /// Takes the choices in a file of keepIn(), but no EncryptionConfiguration. Never writes. Blocks.
    void readOnly(const QString &path);
    /// Deletes the recent keys from a file of keepIn(). Blocks.
    static void forgetRecentIn(const QString &path);

    [[nodiscard]] const FormatRules &rules() const { return m_rules; }
    void setRule(const FormatRule &rule);
    /// As setRule(), but keeps no rule if the others give the same encoding to `key`.
    void choose(const QByteArray &key, const FormatRule &rule);
    void removeRule(const QString &pattern);
    void setIgnored(const IgnoredCheck &rule, bool isIgnored);

    /// Puts SecretRules into rules(). Without this call, as in subcommands, only Kubernetes Secrets are
    /// masked. `revealsAll` is not saved.
    void useSecretRules(bool revealsAll);
    /// The rules of useSecretRules() also mask these. Call it first.
    void useKeptMasks(const std::shared_ptr<KeptMasks> &masks) { m_keptMasks = masks; }
    [[nodiscard]] SecretPatterns secretPatterns() const;
    void setSecretPatterns(const SecretPatterns &patterns); ///< ignores SecretPatterns::apps

    /// For AppRules. Neither is saved, and changed() comes only if something differs.
    void setApps(const QList<std::shared_ptr<const AppDefinition>> &definitions, const AppSecrets &secrets);
    void setAppProblems(const std::shared_ptr<const StoredAppProblems> &problems);

    /// The EncryptionConfiguration whose keys are in rules(). Only its path is saved.
    struct EncryptionFile
    {
        QString path = {};    ///< empty = none is chosen; the saved one may have failed, and given no keys
        QString attempt = {}; ///< the file that is being read, or that has `error`; otherwise empty
        std::optional<EncryptionFileError> error = {};
    };
    [[nodiscard]] const EncryptionFile &encryptionFile() const { return m_encryptionFile; }
    /// Reads the file on a worker, as keepIn() does with the saved one. If it cannot be used, the former
    /// choice stays. An empty path ends the choice at once.
    void chooseEncryptionFile(const QString &path);
    /// Uses keys that were read elsewhere. Nothing is saved.
    void setEncryptionKeys(std::shared_ptr<const EncryptionKeys> keys);

    /// A choice for the table with this prefix; invalid = none was made.
    [[nodiscard]] QVariant tableChoice(const QByteArray &prefix, const char *name) const;
    void setTableChoice(const QByteArray &prefix, const char *name, const QVariant &choice);

    /// The revision at which the keys were equal to a folder of files; 0 = unknown. `place` names the cluster
    /// and the prefix.
    [[nodiscard]] qint64 revisionOfFolder(const QString &path, const QByteArray &place) const;
    void setRevisionOfFolder(const QString &path, const QByteArray &place, qint64 revision);

    [[nodiscard]] QByteArrayList favourites() const; ///< keys and folders, in byte order
    [[nodiscard]] bool isFavourite(const QByteArray &key) const;
    void setFavourite(const QByteArray &key, bool isFavourite);

    [[nodiscard]] QStringList queryNames() const;
    /// Empty if no query is kept by this name.
    [[nodiscard]] QJsonObject query(const QString &name) const;
    /// An empty object removes the query.
    void setQuery(const QString &name, const QJsonObject &query);

    [[nodiscard]] const QByteArrayList &recent() const { return m_recent; } ///< the newest first
    void noteRecent(const QByteArray &key);

signals:
    void changed(); ///< not for recent keys
    /// A change could not be saved in this file.
    void failed(const QString &path);
    /// encryptionFile() has changed. If the keys have too, changed() came first.
    void encryptionFileChanged();

private:
    void take(const QVariantMap &saved);
    void updateSecretRules();
    void readEncryptionFile(const QString &path);
    void set(const QString &name, const QVariant &value);
    void save(const QString &name, const QVariant &value);

    QVariantMap m_entries; // as in the file
    FormatRules m_rules;
    AppSecrets m_appSecrets;
    std::shared_ptr<KeptMasks> m_keptMasks;
    EncryptionFile m_encryptionFile;
    Call<void> m_readingKeys;
    QByteArrayList m_recent;
    QString m_path;
    bool m_keepsRecent = false;
    QThreadPool m_worker; // one thread, so that writes keep their order; its destructor waits for them
};

} // namespace etcdscope
