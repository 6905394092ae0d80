// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/diagnosis/testsummary.h"

#include "ui/connections/diagnosis/stagelist.h"
#include "ui/connections/diagnosis/testdialog.h"
#include "ui/connections/diagnosis/testrun.h"
#include "ui/connections/form/formgroup.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatshapes.h"
#include "ui/widgets/style/flatstyle.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

#include <utility>

namespace etcdscope {

TestSummary::TestSummary(QWidget *parent)
    : QWidget(parent)
    , m_stages(new StageList(this))
    , m_verdict(makeSentences(QStringLiteral("form.verdict"), this))
    , m_fix(newButton("form.fix", {}))
    , m_certificates(newButton("form.chooseCertificates", tr("Choose Certificates")))
    , m_accept(newButton("form.accept", tr("Accept Certificate…")))
    , m_details(newButton("form.details", tr("Details")))
    , m_copy(newButton("form.copyReport", tr("Copy Report")))
{
    m_verdict->setAlignment(Qt::AlignTop | Qt::AlignLeading);
    setButtonRole(*m_details, ButtonRole::Link);
    setButtonRole(*m_copy, ButtonRole::Link);
    auto *const buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    for (QPushButton *const button : {m_fix, m_certificates, m_accept, m_details, m_copy})
        buttons->addWidget(button);
    buttons->addStretch();
    auto *const words = new QVBoxLayout;
    words->addWidget(m_verdict, 1);
    words->addLayout(buttons);
    auto *const row = new QHBoxLayout(this);
    row->setContentsMargins(12, 12, 12, 12);
    row->setSpacing(32);
    row->addWidget(m_stages, 0, Qt::AlignTop);
    row->addLayout(words, 1);

    // A copy of the function, because the receiver starts a new test, which replaces m_advice.
    connect(m_fix, &QPushButton::clicked, this, [this] { emit fixRequested(std::function(m_advice.fix)); });
    connect(m_certificates, &QPushButton::clicked, this, &TestSummary::certificatesRequested);
    connect(m_accept, &QPushButton::clicked, this, [this] { m_run->askToAccept(window()); });
    connect(m_details, &QPushButton::clicked, this, [this] { (new TestDialog(m_run, window()))->open(); });
    connect(m_copy, &QPushButton::clicked, this, [this] { m_run->copyReport(); });
    refresh();
}

TestSummary::~TestSummary() = default;

QPushButton *TestSummary::newButton(const char *name, const QString &text)
{
    QPushButton *const button = named(new QPushButton(text, this), name, text);
    button->setAutoDefault(false);
    return button;
}

void TestSummary::setRun(std::shared_ptr<TestRun> run)
{
    if (m_run)
        m_run->disconnect(this);
    m_run = std::move(run);
    if (m_run) {
        for (const auto signal : {&TestRun::restarted, &TestRun::changed, &TestRun::finished})
            connect(m_run.get(), signal, this, &TestSummary::refresh);
    }
    refresh();
}

void TestSummary::refresh()
{
    const bool hasEnded = m_run && !m_run->test().isRunning();
    const ConnectionTest::EndpointResult *const furthest = m_run ? furthestOf(m_run->test()) : nullptr;
    ConnectionTest::EndpointResult untested;
    untested.stages.resize(ConnectionTest::stageCount);
    m_stages->showResult(furthest ? *furthest : untested, m_run && m_run->settings().tunnel.isSet());
    m_verdict->setText(m_run ? m_run->verdict().text
                             : tr("Click Test to check these steps. Nothing is written."));
    m_verdict->setForegroundRole(m_run ? QPalette::Text : QPalette::PlaceholderText);
    m_advice = hasEnded && furthest && furthest->failedStage() ? adviceFor(*furthest, m_run->settings())
                                                               : ConnectAdvice();
    m_fix->setText(withoutMnemonic(m_advice.fixText)); // the form's fields have taken the letters
    m_fix->setAccessibleName(m_fix->text());
    m_fix->setVisible(bool(m_advice.fix));
    m_certificates->setVisible(m_advice.parts.contains(ConnectForm::Part::Certificates));
    m_accept->setVisible(hasEnded && m_run->acceptable() != nullptr);
    m_details->setVisible(m_run != nullptr);
    m_copy->setVisible(hasEnded);
}

void TestSummary::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    flat::drawBox(painter, rect(), palette().color(QPalette::Base), palette().color(QPalette::Mid));
}

} // namespace etcdscope
