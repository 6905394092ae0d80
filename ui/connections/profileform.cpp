// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/profileform.h"

#include "core/profiles/profileimport.h"
#include "ui/connections/authenticationgroup.h"
#include "ui/connections/endpointsgroup.h"
#include "ui/connections/generalgroup.h"
#include "ui/connections/keysgroup.h"
#include "ui/connections/networkgroup.h"
#include "ui/connections/tlsgroup.h"
#include "ui/connections/tunnelgroup.h"
#include "ui/text/connections/profiletext.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/formkeys.h"
#include "ui/workspace/question.h"

#include <QBoxLayout>
#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>
#include <QStackedWidget>
#include <QStyle>

#include <algorithm>

namespace etcdscope {

ProfileForm::ProfileForm(const Profile &profile, Purpose purpose, const QList<QStringList> &folders,
                         QWidget *parent)
    : QDialog(parent)
    , m_original(profile)
    , m_purpose(purpose)
    , m_message(new MessageBar(this))
    , m_list(named(new QListWidget(this), "form.groups", tr("Groups")))
    , m_pages(new QStackedWidget(this))
    , m_general(new GeneralGroup(folders, purpose == Purpose::New, this))
    , m_endpoints(new EndpointsGroup(this))
    , m_tls(new TlsGroup(this))
    , m_authentication(new AuthenticationGroup(
          purpose == Purpose::New,
          [this](FormLayout &layout) {
              m_endpoints->addAddressesTo(layout);
              layout.addRow(QString(), m_tls);
              layout.addWidget(m_tls, layout.rowCount() - 2, 0, 1, 2); // moves it over both columns
          },
          this))
{
    setObjectName(QStringLiteral("form"));
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(purpose == Purpose::New ? tr("New Connection")
                                           : tr("Edit %1", "a connection").arg(profileTitle(profile)));
    m_message->setObjectName(QStringLiteral("form.message"));
    m_pages->setObjectName(QStringLiteral("form.pages"));
    m_list->setSpacing(2);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    for (FormGroup *group :
         std::initializer_list<FormGroup *>{m_authentication, m_endpoints, m_general, new KeysGroup(this),
                                            new TunnelGroup(this), new NetworkGroup(this)})
        addGroup(group);
    m_groups += m_tls;
    connect(m_tls, &FormGroup::changed, this, &ProfileForm::groupChanged);
    m_list->setFixedWidth(m_list->sizeHintForColumn(0) + 36);

    auto *middle = new QHBoxLayout;
    middle->setSpacing(8);
    middle->addWidget(m_list);
    auto *const nameRow = new FormLayout; // below the pages, where it is always in sight
    auto *const column = new QVBoxLayout;
    column->addWidget(m_pages, 1);
    column->addLayout(nameRow);
    middle->addLayout(column, 1);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(12, 12, 12, 12);
    layout->setSpacing(8);
    layout->addWidget(m_message);
    layout->addLayout(middle, 1);
    m_general->addNameTo(*nameRow);
    nameRow->setContentsMargins(m_authentication->layout()->contentsMargins());
    m_tls->layout()->setContentsMargins(0, 8, 0, 8);
    int labelWidth = 0;
    for (const QLabel *label : m_authentication->findChildren<QLabel *>())
        labelWidth = std::max(labelWidth, label->buddy() ? label->sizeHint().width() : 0);
    for (QLayout *const rows : {m_authentication->layout(), m_tls->layout(), nameRow->layout()})
        static_cast<FormLayout *>(rows)->setColumnMinimumWidth(0, labelWidth);
    buildButtons();
    orderTabsByLayout(*this);

    connect(m_endpoints, &EndpointsGroup::addressesPasted, this,
            [this](const ProfileImport &read) { take(read.profile, read.password); });
    connect(m_list, &QListWidget::currentRowChanged, m_pages, &QStackedWidget::setCurrentIndex);
    m_list->setCurrentRow(0);
    const QSize room = screen()->availableSize() - QSize(32, 64);
    int width = fontMetrics().averageCharWidth() * 140;
    for (const FormGroup *group : std::as_const(m_groups)) // 56 = margins and a scroll bar
        width = std::max(width, m_list->width() + group->minimumSizeHint().width() + 56);
    resize(QSize(width, fontMetrics().height() * 48).boundedTo(room));
    present(profile);
    m_shown = this->profile();
    if (QWidget *const missingAddress = m_endpoints->wrongFieldElsewhere())
        missingAddress->setFocus();
    else
        m_general->focusName();
}

void ProfileForm::addGroup(FormGroup *group)
{
    auto *area = new QScrollArea(m_pages);
    area->setFrameShape(QFrame::NoFrame);
    area->setWidgetResizable(true);
    area->setFocusPolicy(Qt::NoFocus);
    area->setWidget(group);
    m_pages->addWidget(area);
    m_groups += group;
    m_list->addItem(group->title());
    connect(group, &FormGroup::changed, this, &ProfileForm::groupChanged);
}

void ProfileForm::buildButtons()
{
    const auto button = [this](const QString &text, const char *name, const QString &accessible) {
        auto *made = named(new QPushButton(text, this), name, accessible);
        made->setAutoDefault(false);
        return made;
    };
    QPushButton *paste = button(tr("&Import…"), "form.import", tr("Import…"));
    paste->setToolTip(tr("Fill in from addresses, flags or variables"));
    QPushButton *testing = button(tr("&Test"), "form.test", tr("Test"));
    QPushButton *cancel = button(tr("Cancel"), "form.cancel", tr("Cancel"));
    m_open = button(tr("Save and &Open"), "form.saveAndOpen", tr("Save and Open"));
    m_save = button(tr("&Save"), "form.save", tr("Save"));
    m_open->setDefault(true);
    setButtonRole(*m_open, ButtonRole::Main);
    auto *row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(paste);
    row->addWidget(testing);
    row->addStretch(1);
    row->addWidget(cancel);
    row->addWidget(m_save);
    row->addWidget(m_open);
    static_cast<QVBoxLayout *>(layout())->addLayout(row);
    placeCancel(*cancel);
    connect(paste, &QPushButton::clicked, this, &ProfileForm::importRequested);
    connect(testing, &QPushButton::clicked, this, &ProfileForm::test);
    connect(cancel, &QPushButton::clicked, this, &ProfileForm::reject);
    connect(m_open, &QPushButton::clicked, this, [this] { save(true); });
    connect(m_save, &QPushButton::clicked, this, [this] { save(false); });
    new FormKeys(*this, [this] { save(!m_open->isHidden()); });
}

Profile ProfileForm::profile() const
{
    Profile now = m_original;
    for (const FormGroup *group : m_groups)
        group->apply(now);
    return now;
}

ProfileSecrets ProfileForm::secrets() const
{
    ProfileSecrets typed;
    for (const FormGroup *group : m_groups)
        group->applySecrets(typed);
    return typed;
}

bool ProfileForm::isChanged() const
{
    const ProfileSecrets typed = secrets();
    return profile() != m_shown || typed.password || typed.passphrase || typed.proxyPassword;
}

void ProfileForm::take(const Profile &read, const std::optional<QString> &password)
{
    const Profile usual;
    Profile now = profile();
    const auto put = [&](auto Profile::*field) {
        if (!(read.*field == usual.*field))
            now.*field = read.*field;
    };
    put(&Profile::name);
    put(&Profile::api);
    put(&Profile::transport);
    put(&Profile::endpoints);
    put(&Profile::srv);
    put(&Profile::basePath);
    put(&Profile::versionPrefix);
    put(&Profile::prefixes);
    put(&Profile::separator);
    put(&Profile::user);
    if (read.usesToken || !read.user.isEmpty())
        now.usesToken = read.usesToken;
    put(&Profile::tls);
    put(&Profile::proxy);
    if (read.tunnel.isSet() && read.tunnel != now.tunnel)
        now.tls.usesSudo = false; // the user has agreed for another host
    put(&Profile::tunnel);
    put(&Profile::connectTimeout);
    put(&Profile::callTimeout);
    present(now);
    ProfileSecrets secrets;
    (read.usesToken ? secrets.token : secrets.password) = password;
    takeSecrets(secrets);
}

void ProfileForm::takeSecrets(const ProfileSecrets &secrets)
{
    for (FormGroup *group : std::as_const(m_groups))
        group->takeSecrets(secrets);
}

void ProfileForm::hideSaveAndOpen()
{
    m_open->hide();
    m_save->setDefault(true);
    setButtonRole(*m_save, ButtonRole::Main);
}

void ProfileForm::setPinned(const QByteArrayList &fingerprints)
{
    Profile now = profile();
    now.tls.acceptedFingerprints = fingerprints;
    present(now);
}

void ProfileForm::setKeychainProblem(const QString &problem)
{
    const bool untouched = !isChanged();
    m_authentication->setKeychainProblem(problem);
    if (untouched)
        m_shown = profile();
}

void ProfileForm::showProblem(const QString &text)
{
    m_message->showMessage(Severity::Critical, text);
}

void ProfileForm::closeWithoutAsking()
{
    QDialog::reject();
}

void ProfileForm::reject()
{
    if (!isChanged()) {
        QDialog::reject();
        return;
    }
    ask(*this, {.name = "form.unsaved",
                .title = m_purpose == Purpose::New ? tr("Discard this new connection?")
                                                   : tr("Discard your changes to this connection?"),
                .answers = {{tr("&Discard"), "form.discard", [this] { closeWithoutAsking(); }}},
                .cancel = {tr("&Keep Editing"), "form.keepEditing"}});
}

void ProfileForm::present(const Profile &profile)
{
    for (FormGroup *group : std::as_const(m_groups))
        group->present(profile);
    groupChanged();
}

void ProfileForm::groupChanged()
{
    Profile unnamed = profile();
    unnamed.name.clear();
    m_tls->setHasSshTunnel(unnamed.tunnel.kind == TunnelSettings::Kind::Ssh);
    m_general->setNamePlaceholder(profilePlace(unnamed));
    const QIcon sign = style()->standardIcon(QStyle::SP_MessageBoxWarning);
    QStringList problems(m_pages->count());
    for (int i = 0; i < m_groups.size(); ++i) {
        if (const QString problem = m_groups[i]->problem(); !problem.isEmpty())
            problems[m_groups[i]->wrongFieldElsewhere() || m_groups[i] == m_tls ? 0 : i] = problem;
    }
    bool anyProblem = false;
    for (int i = 0; i < problems.size(); ++i) {
        const QString &problem = problems.at(i);
        anyProblem = anyProblem || !problem.isEmpty();
        // What was not begun yet is not wrong yet.
        const bool shows = !problem.isEmpty() && (m_triedToSave || m_purpose == Purpose::Edit);
        m_list->item(i)->setIcon(shows ? sign : QIcon());
        m_list->item(i)->setToolTip(plainToolTip(shows ? problem : QString()));
    }
    if (!anyProblem && m_triedToSave)
        m_message->dismiss();
}

bool ProfileForm::showFirstProblem()
{
    m_triedToSave = true;
    groupChanged();
    const auto wrong =
        std::ranges::find_if(m_groups, [](const FormGroup *group) { return !group->problem().isEmpty(); });
    if (wrong == m_groups.end())
        return false;
    QWidget *const onFirstPage = (*wrong)->wrongFieldElsewhere();
    m_list->setCurrentRow(onFirstPage || *wrong == m_tls ? 0 : int(wrong - m_groups.begin()));
    if (onFirstPage)
        onFirstPage->setFocus();
    else
        (*wrong)->focusFirst();
    showProblem((*wrong)->problem());
    return true;
}

void ProfileForm::save(bool open)
{
    if (showFirstProblem())
        return;
    Profile own = profile();
    own.isFromOthers = false; // the person has seen where it leads
    emit saved(own, secrets(), open);
    accept();
}

void ProfileForm::test()
{
    if (!showFirstProblem())
        emit testRequested(profile(), secrets());
}

} // namespace etcdscope
