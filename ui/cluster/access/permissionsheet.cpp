// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/access/permissionsheet.h"

#include "core/base/printable.h"
#include "core/cluster/access/accessrules.h"
#include "ui/cluster/access/accesstext.h"
#include "ui/text/keytext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/fields/prefixfield.h"
#include "ui/workspace/writetarget.h"

#include <QByteArrayList>
#include <QByteArrayView>
#include <QComboBox>
#include <QLineEdit>
#include <QStringList>

#include <algorithm>

namespace etcdscope {

namespace {

// The rows of the choices.
enum ExtentRow { PrefixRow, SingleRow, EveryKeyRow, SpanRow };
enum UsesRow { ReadRow, WriteRow, BothRow, NothingRow };

Permission chosenPermission(const KeyRange &range, int row)
{
    return {range, row == ReadRow || row == BothRow, row == WriteRow || row == BothRow};
}

} // namespace

PermissionSheet::PermissionSheet(Realm &realm, Purpose purpose, const QByteArray &role, const KeyRange &range)
    : AccountSheet(realm, Kind::Form)
    , m_purpose(purpose)
    , m_range(range)
{
    if (purpose != Purpose::Edit) {
        m_role = addAccounts({role, true});
        addRangeFields();
        if (!role.isEmpty())
            setFirstFocus(*this, m_key);
    }
    m_uses = addChoice(purpose == Purpose::Exclude ? tr("Re&voke") : tr("&Allow"), "permissionUses",
                       {tr("Read"), tr("Write and delete"), tr("Read, write and delete")});
    if (purpose == Purpose::Edit) {
        const Permission now = realm.accounts().permissionOf(role, range);
        m_uses->addItem(tr("None (revoke)"));
        m_uses->setCurrentIndex(!now.writes ? ReadRow : now.reads ? BothRow : WriteRow);
        labelEdit(role, now, now);
    } else if (purpose == Purpose::Add) {
        setWords(tr("Grant a permission in %1").arg(target().text()), tr("Grant"));
        m_role->setEditable(true);
        m_role->setInsertPolicy(QComboBox::NoInsert);
        m_role->setCompleter(nullptr); // it would turn the new name "read" into the existing "readers"
        m_role->lineEdit()->setPlaceholderText(tr("An existing or a new role"));
        connect(m_role, &QComboBox::editTextChanged, this, &PermissionSheet::follow);
    } else {
        setWords(tr("Revoke a role's access to keys in %1").arg(target().text()), tr("Revoke Access"), true);
        m_uses->setCurrentIndex(BothRow);
    }
    propose([this, purpose, role](AccountChanges &changes) {
        const QByteArray chosen = m_role ? chosenRole() : role;
        const QString why = chosen.isEmpty()     ? tr("Choose a role.")
                            : chosen == rootName ? tr("The root role always has full access.")
                                                 : problem();
        return !why.isEmpty()                ? Effect{.problem = why}
               : purpose == Purpose::Exclude ? exclude(changes, chosen)
                                             : permit(changes, chosen);
    });
}

void PermissionSheet::addRangeFields()
{
    m_extent =
        addChoice(tr("&Scope"), "permissionExtent", {tr("Key prefix"), tr("Single key"), tr("All keys")});
    if (realm().isV3())
        m_extent->addItem(tr("Key range"));
    m_key = addPrefix(tr("Ke&y"), "permissionKey", realm().link.keys(), tr("/config/"));
    m_end = addLine(tr("Range &end (exclusive)"), "permissionEnd", {}, tr("no end"));
    m_end->setFont(monospaceFont());
    m_key->setBytes(m_range.begin);
    m_key->selectAll();
    setShown(m_end, false);
    connect(m_extent, &QComboBox::currentIndexChanged, this, [this](int row) {
        m_key->setMode(row == PrefixRow ? PrefixField::Mode::Prefix : PrefixField::Mode::Literal);
        setShown(m_key, row != EveryKeyRow);
        setShown(m_end, row == SpanRow);
    });
}

QByteArray PermissionSheet::chosenRole() const
{
    const QString text = m_role->currentText();
    const int row = text == m_role->itemText(m_role->currentIndex()) ? m_role->currentIndex() : -1;
    return row < 0 ? text.trimmed().toUtf8() : m_role->currentData().toByteArray();
}

KeyRange PermissionSheet::range() const
{
    if (!m_extent)
        return m_range;
    const QByteArray key = m_key->bytes();
    const QByteArray end = fromPrintable(m_end->text().trimmed());
    // etcd stores a range from the zero byte like one from the start, so it has to match that permission.
    const auto asStored = [](KeyRange range) {
        if (range.begin == QByteArray(1, '\0'))
            range.begin.clear();
        return range;
    };
    switch (m_extent->currentIndex()) {
    case PrefixRow:
        return key == "/" && !realm().isV3() ? KeyRange::all() : asStored(KeyRange::prefix(key));
    case SingleRow:
        return KeyRange::single(key);
    case SpanRow:
        return asStored(end.isEmpty() ? KeyRange::from(key) : KeyRange::span(key, end));
    default:
        return KeyRange::all();
    }
}

QString PermissionSheet::problem() const
{
    if (m_extent && m_extent->currentIndex() != EveryKeyRow) {
        if (m_key->text().trimmed().isEmpty())
            return tr("Enter a key.");
        if (!realm().isV3() && !m_key->text().trimmed().startsWith(u'/'))
            return tr("A v2 key must start with a slash.");
        if (!realm().isV3() && m_extent->currentIndex() == SingleRow && m_key->bytes().endsWith('*'))
            return tr("Remove the asterisk and choose “Key prefix” instead.");
    }
    return range().isEmpty() && m_uses->currentIndex() != NothingRow
               ? tr("The range is empty: its end must sort after its first key.")
               : QString();
}

EffectSheet::Effect PermissionSheet::permit(AccountChanges &changes, const QByteArray &role)
{
    Permission wanted = chosenPermission(range(), m_uses->currentIndex());
    const Permission now = realm().accounts().permissionOf(role, wanted.range);
    if (m_purpose == Purpose::Edit) {
        labelEdit(role, now, wanted);
    } else { // etcd's grant replaces the permission for the same range
        wanted.reads |= now.reads;
        wanted.writes |= now.writes;
    }
    if (wanted == now)
        return {.problem = m_purpose == Purpose::Edit
                               ? tr("The role already has this permission.")
                               : tr("The role already has this access. To take access away, edit the "
                                    "permission in the Permissions table.")};
    changes = {{.kind = AccountChange::Kind::SetPermission, .role = role, .permission = wanted}};
    const bool isNew = m_purpose == Purpose::Add && !Account{role, true}.isIn(realm().accounts());
    if (isNew)
        changes.insert(changes.begin(), {.kind = AccountChange::Kind::AddRole, .role = role});
    const QString creation =
        isNew ? tr("The role %1 will be created.").arg(shortName(role)) + u'\n' : QString();
    return {.text = creation + differenceFor({role, true}) + u'\n' +
                    tr("Matching keys: %1").arg(loadedKeys(wanted.range)),
            .problem = isNew ? nameProblem({role, true}) : QString(),
            .warning = AccessText::pitfall(wanted.range, realm().separator())};
}

void PermissionSheet::labelEdit(const QByteArray &role, const Permission &now, const Permission &wanted)
{
    const bool losesRead = now.reads && !wanted.reads;
    const bool losesWrite = now.writes && !wanted.writes;
    QString button = wanted == now ? tr("Change") : tr("Grant");
    if (losesRead && losesWrite)
        button = tr("Revoke Permission");
    else if (losesRead)
        button = wanted.writes && !now.writes ? tr("Revoke Read, Grant Write") : tr("Revoke Read Access");
    else if (losesWrite)
        button = wanted.reads && !now.reads ? tr("Revoke Write, Grant Read") : tr("Revoke Write Access");
    setWords(tr("Permission of the role %1 for %2 in %3")
                 .arg(shortName(role), AccessText::range(m_range), target().text()),
             button, losesRead || losesWrite);
}

EffectSheet::Effect PermissionSheet::exclude(AccountChanges &changes, const QByteArray &role) const
{
    const Permission denied = chosenPermission(range(), m_uses->currentIndex());
    changes = changesToExclude(realm().accounts(), role, denied);
    if (changes.empty())
        return {.problem = tr("The role does not have this permission.")};
    QStringList lines{tr("etcd has no deny rules, so the role's permissions change like this:")};
    KeyRanges touched;
    for (const AccountChange &change : changes) {
        const auto &[keys, reads, writes] = change.permission;
        lines += tr("• %1: %2")
                     .arg(AccessText::range(keys),
                          reads || writes ? AccessText::uses(reads, writes) : tr("revoked"));
        touched = touched.with(keys);
    }
    lines += {QString(), tr("Denied keys: %1").arg(loadedKeys(touched.within(denied.range))),
              tr("Keys still allowed: %1").arg(loadedKeys(touched.minus(denied.range))), QString(),
              tr("etcd rejects any request that includes a denied key, so listing or watching the parent "
                 "folder will fail.")};

    const Accounts after = realm().accounts().after(changes);
    const auto allows = [&denied](const Permission &one) {
        return ((one.reads && denied.reads) || (one.writes && denied.writes)) &&
               !KeyRanges(one.range).within(denied.range).isEmpty();
    };
    QByteArrayList unhindered = after.usersOf(role);
    unhindered.removeIf([&](const QByteArray &user) {
        return std::ranges::none_of(after.rolesOf(user), [&](const QByteArray &other) {
            return std::ranges::any_of(after.permissionsOf(other), allows);
        });
    });
    QStringList warnings{AccessText::pitfall(denied.range, realm().separator())};
    if (!unhindered.isEmpty())
        warnings += tr("Still allowed through another role: %1").arg(AccessText::names(unhindered));
    return {.text = lines.join(u'\n'), .warning = warnings.join(u'\n')};
}

/// The first few keys that the tree has in these ranges, and how many there are.
QString PermissionSheet::loadedKeys(const KeyRanges &ranges) const
{
    constexpr qsizetype most = 1'008;
    QByteArrayList keys;
    for (const KeyRange &one : ranges) {
        realm().link.keys().index().visit(one.begin, [&](QByteArrayView key, const KeyIndex::Row &) {
            const bool counts = one.contains(key) && keys.size() < most;
            if (counts)
                keys += key.toByteArray();
            return counts;
        });
    }
    return keys.isEmpty()        ? tr("none among the loaded keys")
           : keys.size() == most ? tr("at least %1").arg(AccessText::names(keys))
                                 : AccessText::names(keys);
}

} // namespace etcdscope
