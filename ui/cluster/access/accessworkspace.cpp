// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/access/accessworkspace.h"

#include "core/base/async/chained.h"
#include "core/connections/session/session.h"
#include "core/keys/search/textfilter.h"
#include "ui/text/errortext.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/apiswitch.h"
#include "ui/workspace/writetarget.h"

#include <QAction>
#include <QByteArrayList>
#include <QKeySequence>
#include <QLabel>
#include <QList>
#include <QPointer>
#include <QPushButton>
#include <QShowEvent>
#include <QStringList>

namespace etcdscope {

namespace {

QByteArray rowOfAccount(const Account &account)
{
    return (account.isRole ? 'r' : 'u') + account.name;
}

Account accountOfRow(const QByteArray &id)
{
    return {id.mid(1), id.startsWith('r')};
}

} // namespace

AccessWorkspace::AccessWorkspace(Session &session, ActionRegistry &registry, QWidget *parent)
    : ListWorkspace({.id = "access",
                     .title = tr("Access"),
                     .filter = tr("Filter by name"),
                     .unchosen = tr("No user or role selected"),
                     .unchosenText = tr("Select one to see its permissions."),
                     .columns = {{tr("Name")}, {tr("Roles or users"), 19}},
                     .isCompact = true},
                    session, registry, parent)
    , m_session(session)
{
    buildActions();
    buildHeader();
    for (Link *link : session.links())
        addRealm(link);
    updateActions();
    connect(&session, &Session::linkAdded, this, &AccessWorkspace::addRealm);
    connect(&session, &Session::linkAdded, this, &AccessWorkspace::askWhetherV2IsOpen);
    connect(&session, &Session::refreshed, this, &AccessWorkspace::reloadRealm);
    connect(m_api, &ApiSwitch::currentIndexChanged, this, [this] {
        sheets().closeSheet();
        reloadRealm();
        rowsChanged();
    });
}

AccessWorkspace::~AccessWorkspace()
{
    list().disconnect(this);
    delete &sheets(); // pages and sheets borrow the realms
}

void AccessWorkspace::buildActions()
{
    using enum ActionRegistry::Effect;
    const auto assign = [this] {
        const auto [name, isRole] = selected();
        present(
            AccountSheet::assignment(realm(), isRole ? QByteArray() : name, isRole ? name : QByteArray()));
    };
    m_newUser = addCommand("newUser", tr("New &User…"), Writes,
                           [this] { present(AccountSheet::newUser(realm())); }, {QKeySequence::New});
    m_newRole =
        addCommand("newRole", tr("New &Role…"), Writes, [this] { present(AccountSheet::newRole(realm())); },
                   {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_N)});
    m_actions = {.password =
                     addCommand("password", tr("&Change Password…"), Writes,
                                [this] { present(AccountSheet::password(realm(), selected().name)); }),
                 .assign = addCommand("assign", tr("&Grant or Revoke Role…"), Writes, assign),
                 .permit = addCommand("permit", tr("Grant &Permission…"), Writes,
                                      [this] { askForPermission(PermissionSheet::Purpose::Add); }),
                 .exclude = addCommand("exclude", tr("Deny &Keys…"), Writes,
                                       [this] { askForPermission(PermissionSheet::Purpose::Exclude); }),
                 .remove = addCommand("delete", tr("&Delete…"), Writes,
                                      [this] { present(AccountSheet::deletion(realm(), selected())); },
                                      {QKeySequence(Qt::Key_Delete)})};
    m_actions.permit->setIcon(glyphIcon(Glyph::Add));
    m_enable = addCommand("enable", tr("E&nable Authentication…"), Writes,
                          [this] { present(AccountSheet::enabling(realm())); });
    m_disable = addCommand("disable", tr("Dis&able Authentication…"), Writes,
                           [this] { present(AccountSheet::disabling(realm())); });
    QAction *const refresh = addCommand("refresh", tr("Re&load Users and Roles"), Reads,
                                        [this] { reloadRealm(); }, {QKeySequence(Qt::CTRL | Qt::Key_R)});
    setHeadActions(m_newUser, {m_newUser, m_newRole, m_enable, m_disable, refresh});
    list().setMenuActions(m_actions.all());
    connect(&list(), &GroupedList::linkClicked, m_newRole, &QAction::trigger);
}

