// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/unusedwords.h"

#include "core/connections/profiles/etcdctloptions.h"
#include "core/values/content/secrets/secretscan.h"

#include <QRegularExpression>

#include <algorithm>
#include <limits>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

constexpr int allNames = std::numeric_limits<int>::max();

/// How many arguments of a program are names of files, hosts or containers; -1 for an unknown program.
int nameArgumentCount(const QString &program)
{
    static const QRegularExpression known(
        uR"(^(?:\S*[/\\])?(?:(crictl|docker|docker-compose|k|k3s|kubectl|microk8s|nerdctl|oc|podman|systemctl))"
        uR"(|(\.|cat|cd|doas|env|etcd|jq|less|ls|source|ssh|su|sudo|tee|time|timeout|unset|watch|xargs))"
        uR"(|ash|bash|clear|cmd|done|exit|fi|grep|head|kube-apiserver|powershell|pwsh|set|sh|sort|tail|wc|zsh))"
        uR"((?:\.exe)?$|^\[[A-Z][a-z]+\]$)"_s);
    const QRegularExpressionMatch match = known.match(program.left(200));
    return !match.hasMatch() ? -1 : match.capturedStart(1) >= 0 ? 3 : int(match.capturedStart(2) >= 0);
}

bool looksLikeName(const QString &word)
{
    static const QRegularExpression name(uR"(^([\p{L}\d_./~\\$\[\]-]|(?<=^\w):(?=\\)|(?<=\w)@(?=\w))+$)"_s);
    static const QRegularExpression token(uR"(^eyJ|[A-Za-z\d]{24})"_s);
    return word.size() <= 80 && word.contains(name) && !word.contains(token);
}

bool isFlagWord(const QString &word)
{
    return word.size() > 1 && word.startsWith(u'-');
}

} // namespace

bool isKnownProgram(const QString &word)
{
    return nameArgumentCount(word) >= 0;
}

bool soundsSecret(const QString &name)
{
    // etcd's cluster token is only a name. What follows the command `login` may be a password.
    static const QRegularExpression harmless(u"cluster.token|.*file$"_s,
                                             QRegularExpression::CaseInsensitiveOption);
    const QString rest = name.left(200).remove(harmless);
    return mentionsSecret(rest.toStdString()) || rest.contains(u"login", Qt::CaseInsensitive);
}

QString shownFlag(const QString &word)
{
    static const QRegularExpression flag(
        uR"(^(--password(?=\w)|--[A-Za-z][\w.-]{0,59}|-[A-Za-z]|--$)(=|$)?)"_s);
    const QRegularExpressionMatch match = flag.match(word);
    return match.capturedStart(2) >= 0 ? match.captured(1) : QString(match.captured(1) + u'…');
}

void UnusedWords::addFlag(const QString &word, bool isOfKnownProgram)
{
    static const QRegularExpression letters(uR"(^-([cdefilntvx]{1,3}|-|-namespace|-rm)$)"_s);
    static const QRegularExpression switches(
        uR"(^--(prefix|keys-only|from-key|print-value-only|count-only|prev-kv|cluster|recursive)$)"_s);
    const qsizetype equals = word.indexOf(u'=');
    const bool isSecret = soundsSecret(equals < 0 ? word : word.left(equals));
    const bool isHarmless = word.contains(switches) || (isOfKnownProgram && word.contains(letters));
    m_words << (isHarmless ? word : shownFlag(word));
    if (isSecret && equals >= 0 && !goBool(word.mid(equals + 1)))
        m_secret = word.mid(equals + 1);
    m_isAfterSecret = isSecret && equals < 0;
    m_isAfterFlag = equals < 0 && !isHarmless;
    if (isSecret)
        m_names = 0;
    else if (isOfKnownProgram && (word == u"-n" || word == u"--namespace"))
        ++m_names;
}

void UnusedWords::addValue(const QString &word, bool mayBeShown)
{
    if (m_isAfterSecret)
        m_secret = word;
    if (mayBeShown && !m_isAfterSecret && looksLikeName(word))
        m_words << word;
    else if (!m_words.endsWith(u"…"_s))
        m_words << u"…"_s;
    m_isAfterFlag = m_isAfterSecret = false;
}

void UnusedWords::add(const ShellWord &word)
{
    const bool isFirst = m_count++ == 0;
    if (isFlagWord(word.text))
        return addFlag(word.text, m_isKnownProgram);
    const int names = isFirst || m_isKnownProgram ? nameArgumentCount(word.text) : -1;
    addValue(word.text, isFirst || names >= 0 || (m_names > 0 && !m_isAfterFlag));
    m_isKnownProgram = m_isKnownProgram || names >= 0;
    m_names =
        soundsSecret(word.text) || (word.text == u"k" && !isFirst) ? 0 : std::max({names, m_names - 1, 0});
}

void UnusedWords::addArgument(const ShellWord &word)
{
    static const QStringList withValue = u"put set mk update elect lock txn exec-watch"_s.split(u' ');
    if (isFlagWord(word.text) && !m_isAfterSecret && !m_hasEndedFlags) {
        m_hasEndedFlags = word.text == u"--";
        return addFlag(word.text, false);
    }
    if (!m_hasCommand && !m_isAfterSecret && isEtcdctlCommand(word.text)) {
        m_hasCommand = true;
        m_isAfterFlag = false;
        m_names = withValue.contains(word.text) ? 1 : word.text == u"user" ? 2 : allNames;
        m_words << word.text;
        return;
    }
    const bool isName = m_names > 0;
    addValue(word.text, isName && !m_isAfterFlag && !m_hasEndedFlags);
    if (isName) // use up one expected name even after a flag, because the flag may take no value
        m_isAfterSecret = --m_names == 0 && soundsSecret(word.text); // hides x in "put /db/password x"
}

void UnusedWords::addOutputFlag(const QString &name, const QString &value)
{
    static const QRegularExpression format(u"^(simple|json|table|fields|protobuf|extended)$"_s);
    m_words << name;
    if (value.contains(format))
        m_words << value;
}

void UnusedWords::skipFlag(bool isSecret)
{
    m_isAfterFlag = m_isAfterSecret = false;
    if (isSecret)
        m_names = 0;
}

} // namespace etcdscope
