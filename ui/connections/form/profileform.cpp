// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/form/profileform.h"

#include "core/connections/profiles/profileimport.h"
#include "ui/connections/diagnosis/testsummary.h"
#include "ui/connections/form/authenticationgroup.h"
#include "ui/connections/form/endpointsgroup.h"
#include "ui/connections/form/generalgroup.h"
#include "ui/connections/form/keysgroup.h"
#include "ui/connections/form/networkgroup.h"
#include "ui/connections/form/tlsgroup.h"
#include "ui/connections/form/tunnelgroup.h"
#include "ui/text/connections/profiletext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/sheets/formkeys.h"
#include "ui/workspace/sheets/question.h"

#include <QBoxLayout>
#include <QEvent>
#include <QLabel>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>
#include <QStyle>
#include <QTabBar>
#include <QTabWidget>

#include <algorithm>
#include <tuple>

namespace etcdscope {

namespace {

/// Leaves out what has no effect on a test.
Profile connectionSettingsOf(Profile profile)
{
    profile.name.clear();
    profile.environment = {};
    profile.secretKeeping = {};
    profile.readOnly = profile.keepWork = profile.keepHistory = false;
    return profile;
}

bool hasSecuritySettings(const Profile &profile)
{
    const auto fieldsOf = [](const Profile &p) {
        return std::tie(p.tls, p.tunnel, p.keepWork, p.keepSecrets, p.keepHistory, p.keepVisits);
    };
    return fieldsOf(profile) != fieldsOf(Profile());
}

bool hasAdvancedSettings(const Profile &profile)
{
    const auto fieldsOf = [](const Profile &p) {
        return std::tie(p.transport, p.proxy, p.connectTimeout, p.callTimeout, p.compression, p.prefixes,
                        p.separator, p.loadMode, p.srv, p.api, p.basePath, p.versionPrefix, p.redirects,
                        p.folder, p.environment.label, p.environment.colour, p.autoOpen);
    };
    return fieldsOf(profile) != fieldsOf(Profile());
}

} // namespace

ProfileForm::ProfileForm(const Profile &profile, Purpose purpose, const QList<QStringList> &folders,
                         QWidget *parent)
    : QDialog(parent)
    , m_original(profile)
    , m_purpose(purpose)
    , m_message(new MessageBar(this))
    , m_pages(new QTabWidget(this))
    , m_general(new GeneralGroup(folders, purpose == Purpose::New, this))
    , m_endpoints(new EndpointsGroup(this))
    , m_tls(new TlsGroup(this))
    , m_authentication(new AuthenticationGroup(
          purpose == Purpose::New,
          [this](FormLayout &layout) {
              m_general->addNameTo(layout);
              m_endpoints->addAddressesTo(layout);
          },
          this))
    , m_test(new TestSummary(this))
{
    setObjectName(QStringLiteral("form"));
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(purpose == Purpose::New ? tr("New Connection")
                                           : tr("Edit %1", "a connection").arg(profileTitle(profile)));
    m_message->setObjectName(QStringLiteral("form.message"));
    m_pages->setObjectName(QStringLiteral("form.pages"));
    m_pages->setDocumentMode(true);
    m_pages->tabBar()->setObjectName(QStringLiteral("form.tabs"));
    m_pages->tabBar()->setAccessibleName(tr("Pages"));
    m_pages->setAccessibleName(tr("Pages"));
    buildPages();
    QVBoxLayout *const layout = newColumn(this);
    layout->addWidget(m_pages, 1);
    layout->addWidget(m_message);
    buildButtons();
    orderTabsByLayout(*this);

    connect(m_endpoints, &EndpointsGroup::addressesPasted, this,
            [this](const ProfileImport &read) { take(read.profile, read.password); });
    connect(m_test, &TestSummary::fixRequested, this, [this](const std::function<void(Profile &)> &fix) {
        Profile fixed = this->profile();
        fix(fixed);
        present(fixed);
        test();
    });
    connect(m_test, &TestSummary::certificatesRequested, this, [this] {
        m_pages->setCurrentIndex(Security);
        m_tls->focusFirst();
    });
    present(profile);
    m_shown = this->profile();
    resize(QSize(fontMetrics().averageCharWidth() * 152, fontMetrics().height() * 37)
               .boundedTo(screen()->availableSize()));
    growToFitPages();
    if (QWidget *const missingAddress = m_endpoints->wrongFieldElsewhere())
        missingAddress->setFocus();
    else
        m_general->focusName();
}

void ProfileForm::buildPages()
{
    auto *const tunnel = new TunnelGroup(this);
    auto *const network = new NetworkGroup(this);
    auto *const keys = new KeysGroup(this);
    m_groups = {m_endpoints, m_authentication, m_tls, tunnel, network, keys, m_general};
    for (const FormGroup *const group : std::as_const(m_groups)) {
        group->layout()->setContentsMargins(0, 0, 0, 0);
        connect(group, &FormGroup::changed, this, &ProfileForm::groupChanged);
    }
    m_general->addReadOnlyTo(*static_cast<FormLayout *>(m_authentication->layout()));
    auto *const general = new QWidget(this);
    QVBoxLayout *const column = newColumn(general, 12);
    column->addWidget(m_authentication);
    column->addWidget(m_test, 1);
    const auto section = [](FormGroup *group) {
        return std::pair<QString, QWidget *>(group->title(), group);
    };
    addPage(m_authentication->title(), general);
    addPage(tr("Security"), newColumns({section(m_tls)},
                                       {section(tunnel), {tr("Local Data"), m_general->localDataFields()}}));
    addPage(tr("Advanced"),
            newColumns({section(network), section(keys)}, {section(m_endpoints), section(m_general)}));
}

QWidget *ProfileForm::newColumns(const Sections &left, const Sections &right)
{
    auto *const page = new QWidget(this);
    QHBoxLayout *const row = newRow(page, 24);
    for (const Sections &sections : {left, right}) {
        auto *const side = new QWidget(page);
        QVBoxLayout *const column = newColumn(side, 8);
        for (const auto &[title, fields] : sections) {
            QLabel *const heading = plainLabel(title, side);
            makeBold(heading);
            column->addWidget(heading);
            column->addWidget(fields);
            column->addSpacing(8);
        }
        column->addStretch(1);
        alignLabels(*side);
        row->addWidget(side, 1);
    }
    return page;
}

/// A page scrolls only on a screen that is too small for it.
void ProfileForm::addPage(const QString &title, QWidget *content)
{
    content->layout()->setContentsMargins(16, 16, 16, 12);
    content->setMinimumHeight(1); // otherwise wrapped notes count with the height of a narrow column
    content->installEventFilter(this);
    m_pages->addTab(inScrollArea(content, m_pages), title);
}

bool ProfileForm::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::LayoutRequest) // a field or a note has appeared
        QMetaObject::invokeMethod(this, &ProfileForm::growToFitPages, Qt::QueuedConnection);
    return QDialog::eventFilter(watched, event);
}

