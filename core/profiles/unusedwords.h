// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/profiles/shellwords.h"

#include <QString>
#include <QStringList>

namespace etcdscope {

/// Whether the word is a program that people use around etcdctl, such as sudo or kubectl.
[[nodiscard]] bool isKnownProgram(const QString &word);
/// Whether the name of a flag, variable or key speaks of a password or the like.
[[nodiscard]] bool soundsSecret(const QString &name);
/// The name of a flag without its value: "--colour" for "--colour=red", and "-p…" for "-phunter2".
[[nodiscard]] QString shownFlag(const QString &word);

/// Makes a phrase of the words of one command that were not used. Any value may be a password, so a word is
/// shown only where a name is expected, and an ellipsis stands for the others:
///
///     etcdctl put /db/host 10.0.0.4 --lease=7     put /db/host … --lease
///     kubectl -n kube-system exec etcd-0          kubectl -n kube-system exec etcd-0
///     mysql -u root -p hunter2                    mysql -u … -p …
class UnusedWords final
{
public:
    /// A word of another program than etcdctl.
    void add(const ShellWord &word);
    /// A word after "etcdctl".
    void addArgument(const ShellWord &word);
    /// A flag of etcdctl that does not concern the connection.
    void addOutputFlag(const QString &name, const QString &value);
    /// A flag was used. If its value is secret, the next words may be the rest of it.
    void skipFlag(bool isSecret);

    /// Whether etcdctl's own command, such as "get", has been added.
    [[nodiscard]] bool hasCommand() const { return m_hasCommand; }
    /// How many words add() has got.
    [[nodiscard]] int count() const { return m_count; }
    /// Whether there is only one word, which is no known program. It may be the answer to "Password:".
    [[nodiscard]] bool isLoneWord() const
    {
        return m_count == 1 && !m_isKnownProgram && !m_words.first().startsWith(u'-');
    }
    /// The value of a flag or key that soundsSecret(); empty if there is none.
    [[nodiscard]] QString secret() const { return m_secret; }
    [[nodiscard]] QString phrase() const { return m_words.join(u' '); }

private:
    void addFlag(const QString &word, bool isOfKnownProgram);
    void addValue(const QString &word, bool mayBeShown);

    QStringList m_words;
    QString m_secret;
    int m_count = 0;
    int m_names = 0; // how many more words are names
    bool m_isKnownProgram = false;
    bool m_hasCommand = false;
    bool m_isAfterFlag = false;   // the next word may be the value of an unknown flag
    bool m_isAfterSecret = false; // the last word soundsSecret()
    bool m_hasEndedFlags = false;
};

} // namespace etcdscope
