// SPDX-License-Identifier: Apache-2.0
#include "core/values/validation/inidialects.h"

#include <QRegularExpression>

namespace etcdscope {

namespace {

bool hasIniSection(const Document &document, std::initializer_list<const char *> names)
{
    return document.syntax == TextSyntax::Ini &&
           std::ranges::any_of(names, [&document](const char *name) { return document.tree.find(name); });
}

qsizetype columnOfPart(const Document &document, const Datum &part)
{
    return part.begin - document.text.lastIndexOf('\n', part.begin);
}

} // namespace

bool isCommonIni(const Document &document)
{
    return document.syntax == TextSyntax::Ini && document.encoding.key.endsWith(".ini") &&
           !hasIniSection(document, {"mysqld", "mysql", "mysqldump", "client", "mariadb", "Peer"});
}

bool repeatsAnySetting(const Document &document)
{
    return hasIniSection(document, {"Unit", "Service", "Socket", "Timer", "Match", "Network", "uwsgi"});
}

bool isListSetting(const std::string &name)
{
    static const QRegularExpression lists(QStringLiteral(
        R"(^--|\[\]$|^(?:zend_)?extension$|^(?:fetch|push|pushurl|insteadOf)$|^(?:loose.)?(?:replicate.|)"
        R"(binlog.(?:do|ignore).db|plugin.load.add|performance.schema.instrument|ignore.(?:db.dir|table)))"));
    return lists.match(QString::fromStdString(name)).hasMatch();
}

const Datum *findLoneSwitch(const Document &document)
{
    std::vector<const Datum *> sections{&document.tree};
    std::vector<const Datum *> switches;
    bool hasAssignment = false;
    for (size_t at = 0; at < sections.size(); ++at) {
        const std::vector<Datum> &items = sections[at]->items;
        for (size_t i = 0; i + 1 < items.size(); i += 2) {
            const Datum &name = items[i];
            const Datum::Kind kind = items[i + 1].kind;
            // Report nothing in an Ansible inventory ("[web:vars]", "web1 port=80"): it lists bare hosts.
            if (kind == Datum::Kind::Map ? name.text.ends_with(":vars") : name.bytes().contains(' '))
                return nullptr;
            // Two lines need no "=": an indented value below a bare name, and the "}" of krb5.ini.
            const bool isContinuation =
                !switches.empty() && columnOfPart(document, name) > columnOfPart(document, *switches.back());
            if (kind == Datum::Kind::Map)
                sections.push_back(&items[i + 1]);
            else if (kind != Datum::Kind::Null)
                hasAssignment = true;
            else if (!isContinuation && name.text != "}")
                switches.push_back(&name);
        }
    }
    return hasAssignment && switches.size() == 1 ? switches.front() : nullptr;
}

const Datum *findIndentedSection(const Document &document)
{
    const std::vector<Datum> &items = document.tree.items;
    for (size_t i = 3; i < items.size(); i += 2) {
        const std::vector<Datum> &before = items[i - 2].items;
        const bool isNested = items[i - 1].text.starts_with('['); // ConfigObj's "[[name]]" may be indented
        if (!before.empty() && !isNested &&
            columnOfPart(document, items[i]) > columnOfPart(document, before[before.size() - 2]))
            return &items[i];
    }
    return nullptr;
}

} // namespace etcdscope
