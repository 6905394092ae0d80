// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/connectingpage.h"

#include "core/client/net/endpoints/unixendpoint.h"
#include "core/connections/profiles/secretkeeper.h"
#include "core/connections/session/profilesettings.h"
#include "core/connections/session/session.h"
#include "ui/connections/connectattempt.h"
#include "ui/connections/connections.h"
#include "ui/connections/diagnosis/stagelist.h"
#include "ui/connections/diagnosis/testreport.h"
#include "ui/connections/form/certificatefields.h"
#include "ui/text/connections/tunneltext.h"
#include "ui/text/errortext.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/card.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/sheets/formkeys.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace etcdscope {

ConnectingPage::ConnectingPage(Session &session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_attempt(new ConnectAttempt(session, this))
    , m_card(new Card(this))
    , m_title(makeSentences(QStringLiteral("connect.title"), this))
    , m_stages(new StageList(this))
    , m_trouble(new QWidget(this))
    , m_cause(makeSentences(QStringLiteral("connect.cause"), this))
    , m_remedy(makeSentences(QStringLiteral("connect.remedy"), this))
    , m_formPlace(new QVBoxLayout)
    , m_problem(makeSentences(QStringLiteral("connect.problem"), this))
    , m_details(makeSentences(QStringLiteral("connect.detailsText"), this))
    , m_save(named(new QCheckBox(this), "connect.save", {}))
    , m_savedNote(plainLabel(tr("Changes are saved once connected."), this))
    , m_stop(named(new QPushButton(tr("&Stop"), this), "session.cancel", tr("&Stop")))
    , m_settings(named(new QPushButton(tr("A&ll Settings…"), this), "session.edit", tr("A&ll Settings…")))
    , m_connect(named(new QPushButton(this), "connect.connect", {}))
{
    setObjectName(QStringLiteral("session.connecting"));
    makeBold(m_title);
    makeBold(m_cause);
    makeBold(m_problem);
    m_remedy->setForegroundRole(QPalette::PlaceholderText);
    m_details->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_save->setChecked(!session.settings().isFromOthers);
    setButtonRole(*m_connect, ButtonRole::Main);
    for (QWidget *later : std::initializer_list<QWidget *>{m_trouble, m_problem, m_details})
        later->hide();

    auto *const trouble = new QVBoxLayout(m_trouble);
    trouble->setContentsMargins(0, 4, 0, 0);
    trouble->setSpacing(8);
    m_trouble->setMinimumHeight(1); // otherwise its notes would ask for the height that they have when narrow
    trouble->addWidget(newLine(this));
    trouble->addWidget(m_cause);
    trouble->addWidget(m_remedy);
    trouble->addLayout(m_formPlace);
    trouble->addWidget(m_problem);
    trouble->addLayout(makeLinks());
    trouble->addWidget(m_details);
    trouble->addStretch(1);

    m_card->add(m_title);
    m_card->add(m_stages);
    m_card->add(m_trouble);
    m_card->buttons().insertWidget(0, m_save);
    m_card->buttons().insertWidget(0, m_savedNote);
    for (QPushButton *button : {m_stop, m_settings, m_connect})
        m_card->buttons().addWidget(button);
    m_card->center();
    framePage(*this, {.content = m_card});

    connect(m_attempt, &ConnectAttempt::changed, this, &ConnectingPage::showState);
    connect(m_attempt, &ConnectAttempt::failed, this, &ConnectingPage::showFailure);
    connect(m_attempt, &ConnectAttempt::settingsWorked, this, [this] {
        emit worked(SessionSettings(m_attempt->triedSettings()), !m_save->isHidden() && m_save->isChecked());
    });
    connect(m_stop, &QPushButton::clicked, this, [this] {
        m_attempt->stop();
        m_connect->setFocus();
    });
    connect(m_settings, &QPushButton::clicked, this, &ConnectingPage::settingsRequested);
    connect(m_connect, &QPushButton::clicked, this, &ConnectingPage::submit);
    new FormKeys(*this, [this] { submit(); });
    showState();
}

QLayout *ConnectingPage::makeLinks()
{
    auto *const row = new QHBoxLayout;
    const auto add = [this, row](const char *name, const QString &text, const auto &act) {
        QPushButton *const link = named(new QPushButton(text, m_trouble), name, text);
        setButtonRole(*link, ButtonRole::Link);
        row->addWidget(link);
        connect(link, &QPushButton::clicked, this, act);
        return link;
    };
    m_tunnel = add("connect.useTunnel", tr("Use a Tunnel"), [this] {
        m_form->showParts({ConnectForm::Part::Tunnel, ConnectForm::Part::Address});
        orderTabsByLayout(*this);
        m_form->focusFirst();
        m_tunnel->hide();
    });
    m_riskyFix = add("connect.fix", {}, [this] {
        Profile wanted = profile();
        m_advice.fix(wanted);
        m_form->setProfile(wanted);
        submit();
    });
    m_certificate = add("connect.showCertificate", tr("Show Certificate"), &ConnectingPage::showCertificate);
    m_continue =
        add("connect.continue", tr("Continue Without Signing In"), [this] { m_attempt->endLockout(true); });
    m_cluster = add("connect.cluster", tr("Cluster"), &ConnectingPage::clusterRequested);
    m_recover =
        add("session.recoverQuorum", tr("Recover from Lost Quorum…"), &ConnectingPage::recoveryRequested);
    add("connect.details", tr("Details"), [this](bool isShown) {
        m_details->setVisible(isShown);
        m_card->reserveLines(0);
    })->setCheckable(true);
    add("connect.log", tr("Requests"), &ConnectingPage::logRequested);
    row->addStretch(1);
    return row;
}

void ConnectingPage::makeForm()
{
    m_form = new ConnectForm(profileOf(m_session.settings()), *this);
    m_formPlace->addWidget(m_form);
    connect(m_form, &ConnectForm::edited, this, [this] {
        m_isEdited = true;
        m_card->holdHeight(); // the user's next click is on Connect
        m_attempt->setTestsAutomatically(false);
        m_problem->hide();
        showState();
    });
}

void ConnectingPage::setConnections(Connections &connections)
{
    m_connections = &connections;
    m_attempt->setSshAnswererFactory(
        [this](const SessionSettings &settings) { return m_connections->sshAnswerer(settings, window()); });
}

void ConnectingPage::setSaved(bool isSaved)
{
    m_isSaved = isSaved;
    showState();
}

Profile ConnectingPage::profile() const
{
    return m_form ? m_form->profile() : profileOf(m_session.settings());
}

ProfileSecrets ConnectingPage::typedSecrets() const
{
    return m_form ? m_form->secrets() : ProfileSecrets();
}

void ConnectingPage::showState()
{
    const bool isTrying = m_attempt->isTesting() || m_session.state() == Session::State::Connecting ||
                          m_session.state() == Session::State::Retrying;
    const SessionSettings &tried = m_attempt->triedSettings();
    const QString place = addressVia(endpointText(m_attempt->result().endpoint), tried.tunnel);
    m_title->setText(
        (isTrying || m_attempt->isLockedOut() ? tr("Connecting to %1") : tr("Not connected to %1"))
            .arg(place));
    m_stages->showResult(m_attempt->result(), tried.tunnel.isSet());
    m_details->setText(m_attempt->details());

    const ProfileSecrets typed = typedSecrets();
    const bool hasSecret =
        typed.password || typed.token || typed.passphrase || typed.proxyPassword || tried.login.isSet();
    const bool canSave = m_form && m_connections && !tried.isTemporary;
    m_save->setText(hasSecret ? tr("Sa&ve this connection and its password") : tr("Sa&ve this connection"));
    m_save->setVisible(canSave && !m_isSaved);
    m_savedNote->setVisible(canSave && m_isSaved);
    m_settings->setVisible(canSave);
    m_connect->setText(offersFix() ? m_advice.fixText : tr("C&onnect"));
    m_connect->setVisible(m_form || !isTrying);
    if (!isTrying && m_stop->hasFocus())
        m_connect->setFocus();
    m_stop->setVisible(isTrying);
    m_certificate->setVisible(m_attempt->test() && !m_attempt->result().chain.isEmpty() &&
                              m_attempt->result().failedStage() == ConnectionTest::Stage::Tls);
    m_continue->setVisible(m_attempt->isLockedOut());
    m_cluster->setVisible(m_attempt->isLockedOut());
}

void ConnectingPage::showFailure(bool isAsked)
{
    const ConnectionTest::EndpointResult &result = m_attempt->result();
    const bool hadFocus = isAncestorOf(window()->focusWidget());
    if (!m_form)
        makeForm();
    m_advice = adviceFor(result, m_attempt->triedSettings());
    m_cause->setText(m_advice.cause);
    m_remedy->setText(m_advice.remedy);
    m_remedy->setVisible(!m_advice.remedy.isEmpty());
    announce(*m_cause, m_advice.cause);

    QList<ConnectForm::Part> parts = m_advice.parts;
    if (m_advice.mayNeedTunnel && m_attempt->triedSettings().tunnel.isSet())
        parts += ConnectForm::Part::Tunnel;
    if (m_isEdited && !isAsked) // a late verdict takes no field from under the user's hands
        parts += m_form->shownParts();
    const bool movesFocus = hadFocus && (isAsked || (!m_isEdited && parts != m_form->shownParts()));
    m_form->certificates().setServerChain(result.chain);
    m_form->showParts(parts);
    if (isAsked || !m_isEdited) // each file gets a note
        m_card->reserveLines(parts.contains(ConnectForm::Part::Certificates) ? 5 : 0);
    if (m_connections && parts.contains(ConnectForm::Part::Login)) {
        const auto [login, note] = m_connections->offeredLogin(m_attempt->triedSettings());
        m_form->prefillLogin(login, note);
    }
    const auto failed = result.failedStage().value_or(ConnectionTest::Stage::Tcp);
    m_tunnel->setVisible(m_advice.mayNeedTunnel && !parts.contains(ConnectForm::Part::Tunnel));
    m_riskyFix->setText(m_advice.fixText);
    m_riskyFix->setVisible(m_advice.isFixRisky);
    m_recover->setVisible(m_session.lastError() && failed > ConnectionTest::Stage::Tunnel &&
                          !lostQuorumHint(*m_session.lastError()).isEmpty());
    m_trouble->show();
    showState();
    orderTabsByLayout(*this);
    if (movesFocus)
        focusFirst();
}

void ConnectingPage::showCertificate()
{
    showServerCertificate(*m_attempt->test(), m_attempt->result(),
                          m_attempt->triedSettings().tls.acceptedFingerprints, this,
                          [this](const QByteArrayList &fingerprints) {
                              Profile accepting = m_form->profile();
                              accepting.tls.acceptedFingerprints = fingerprints;
                              m_form->setProfile(accepting);
                              submit();
                          });
}

/// An address that the user has changed since is not the one that the fix was for.
bool ConnectingPage::offersFix() const
{
    return m_advice.fix && !m_advice.isFixRisky &&
           profile().endpoints == profileOf(m_attempt->triedSettings()).endpoints;
}

void ConnectingPage::submit()
{
    const Profile before = profileOf(m_attempt->triedSettings());
    Profile wanted = profile();
    if (offersFix()) {
        m_advice.fix(wanted);
        m_form->setProfile(wanted);
    }
    if (m_form && SecretKeeper::isForOthers(wanted, before))
        m_form->forgetLoginSecrets();
    QString problem = m_form ? m_form->problem() : QString();
    if (problem.isEmpty()) {
        if (const Result<void> started = m_attempt->start(wanted, typedSecrets()); !started) {
            problem = tr("The address or base path is not valid.");
            m_details->setText(started.error().detail);
        }
    }
    m_problem->setText(problem);
    m_problem->setVisible(!problem.isEmpty());
    announce(*m_problem, problem);
}

void ConnectingPage::focusFirst()
{
    if (m_form && !m_form->shownParts().isEmpty())
        m_form->focusFirst();
    else
        (m_connect->isHidden() ? m_stop : m_connect)->setFocus();
}

void ConnectingPage::showEvent(QShowEvent *event)
{
    m_attempt->setTestsAutomatically(!m_isEdited);
    QWidget::showEvent(event);
}

void ConnectingPage::hideEvent(QHideEvent *event)
{
    m_attempt->setTestsAutomatically(false);
    QWidget::hideEvent(event);
}

void ConnectingPage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter) {
        QWidget::keyPressEvent(event);
        return;
    }
    // Not Stop: it has the focus at first, and Enter may still be held down from the start page.
    auto *const button = qobject_cast<QAbstractButton *>(focusWidget());
    if (event->isAutoRepeat() || button == m_stop)
        return;
    if (button && !qobject_cast<QCheckBox *>(button))
        button->click();
    else
        submit();
}

} // namespace etcdscope