void AccessWorkspace::buildHeader()
{
    auto *const row = new FrameRow(FrameRow::Kind::Second, this);
    row->parts().setContentsMargins(8, 0, 8, 1);
    m_state = new CutLabel(row);
    m_state->setObjectName(QStringLiteral("accessState"));
    m_turnOn = newLinkButton(QStringLiteral("accessTurnOn"), tr("Enable…"), row);
    connect(m_turnOn, &QPushButton::clicked, m_enable, &QAction::trigger);
    row->parts().addWidget(m_state, 1);
    row->parts().addWidget(m_turnOn);
    m_api = new ApiSwitch(m_session, QStringLiteral("accessApi"), this);
    frameList(m_api, row, nullptr);
}

void AccessWorkspace::addRealm(Link *link)
{
    Realm &added = *m_realms.emplace_back(std::make_unique<Realm>(m_session, *link));
    connect(&added.target, &WriteTarget::unlockRequested, this, &Workspace::unlockRequested);
    connect(&added.book, &AccountBook::wasRead, this, &AccessWorkspace::rowsChanged);
    connect(&added.book, &AccountBook::wasRead, this, &AccessWorkspace::askWhetherV2IsOpen);
    connect(&added.book, &AccountBook::loginChanged, this,
            [this](const QByteArray &user, const QString &password) {
                m_session.setLogin({QString::fromUtf8(user), password});
            });
}

Realm &AccessWorkspace::realm() const
{
    return *m_realms[size_t(m_api->currentIndex())];
}

Account AccessWorkspace::selected() const
{
    return accountOfRow(list().current());
}

void AccessWorkspace::reloadRealm()
{
    if (isVisible())
        realm().book.reload();
}

/// Enabling authentication through v3 leaves the v2 API open.
void AccessWorkspace::askWhetherV2IsOpen()
{
    const Link *const v2 = m_session.linkOf(Api::V2);
    if (!v2 || !isVisible() || !m_realms.front()->isV3() || !m_realms.front()->accounts().isEnabled)
        return;
    m_v2Question = v2->access()->isRequired().then(this, [this](const Result<bool> &isRequired) {
        m_isV2Open = isRequired && !*isRequired;
        explainList();
    });
}

void AccessWorkspace::showEvent(QShowEvent *event)
{
    ListWorkspace::showEvent(event);
    if (!event->spontaneous()) // a window that comes back from another desktop is no request
        reloadRealm();
}

// --- showing ---

ListCell AccessWorkspace::cell(const QByteArray &id, int column) const
{
    const auto [name, isRole] = accountOfRow(id);
    const Accounts &accounts = realm().accounts();
    if (column == 0)
        return {.text = shortName(name), .glyph = isRole ? Glyph::Shield : Glyph::User};
    if (isRole)
        return {.text = accounts.isComplete ? tr("%n user(s)", nullptr, int(accounts.usersOf(name).size()))
                                            : QString(),
                .tone = Tone::Muted};
    if (!accounts.mayDoAnything(name))
        return {.text = tr("no permissions"), .tone = Tone::Warning};
    const QByteArrayList roles = accounts.rolesOf(name);
    return {.text = roles.size() == 1 ? shortName(roles[0]) : tr("%n role(s)", nullptr, int(roles.size())),
            .tone = Tone::Muted};
}

void AccessWorkspace::updateRows()
{
    updateActions();
    std::vector<ListGroup> groups{
        {.title = tr("Users")},
        {.title = tr("Roles"),
         .link = m_newRole->isEnabled() ? ActionRegistry::plainTextOf(m_newRole) : QString()}};
    const auto add = [&](const Account &account) {
        if (filter().matches(account.name))
            groups[account.isRole].rows.push_back(rowOfAccount(account));
    };
    for (const auto &user : realm().accounts().users)
        add({user.first, false});
    for (const auto &role : realm().accounts().roles)
        add({role.first, true});
    const QByteArray first = groups[0].rows.empty() ? QByteArray() : groups[0].rows[0];
    list().setGroups(std::move(groups));
    // Painting the list and making the page are too much for one turn of the event loop.
    QTimer::singleShot(20, this, [this, first] {
        if (list().current().isEmpty() && !sheets().sheet())
            list().select(first);
    });
    explainList();
}

