// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/commands/shellcommand.h"
#include "core/store/keystore.h"
#include "core/values/content/secrets/valueexit.h"

#include <QByteArrayList>
#include <QObject>
#include <QStringList>
#include <QTimer>

#include <functional>
#include <optional>
#include <vector>

class QMimeData;

namespace etcdscope {

/// Puts keys, values and commands on the clipboard, byte for byte: keys as they are shown and typed, values
/// as they are. Bytes that are not that text go there as application/octet-stream too. Several keys, values
/// or commands stand one below the other.
class KeyCopier final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyCopier)

public:
    static constexpr int maxRows = 10'000;
    /// Says that more than maxRows are selected.
    [[nodiscard]] static QString limitText();

    /// Reads the past versions that are selected. The call is inactive if the stored values are meant.
    using VersionReader = std::function<Call<std::vector<Entry>>()>;

    /// `session` and `link` are borrowed.
    KeyCopier(const Session &session, Link &link, VersionReader readVersions, QObject *parent);

    /// What copyKeys() puts on the clipboard, and what it then says.
    static void setNames(QMimeData &data, const QByteArrayList &keys);
    [[nodiscard]] static QString namesNote(const QByteArrayList &keys);

    /// Call it before copying in another way, or a copy that is under way would replace the later one.
    void cancel();

    void copyKeys(const QByteArrayList &keys);
    void copyGet(const QByteArrayList &keys);
    void copyRemove(const QByteArrayList &keys);
    /// Copies a value that is on the screen, without a request. `origin` is added to the note.
    void copyShownValue(const Entry &entry, const QString &origin);

    // These read the values first. They empty the clipboard at once, so that no older text can be pasted in
    // place of the values, and noted() tells of a long wait.
    void copyValues(const QByteArrayList &keys);
    void copyPut(const QByteArrayList &keys);
    /// An object with a member for each key. Its value is the JSON that the key holds; any other text is a
    /// string, and binary data is {"base64": "…"}.
    void copyJson(const QByteArrayList &keys);
    /// A member for each key, with its decoded value.
    void copyYaml(const QByteArrayList &keys);
    /// Kubernetes objects as `kubectl apply` takes them, see CopiedManifests.
    void copyManifests(const QByteArrayList &keys);
    void copyCurl(const QByteArrayList &keys);
    void copyGo(const QByteArrayList &keys);
    void copyPython(const QByteArrayList &keys);
    void copyHex(const QByteArrayList &keys);
    void copyBase64(const QByteArrayList &keys);
    /// The revision (v2: index) of each key's last change, without separators.
    void copyRevisions(const QByteArrayList &keys);

signals:
    /// What was copied, or why it could not be.
    void noted(const QString &text);

private:
    struct Copied
    {
        std::optional<QString> text; ///< none = nothing is copied, and the note says why
        QString note;
        QByteArray bytes = {}; ///< null = the text is exact
        bool hasValues = true;
    };
    /// Runs on a worker. `origin` names the version if a past one is copied, or says that a value is unsaved.
    using Format = std::function<Copied(const std::vector<Entry> &entries, const QString &origin)>;
    using Command = std::function<std::optional<QString>(const Entry &entry)>;

    [[nodiscard]] static Copied valuesOf(const std::vector<Entry> &entries, const QString &origin);
    /// Returns one command for each entry. `access` is set for commands of etcdctl.
    [[nodiscard]] static Copied commandsOf(const std::vector<Entry> &entries, const Command &command,
                                           const std::optional<EtcdctlAccess> &access = {});

    void startWaiting();
    void finish(const QString &note);
    /// Keys that no longer exist are left out.
    void readAndCopy(const QByteArrayList &keys, const Format &format);
    void copyEntries(std::vector<Entry> entries, const QString &origin, const Format &format);
    void copyCommands(const QByteArrayList &keys,
                      std::optional<QString> (*command)(QByteArrayView, const EtcdctlAccess &));
    void copyPuts(const QByteArrayList &keys, const std::function<QString(const Entry &, Api)> &source);
    void put(const Copied &copied, const ValueExit &exit);

    KeyStore &m_store;
    const Session &m_session;
    Link &m_link;
    const VersionReader m_readVersions;
    Call<std::vector<Entry>> m_reading;
    Call<void> m_formatting;
    QTimer m_waitNote;
};

} // namespace etcdscope
