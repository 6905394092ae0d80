// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/pastedkey.h"

#include "core/client/net/endpoints/etcdlink.h"
#include "core/connections/profiles/pastedscript.h"

#include <QStringList>

#include <algorithm>

namespace etcdscope {

namespace {

bool namesEtcdctl(const ShellWord &word)
{
    const QString program = word.text.section(u'/', -1).section(u'\\', -1);
    return program == u"etcdctl" || program == u"etcdctl.exe";
}

/// Whether the flag of `etcdctl get` is followed by its value, as in `-w json`.
bool isFollowedByValue(const QString &flag)
{
    static const QStringList flags =
        QStringLiteral(
            "-w --write-out --endpoints --cacert --cert --key --user --password --rev --limit --order "
            "--sort-by "
            "--consistency --dial-timeout --command-timeout --keepalive-time --keepalive-timeout -d "
            "--discovery-srv --discovery-srv-name --min-mod-rev --max-mod-rev --min-create-rev "
            "--max-create-rev")
            .split(u' ');
    return flags.contains(flag);
}

std::optional<NamedKey> keyOfGetCommand(const QList<ShellWord> &words)
{
    QList<ShellWord> arguments;
    bool isPrefix = false;
    bool hasFlags = true;
    for (auto word = std::ranges::find_if(words, namesEtcdctl); word != words.end(); ++word) {
        if (!hasFlags || !word->text.startsWith(u'-'))
            arguments += *word;
        else if (word->text == u"--")
            hasFlags = false;
        else if (word->text == u"--prefix" || word->text == u"--prefix=true")
            isPrefix = true;
        else if (word->text.startsWith(u"--from-key")) // a key range is not supported
            return std::nullopt;
        else if (isFollowedByValue(word->text) && word + 1 != words.end())
            ++word;
    }
    if (arguments.size() != 3 || arguments[1].text != u"get" || !arguments[2].complete)
        return std::nullopt;
    return NamedKey{arguments[2].text.toUtf8(), isPrefix};
}

} // namespace

std::optional<NamedKey> readPastedKey(const QString &text)
{
    std::optional<NamedKey> named;
    if (const std::optional<EtcdLink> link = EtcdLink::parse(text.trimmed())) {
        named = NamedKey{link->key.value_or(link->prefix), !link->key};
    } else if (text.contains(u"etcdctl")) {
        ExactShell::Variables variables;
        ExactShell shell(repairedCommands(text), variables);
        for (auto command = shell.next(); command && !named; command = shell.next())
            named = keyOfGetCommand(ShellWord::listOf(*command));
    }
    return named && (named->isPrefix || !named->bytes.isEmpty()) ? named : std::nullopt;
}

} // namespace etcdscope