bool AccessWorkspace::hasAllRows() const
{
    return realm().book.readAt() != 0;
}

void AccessWorkspace::explainList()
{
    const AccountBook &book = realm().book;
    const Accounts &accounts = book.accounts();
    const bool isKnown = book.readAt() != 0;
    m_state->setText(!isKnown             ? QString()
                     : accounts.isEnabled ? tr("Authentication enabled")
                                          : tr("Authentication disabled"));
    m_turnOn->setVisible(m_enable->isEnabled());
    QString doubt;
    QString remedy;
    if (isKnown && book.error() && book.error()->mayPass()) {
        doubt = tr("Last loaded at %1. %2").arg(timeOfDayText(book.readAt()), errorSentence(*book.error()));
    } else if (isKnown && !accounts.isComplete) {
        doubt = accounts.users.empty()
                    ? tr("Listing users requires the root role.")
                    : tr("Without the root role, you see only your own user and cannot make changes.");
        remedy = tr("Sign In As…");
    } else if (isKnown && !accounts.isEnabled) {
        doubt = tr("All clients have full access.");
    } else if (isKnown && realm().isV3() && m_isV2Open) {
        doubt = tr("Anyone who can connect has full access to the v2 keys. Switch to v2 and enable "
                   "authentication there too.");
    } else if (isKnown && !realm().isV3() && !accounts.permissionsOf(guestRole).empty()) {
        doubt = tr("Anonymous clients have the guest role.");
    }
    if (const QPushButton *const signIn = showDoubt(doubt, remedy))
        connect(signIn, &QPushButton::clicked, this, &Workspace::signInRequested);

    if (book.error() || (!accounts.isComplete && accounts.users.empty()))
        nothing().setContent(tr("Cannot list users"), book.error() ? errorText(*book.error()) : QString());
    else
        nothing().setContent(isKnown ? tr("No matching users or roles") : tr("Loading…"), {});
}

void AccessWorkspace::updateCells()
{
    const bool hasPage = selected().isIn(realm().accounts());
    AccountPage *&page = m_pages[&realm()];
    if (hasPage && !page) {
        page = new AccountPage(realm(), m_actions);
        connect(page, &AccountPage::sheetMade, this, &AccessWorkspace::present);
    }
    if (hasPage)
        page->showAccount(selected());
    setPage(hasPage ? page : nullptr);
    updateActions();
}

void AccessWorkspace::updateActions()
{
    const Accounts &accounts = realm().accounts();
    const QList<std::pair<bool, QString>> always{
        {realm().book.readAt() == 0, tr("The Access page has not loaded the users yet.")},
        {!accounts.isComplete, tr("This requires the root role.")}};
    const auto offer = [&always](QAction *action, const QList<std::pair<bool, QString>> &more = {}) {
        ActionRegistry::setUnavailableIf(action, always + more);
    };
    const std::pair nobody{!selected().isIn(accounts), tr("Select a user or a role first.")};
    const std::pair noRole{accounts.roles.size() < 2, tr("Add a role first. Permissions belong to roles.")};
    offer(m_newUser);
    offer(m_newRole);
    offer(m_enable, {{accounts.isEnabled, tr("Authentication is already enabled.")}});
    offer(m_disable, {{!accounts.isEnabled, tr("Authentication is already disabled.")}});
    offer(m_actions.password, {{nobody.first || selected().isRole, tr("Select a user first.")}});
    offer(m_actions.assign, {nobody});
    offer(m_actions.permit);
    offer(m_actions.exclude,
          {{!realm().isV3(), tr("The v2 API has no ranges, so grant each allowed prefix instead.")}, noRole});
    offer(m_actions.remove,
          {nobody, {selected() == Account{rootName, true}, tr("The root role is built in.")}});
}

