// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/pastedscript.h"

#include <QString>
#include <QStringList>

namespace etcdscope {

/// Whether the word is a program that people use around etcdctl, such as sudo or kubectl.
[[nodiscard]] bool isKnownProgram(const QString &word);
/// Whether the name of a flag, variable or key suggests a secret, such as a password or a token.
[[nodiscard]] bool soundsSecret(const QString &name);
/// The name of a flag without its value: "--colour" for "--colour=red", and "-p…" for "-phunter2".
[[nodiscard]] QString shownFlag(const QString &word);

/// Builds a displayable phrase from the unused words of one command. Any value may be a password, so a word
/// is shown only where a name is expected. Other words become an ellipsis (input left, result right):
///
///     etcdctl put /db/host 10.0.0.4 --lease=7     put /db/host … --lease
///     kubectl -n kube-system exec etcd-0          kubectl -n kube-system exec etcd-0
///     mysql -u root -p hunter2                    mysql -u … -p …
class UnusedWords final
{
public:
    /// Adds a word of a command other than etcdctl. addArgument() adds a word that follows "etcdctl".
    void add(const ShellWord &word);
    void addArgument(const ShellWord &word);
    /// A flag of etcdctl that does not concern the connection.
    void addOutputFlag(const QString &name, const QString &value);
    /// Call this for an imported flag. After a secret value, later words are hidden: they may be part of it.
    void skipFlag(bool isSecret);

    /// Whether etcdctl's own command, such as "get", has been added.
    [[nodiscard]] bool hasCommand() const { return m_hasCommand; }
    [[nodiscard]] int count() const { return m_count; }
    /// Whether there is only one word, and it is no known program. Such a word may be a pasted password.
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
    int m_names = 0; // how many of the next words are names, which may be shown
    bool m_isKnownProgram = false;
    bool m_hasCommand = false;
    bool m_isAfterFlag = false;   // the next word may be the value of an unknown flag
    bool m_isAfterSecret = false; // the previous word suggested a secret, so hide the next
    bool m_hasEndedFlags = false;
};

} // namespace etcdscope
