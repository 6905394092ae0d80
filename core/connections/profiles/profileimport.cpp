// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/profileimport.h"

#include "core/connections/profiles/addresslist.h"
#include "core/connections/profiles/commandreader.h"
#include "core/connections/profiles/etcdkeeperimport.h"
#include "core/connections/profiles/givenoptions.h"
#include "core/text/textinput.h"

#include <algorithm>

namespace etcdscope {

ProfileImport ProfileImport::fromText(const QString &text, PathRules rules)
{
    if (const qsizetype size = text.toUtf8().size(); size > maxTextSize) {
        ProfileImport refused;
        refused.notes << Note{Note::Kind::TooLarge, QString::number(size)};
        return refused;
    }
    const QString plain = pastedText(text);
    if (auto read = importFromEtcdkeeper(plain))
        return std::move(*read);
    GivenOptions given(rules);
    if (const QStringList listed = listedAddresses(plain); !listed.isEmpty())
        given.setAddresses(listed);
    else
        readCommands(plain, given);
    return given.finish();
}

ProfileImport ProfileImport::fromEnvironment(const QProcessEnvironment &environment)
{
    GivenOptions given;
    QStringList names = environment.keys();
    names.sort();
    for (const QString &name : std::as_const(names)) {
        if (const auto info = etcdctlVariable(name))
            given.set(GivenOptions::Source::Variable, *info, name, {environment.value(name)});
        else if (name.startsWith(QLatin1String("ETCDCTL_")))
            given.addUnused(name);
    }
    return given.finish();
}

bool ProfileImport::has(Note::Kind kind) const
{
    return std::ranges::any_of(notes, [kind](const Note &note) { return note.kind == kind; });
}

} // namespace etcdscope
