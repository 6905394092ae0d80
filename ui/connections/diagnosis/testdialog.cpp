// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/diagnosis/testdialog.h"

#include "core/client/net/endpoints/unixendpoint.h"
#include "core/client/net/tls/tlsidentity.h"
#include "ui/connections/diagnosis/testreport.h"
#include "ui/connections/diagnosis/testrun.h"
#include "ui/connections/diagnosis/testtext.h"
#include "ui/connections/tlstext.h"
#include "ui/widgets/lists/headersort.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/statusdot.h"
#include "ui/widgets/style/palette.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLocale>
#include <QPushButton>
#include <QScreen>
#include <QTreeWidget>

#include <algorithm>

namespace etcdscope {

using TestStage = ConnectionTest::Stage;
using State = ConnectionTest::State;

namespace {

enum Column { NameColumn, StateColumn, TimeColumn, FindingColumn };

} // namespace

TestDialog::TestDialog(std::shared_ptr<TestRun> run, QWidget *parent)
    : QDialog(parent)
    , m_run(std::move(run))
    , m_message(new MessageBar(this))
    , m_tree(new QTreeWidget(this))
    , m_explanation(new QLabel(this))
    , m_accept(new QPushButton(tr("&Accept Certificate…"), this))
    , m_again(new QPushButton(tr("&Test Again"), this))
    , m_close(new QPushButton(this))
{
    setObjectName(QStringLiteral("test"));
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Test %1", "a connection").arg(m_run->title()));
    m_message->setObjectName(QStringLiteral("test.verdict"));
    m_message->setClosable(false);
    m_tree->setObjectName(QStringLiteral("test.stages"));
    m_tree->setAccessibleName(tr("Steps"));
    m_tree->setHeaderLabels({tr("Step"), tr("Result"), tr("Time"), tr("Details")});
    m_tree->headerItem()->setTextAlignment(TimeColumn, Qt::AlignRight | Qt::AlignVCenter);
    m_tree->setUniformRowHeights(true);
    m_tree->setAllColumnsShowFocus(true);
    m_tree->header()->setStretchLastSection(true);
    explainFixedOrder(*m_tree->header(), tr("The steps are always in the order in which they run."));
    m_explanation->setObjectName(QStringLiteral("test.explanation"));
    m_explanation->setAccessibleName(tr("Explanation"));
    m_explanation->setTextFormat(Qt::PlainText);
    m_explanation->setWordWrap(true);
    m_explanation->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_accept->setObjectName(QStringLiteral("test.accept"));
    m_again->setObjectName(QStringLiteral("test.again"));
    m_close->setObjectName(QStringLiteral("test.close"));
    auto *copy = new QPushButton(tr("C&opy Report"), this);
    copy->setObjectName(QStringLiteral("test.copy"));
    for (QPushButton *button : {m_accept, m_again, m_close, copy})
        button->setAutoDefault(false);
    m_close->setDefault(true);

    auto *buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addWidget(m_accept);
    buttons->addWidget(copy);
    buttons->addStretch(1);
    buttons->addWidget(m_again);
    buttons->addWidget(m_close);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(12, 12, 12, 12);
    layout->setSpacing(8);
    layout->addWidget(m_message);
    layout->addWidget(m_tree, 1);
    layout->addWidget(m_explanation);
    layout->addLayout(buttons);
    connect(copy, &QPushButton::clicked, m_run.get(), &TestRun::copyReport);
    connect(m_accept, &QPushButton::clicked, this, [this] { m_run->askToAccept(this); });
    connect(m_again, &QPushButton::clicked, m_run.get(), &TestRun::restart);
    connect(m_run.get(), &TestRun::restarted, this, &TestDialog::begin);
    connect(m_run.get(), &TestRun::changed, this, &TestDialog::refresh);
    connect(m_run.get(), &TestRun::finished, this, &TestDialog::finished);
    connect(m_close, &QPushButton::clicked, this, [this] {
        if (m_run->test().isRunning())
            m_run->test().cancel();
        else
            accept();
    });
    connect(m_tree, &QTreeWidget::currentItemChanged, this, [this](const QTreeWidgetItem *item) {
        m_explanation->setText(item ? item->data(NameColumn, Qt::UserRole).toString() : QString());
        m_explanation->setVisible(!m_explanation->text().isEmpty());
    });
    const QSize room = screen()->availableSize() - QSize(32, 64);
    resize(QSize(fontMetrics().averageCharWidth() * 104,
                 fontMetrics().height() * (m_run->settings().tunnel.isSet() ? 31 : 28))
               .boundedTo(room));
    begin();
}

TestDialog::~TestDialog() = default;

QString TestDialog::verdict() const
{
    return m_message->text();
}

void TestDialog::begin()
{
    m_tree->clear();
    m_rows.clear();
    for (const ConnectionTest::EndpointResult &result : m_run->test().results()) {
        auto *row = new QTreeWidgetItem(m_tree, {testedEndpointName(result)});
        row->setFirstColumnSpanned(true);
        for (int stage = 0; stage < ConnectionTest::stageCount; ++stage)
            new QTreeWidgetItem(row, {stageName(TestStage(stage))});
        row->child(int(TestStage::Tunnel))->setHidden(!m_run->settings().tunnel.isSet());
        m_rows.push_back(row);
    }
    m_tree->expandAll();
    m_message->showMessage(Severity::Note, m_run->verdict().text);
    m_accept->hide();
    m_again->hide();
    m_close->setText(tr("&Cancel"));
    m_close->setFocus();
    refresh();
    for (const int column : {NameColumn, StateColumn, TimeColumn})
        m_tree->setColumnWidth(column, fontMetrics().averageCharWidth() * (column == TimeColumn ? 12 : 26));
    if (!m_run->test().isRunning())
        finished();
}

void TestDialog::refresh()
{
    const auto &results = m_run->test().results();
    for (size_t i = 0; i < results.size() && i < m_rows.size(); ++i) {
        m_rows[i]->setText(NameColumn, testedEndpointName(results[i]));
        for (int stage = 0; stage < ConnectionTest::stageCount; ++stage)
            showStage(m_rows[i]->child(stage), results[i], TestStage(stage));
    }
}

void TestDialog::showStage(QTreeWidgetItem *row, const ConnectionTest::EndpointResult &result,
                           TestStage stage)
{
    const ConnectionTest::StageResult &now = result.stage(stage);
    row->setIcon(StateColumn, StatusDot::icon(dotOf(now.state), *this));
    row->setText(StateColumn, stateText(now.state));
    row->setText(TimeColumn, stageTimeText(now.microseconds));
    row->setTextAlignment(TimeColumn, Qt::AlignRight | Qt::AlignVCenter);
    const bool troubled = now.state == State::Failed || now.state == State::Warned;
    QStringList words;
    if (troubled) {
        words += causeText(now);
        if (const QString remedy = remedyText(now); !remedy.isEmpty())
            words += remedy;
        if (now.error && !now.error->detail.isEmpty())
            words += now.error->detail;
        else if (now.error && !now.error->serverMessage.isEmpty())
            words += now.error->serverMessage;
    }
    row->setText(FindingColumn, troubled ? words.first() : findingText(result, stage));
    if (stage == TestStage::Tunnel && !troubled)
        row->setText(FindingColumn, m_run->settings().tunnel.farEnd());
    if (stage == TestStage::Tls && troubled && !result.chain.isEmpty()) // before names, which may imitate one
        words.prepend(
            tr("SHA-256: %1", "fingerprint").arg(fingerprintText(fingerprintOf(result.chain.first()))));
    row->setData(NameColumn, Qt::UserRole, words.join(QLatin1Char('\n')));
    row->setToolTip(FindingColumn, plainToolTip(row->text(FindingColumn)));
    if (stage == TestStage::Tls && row->childCount() == 0 && !result.chain.isEmpty())
        showChain(row, result);
}

void TestDialog::showChain(QTreeWidgetItem *row, const ConnectionTest::EndpointResult &result)
{
    for (const QSslCertificate &certificate : result.chain) {
        auto *line = new QTreeWidgetItem(row, {certificateText(certificate)});
        QStringList words{tr("SHA-256: %1", "fingerprint").arg(fingerprintText(fingerprintOf(certificate))),
                          certificateText(certificate)};
        QStringList names = certificate.subjectAlternativeNames().values();
        std::ranges::transform(names, names.begin(), certificateName);
        if (!names.isEmpty())
            words += tr("Valid for: %1").arg(names.join(tr(", ")));
        line->setData(NameColumn, Qt::UserRole, words.join(QLatin1Char('\n')));
        line->setFirstColumnSpanned(true);
    }
    row->setExpanded(true);
}

void TestDialog::finished()
{
    refresh();
    const TestRun::Verdict verdict = m_run->verdict();
    m_message->showMessage(verdict.severity, verdict.text);
    m_accept->setVisible(m_run->acceptable());
    m_again->show();
    m_close->setText(tr("&Close"));
    const int failing = m_run->test().firstFailing();
    if (failing < 0)
        return;
    const auto stage = m_run->test().results()[size_t(failing)].failedStage();
    m_tree->setCurrentItem(m_rows[size_t(failing)]->child(int(*stage)));
}

} // namespace etcdscope