void ProfileForm::growToFitPages()
{
    const QSize room = screen()->availableSize() - QSize(32, 48);
    const int formerHeight = height();
    // A scroll bar that has appeared narrows the page, and would then keep itself needed.
    const int scrollBar = style()->pixelMetric(QStyle::PM_ScrollBarExtent);
    QWidgetList pages;
    QSize wanted(width(), 0);
    for (int page = 0; page < m_pages->count(); ++page) {
        pages += static_cast<QScrollArea *>(m_pages->widget(page))->widget();
        wanted.setWidth(std::max(wanted.width(), pages.last()->minimumSizeHint().width()));
    }
    for (const QWidget *const page : std::as_const(pages))
        wanted.setHeight(std::max({wanted.height(), page->heightForWidth(wanted.width() - scrollBar),
                                   page->hasHeightForWidth() ? 0 : page->sizeHint().height()}));
    wanted.rheight() += m_pages->tabBar()->sizeHint().height() + m_save->parentWidget()->sizeHint().height() +
                        (m_message->isHidden() ? 0 : m_message->height());
    resize(wanted.boundedTo(room).expandedTo(size()));
    if (const int excess = frameGeometry().bottom() - screen()->availableGeometry().bottom();
        isVisible() && excess > 0 && wanted.height() > formerHeight)
        move(x(), y() - excess);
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
    auto *const footer = new FrameRow(FrameRow::Kind::Actions, this);
    QHBoxLayout *const row = &footer->parts();
    row->setContentsMargins(16, 1, 16, 0); // in line with the fields
    row->addWidget(testing);
    row->addWidget(paste);
    row->addStretch(1);
    row->addWidget(cancel);
    row->addWidget(m_save);
    row->addWidget(m_open);
    layout()->addWidget(footer);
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
    const auto put = [&](auto field) {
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
    if (m_tested) // the test starts again with them
        m_tested->first.tls.acceptedFingerprints = fingerprints;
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

void ProfileForm::showTest(std::shared_ptr<TestRun> run)
{
    m_tested = {connectionSettingsOf(profile()), secrets()};
    m_test->setRun(std::move(run));
    m_pages->setCurrentIndex(General);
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
    if (m_tested && *m_tested != std::pair(connectionSettingsOf(unnamed), secrets())) {
        m_tested.reset();
        m_test->setRun(nullptr);
    }
    markPages(unnamed);
}

int ProfileForm::pageOfProblem(const FormGroup &group) const
{
    const QWidget *const field = group.wrongFieldElsewhere() ? group.wrongFieldElsewhere() : &group;
    int page = General;
    while (!m_pages->widget(page)->isAncestorOf(field))
        ++page;
    return page;
}

void ProfileForm::markPages(const Profile &now)
{
    QStringList problems(m_pages->count());
    for (const FormGroup *const group : std::as_const(m_groups)) {
        if (const QString problem = group->problem(); !problem.isEmpty())
            problems[pageOfProblem(*group)] = problem;
    }
    if (m_triedToSave && problems.join(QString()).isEmpty())
        m_message->dismiss();
    const QString dot = QStringLiteral(" •");
    m_pages->setTabText(Security, tr("Security") + (hasSecuritySettings(now) ? dot : QString()));
    m_pages->setTabText(Advanced, tr("Advanced") + (hasAdvancedSettings(now) ? dot : QString()));
    for (int page = 0; page < m_pages->count(); ++page) {
        // What was not begun yet is not wrong yet.
        const bool shows = !problems.at(page).isEmpty() && (m_triedToSave || m_purpose == Purpose::Edit);
        m_pages->setTabIcon(page, shows ? style()->standardIcon(QStyle::SP_MessageBoxWarning) : QIcon());
        m_pages->setTabToolTip(page, plainToolTip(shows ? problems.at(page) : QString()));
    }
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
    m_pages->setCurrentIndex(pageOfProblem(**wrong));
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