// --- changing ---

void AccessWorkspace::askForPermission(PermissionSheet::Purpose purpose)
{
    const QByteArrayList roles = selected().rolesIn(realm().accounts());
    const AccountPage *const page = m_pages.value(&realm());
    const QByteArray key = page ? page->askedKey() : QByteArray();
    present(new PermissionSheet(realm(), purpose,
                                roles.size() == 1 && roles[0] != rootName ? roles[0] : QByteArray(),
                                KeyRange::prefix(key.first(directorySize(key, realm().separator())))));
}

void AccessWorkspace::present(AccountSheet *sheet)
{
    const auto seen = std::make_shared<Accounts>(sheet->realm().accounts());
    connect(sheet, &AccountSheet::confirmed, this, [this, sheet, seen] {
        const AccountChanges changes = sheet->changes();
        sheets().message().dismiss();
        sheet->setSending(true);
        letFinish(m_session.jobs().run(Job::Type::Accounts, sheet->realm().book.apply(changes, *seen)), this,
                  [this, changes, seen, open = QPointer(sheet)](const Result<AccountBook::Outcome> &outcome) {
                      using enum AccountChange::Kind;
                      if (open) {
                          *seen = open->realm().accounts();
                          open->setSending(false);
                      }
                      if (outcome->error)
                          return sayFailed(*outcome, changes.size());
                      const AccountChange &last = changes.back();
                      if (open && open == sheets().sheet()) {
                          sheets().closeSheet();
                          if (last.kind == AddUser || last.kind == AddRole)
                              selectSoon(rowOfAccount({last.user + last.role, last.kind == AddRole}));
                      }
                      m_session.firstLink()->rights().askAnew();
                      sayDone(last);
                  });
    });
    sheets().present(sheet);
}

void AccessWorkspace::sayDone(const AccountChange &last)
{
    using enum AccountChange::Kind;
    const QString name = shortName(last.user.isEmpty() ? last.role : last.user);
    switch (last.kind) {
    case AddUser:
    case AddRole:
        return emit messageRequested(tr("Added %1").arg(name));
    case DeleteUser:
    case DeleteRole:
        return emit messageRequested(tr("Deleted %1").arg(name));
    case SetPassword:
        return emit messageRequested(tr("Changed the password of %1").arg(name));
    case GrantRole:
    case RevokeRole:
        return emit messageRequested(tr("Changed the roles of %1").arg(name));
    case SetPermission:
        return emit messageRequested(tr("Changed the permissions of %1").arg(name));
    case Enable:
    case Disable:
        emit messageRequested(last.kind == Enable ? tr("Authentication enabled")
                                                  : tr("Authentication disabled"));
    }
}

void AccessWorkspace::sayFailed(const AccountBook::Outcome &outcome, size_t total)
{
    if (outcome.isOvertaken)
        return sheets().message().showMessage(
            Severity::Warning,
            tr("Nothing was sent: somebody else changed this user or role, so review your change again."));
    const Error &error = *outcome.error;
    QStringList sentences;
    if (outcome.done > 0)
        sentences += tr("%1 of %2 steps completed.").arg(outcome.done).arg(total);
    if (error.mayHaveHappened())
        sentences += tr("The change may have been applied in full or in part, so check the user or role.");
    sentences += error.serverMessage.contains(u"no password user")
                     ? tr("A user added without a password cannot get one, so delete it and add it again.")
                     : changeFailureText(error);
    sheets().message().showMessage(Severity::Critical, sentences.join(u' '), error.toString());
}

WorkspaceSpec accessWorkspace()
{
    return {.id = "access",
            .title = AccessWorkspace::tr("Access"),
            .icon = glyphIcon(Glyph::User),
            .make = [](const TabContext &tab, QWidget *parent) -> Workspace * {
                return new AccessWorkspace(tab.session, tab.actions, parent);
            },
            .whyNot =
                [](Session &session) {
                    return session.firstLink()->access() ? QString()
                                                         : AccessWorkspace::tr("This store has no users.");
                }};
}

} // namespace etcdscope
