// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/keyspace.h"
#include "tests/support/otherclient.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QSet>

#include <map>
#include <optional>

// The model of the random walk. Every value is a JSON object with one field for each feature, and every
// change puts a new token into its field: "cell-b-17" is change 17, made in a cell of the value that began as
// /w/b. So a lost change is a token that is nowhere.

namespace etcdscope::walk {

using Tokens = QSet<QByteArray>;

/// Every planted secret begins with this.
inline constexpr char secretStart[] = "Zq";

inline QByteArray firstValue(char name, bool hasSecret)
{
    QByteArray value = "{\n";
    for (const char *const field : {"edit", "cell", "file", "swap", "other"})
        value += "  \"" + QByteArray(field) + "\": \"" + field + '-' + name + "-0\",\n";
    return value + (hasSecret ? "  \"password\": \"Zq0x\"\n}\n" : "  \"port\": 1\n}\n");
}

inline QByteArrayList matchesIn(const QByteArray &text, const QString &pattern)
{
    QByteArrayList found;
    for (const QRegularExpressionMatch &match :
         QRegularExpression(pattern).globalMatch(QString::fromUtf8(text)))
        found += match.captured().toUtf8();
    return found;
}

inline Tokens tokensIn(const QByteArray &text)
{
    const QByteArrayList found = matchesIn(text, QStringLiteral("(edit|cell|file|swap|other)-[a-z]-\\d+"));
    return {found.begin(), found.end()};
}

/// Empty if the value has no such field.
inline QByteArray tokenOf(const QByteArray &value, const char *field)
{
    return matchesIn(value, QLatin1String(field) + QStringLiteral("-[a-z]-\\d+")).value(0);
}

inline QByteArray secretOf(const QByteArray &value)
{
    return matchesIn(value, QStringLiteral("Zq\\d+x")).value(0);
}

/// "cell-b-"
inline QByteArray placeOf(const QByteArray &token)
{
    return token.first(token.lastIndexOf('-') + 1);
}

inline bool isBroken(const QByteArray &value)
{
    return !QJsonDocument::fromJson(value).isObject();
}

struct Stored
{
    QByteArray value;
    bool expires = false;
    qint64 lease = 0;
    qint64 revision = 0;
};
using ServerState = std::map<QByteArray, Stored>;
/// What a review has shown of each key that it writes; empty = the key is deleted.
using Promise = std::map<QByteArray, std::optional<QByteArray>>;

/// `options` have blanks between them.
inline QByteArray curl(const EtcdServer &server, const QByteArray &path, const QByteArray &options = {})
{
    QProcess program;
    program.start(QStringLiteral("curl"),
                  QString::fromUtf8("-s --noproxy * " + options + ' ' + server.url().toEncoded() + path)
                      .split(u' ', Qt::SkipEmptyParts));
    program.waitForFinished();
    return program.readAllStandardOutput();
}

/// Reads all keys with etcdctl, or those of v2 with curl.
inline ServerState stateOf(const EtcdServer &server, bool isV2)
{
    ServerState contents;
    if (isV2) {
        QJsonArray nodes{QJsonDocument::fromJson(curl(server, "/v2/keys/?recursive=true"))[u"node"]};
        while (!nodes.isEmpty()) {
            const QJsonObject node = nodes.takeAt(0).toObject();
            for (const QJsonValue child : node[u"nodes"].toArray())
                nodes += child;
            if (!node[u"dir"].toBool())
                contents[node[u"key"].toString().toUtf8()] = {node[u"value"].toString().toUtf8(),
                                                              node.contains(u"ttl"), 0,
                                                              node[u"modifiedIndex"].toInteger()};
        }
        return contents;
    }
    // A lease does not fit into the numbers of QJsonDocument's older versions, so it is read as a text.
    QString answer = QString::fromUtf8(server.etcdctl({"get", "--prefix", "", "-w", "json"}));
    answer.replace(QRegularExpression(QStringLiteral("\"lease\":(\\d+)")),
                   QStringLiteral("\"lease\":\"\\1\""));
    for (const QJsonValue one : QJsonDocument::fromJson(answer.toUtf8())[u"kvs"].toArray()) {
        const qint64 lease = one[u"lease"].toString().toLongLong();
        contents[QByteArray::fromBase64(one[u"key"].toString().toLatin1())] = {
            QByteArray::fromBase64(one[u"value"].toString().toLatin1()), lease != 0, lease,
            one[u"mod_revision"].toInteger()};
    }
    return contents;
}

/// All unsaved and staged values, by key.
inline std::multimap<QByteArray, QByteArray> pendingValues(KeySpace &keys)
{
    std::multimap<QByteArray, QByteArray> values;
    for (const QByteArray &key : keys.drafts().keys()) {
        keys.drafts().collect(key);
        if (const Draft *const draft = keys.drafts().find(key))
            values.emplace(key, draft->unencodedText.value_or(draft->value));
    }
    for (const SharedChange &change : keys.stage().changes()) {
        if (change->write.wanted == Write::Wanted::Value)
            values.emplace(change->write.key, change->write.value);
    }
    return values;
}

/// The changes of the user that no server has had yet, which must not vanish.
class UnwrittenTokens
{
public:
    /// Returns the successor of `token`, which the user is about to enter in its place.
    QByteArray next(const QByteArray &token) { return placeOf(token) + QByteArray::number(++m_count); }
    /// The user has entered `token` in place of `former`, and the program has taken it.
    void entered(const QByteArray &token, const QByteArray &former)
    {
        m_tokens -= former;
        m_tokens += token;
    }
    void forgive(const QByteArray &value) { m_tokens -= tokensIn(value); }
    void forgiveAll() { m_tokens.clear(); }

    /// Returns the tokens that are neither pending nor written.
    Tokens lost(const std::multimap<QByteArray, QByteArray> &pending, const ServerState &stored)
    {
        for (const auto &[key, one] : stored)
            forgive(one.value);
        Tokens missing = m_tokens;
        for (const auto &[key, value] : pending)
            missing -= tokensIn(value);
        return missing;
    }

private:
    Tokens m_tokens;
    int m_count = 0;
};

} // namespace etcdscope::walk
