// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/diagnosis/stagelist.h"

#include "ui/connections/diagnosis/testreport.h"
#include "ui/connections/diagnosis/testtext.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/statusdot.h"

#include <QGridLayout>
#include <QLabel>
#include <QMetaEnum>

namespace etcdscope {

StageList::StageList(QWidget *parent)
    : QWidget(parent)
{
    using enum ConnectionTest::Stage;
    m_rows = {{tr("Tunnel"), Tunnel, Tunnel},
              {tr("Network"), Name, Tcp},
              {tr("TLS"), Tls, Tls},
              {tr("etcd API"), Http, Version},
              {tr("Sign in"), Authentication, Authentication},
              {tr("Read keys"), Read, Read}};
    auto *const grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(12);
    grid->setVerticalSpacing(8);
    grid->setColumnMinimumWidth(0, 18 * fontMetrics().horizontalAdvance(u'0'));
    grid->setColumnStretch(1, 1);
    int line = 0;
    for (Row &row : m_rows) {
        row.dot = new StatusDot(this);
        row.dot->setObjectName(
            QStringLiteral("connect.stage.") +
            QLatin1String(QMetaEnum::fromType<ConnectionTest::Stage>().valueToKey(int(row.last))));
        row.time = plainLabel({}, this);
        row.time->setForegroundRole(QPalette::PlaceholderText);
        grid->addWidget(row.dot, line, 0);
        grid->addWidget(row.time, line++, 1);
    }
}

void StageList::showResult(const ConnectionTest::EndpointResult &result, bool hasTunnel)
{
    using enum ConnectionTest::State;
    using Step = ConnectionTest::Stage;
    for (const Row &row : m_rows) {
        ConnectionTest::State state = Waiting;
        qint64 microseconds = 0;
        for (const Step step : {row.first, row.last}) {
            const ConnectionTest::StageResult &stage = result.stage(step);
            if (stage.state != Waiting && stage.state != Skipped)
                state = stage.state;
            microseconds = std::max(microseconds, stage.microseconds);
        }
        const bool isShown = row.first == Step::Tunnel ? hasTunnel
                             : row.first == Step::Tls  ? result.endpoint.scheme() == u"https"
                                                       : row.first != Step::Http || state == Failed;
        QFont font = this->font();
        font.setBold(state == Failed);
        row.dot->setFont(font);
        row.dot->setState(dotOf(state), row.name);
        row.dot->setAccessibleDescription(stateText(state));
        row.dot->setVisible(isShown);
        const bool isSkipped = state == Waiting && result.stage(row.last).state == Skipped;
        row.time->setText(state == Passed ? stageTimeText(microseconds)
                          : isSkipped     ? stateText(Skipped)
                                          : QString());
        row.time->setVisible(isShown);
    }
}

} // namespace etcdscope
