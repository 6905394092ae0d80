// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/diagnosis/testrun.h"

#include "core/client/net/endpoints/unixendpoint.h"
#include "core/client/net/tls/tlscause.h"
#include "core/client/net/tls/tlsidentity.h"
#include "ui/connections/diagnosis/testreport.h"
#include "ui/connections/diagnosis/testtext.h"
#include "ui/connections/tlstext.h"
#include "ui/text/errortext.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QPointer>

#include <algorithm>
#include <utility>

namespace etcdscope {

TestRun::TestRun(SessionSettings settings, QString title, bool canKeep, std::shared_ptr<SshAnswerer> answerer)
    : m_settings(std::move(settings))
    , m_title(std::move(title))
    , m_canKeep(canKeep)
    , m_answerer(std::move(answerer))
{
    restart();
}

TestRun::~TestRun() = default;

void TestRun::restart()
{
    m_test = std::make_unique<ConnectionTest>(m_settings);
    m_test->setSshAnswerer(m_answerer);
    connect(m_test.get(), &ConnectionTest::changed, this, &TestRun::changed);
    connect(m_test.get(), &ConnectionTest::finished, this, &TestRun::finished);
    m_test->start();
    emit restarted();
}

TestRun::Verdict TestRun::verdict() const
{
    if (m_test->isRunning())
        return {.text = tr("Testing %1…").arg(m_title)};
    if (const auto &error = m_test->settingsError())
        return {Severity::Critical,
                errorSentence(*error) + u' ' + remedyText(ConnectionTest::Cause::BadTlsFile)};
    const auto deciding = m_test->deciding();
    const auto working =
        int(std::ranges::count_if(deciding, [](const auto *result) { return result->works(); }));
    if (working == int(deciding.size())) {
        if (const ConnectionTest::StageResult *const warned = firstWarning())
            return {Severity::Warning,
                    tr("%n endpoint(s) working.", nullptr, working) + u' ' +
                        QString(causeText(*warned) + u' ' + remedyText(*warned)).trimmed()};
        QString text = tr("Test passed: %n endpoint(s) working.", nullptr, working);
        if (!deciding.empty() && deciding.front()->isOlder)
            text += u' ' + tr("The v2 API uses the old port of etcd 0.4: %1.")
                               .arg(endpointText(deciding.front()->endpoint));
        return {.text = text};
    }
    if (std::ranges::any_of(deciding,
                            [](const auto *result) { return !result->works() && !result->failedStage(); }))
        return {Severity::Warning, tr("The test was stopped.")};
    if (working == 0)
        return {Severity::Critical, failureText()};
    return {Severity::Warning,
            tr("%1 of %n endpoint(s) working.", nullptr, int(deciding.size())).arg(working) + u' ' +
                failureText()};
}

QString TestRun::failureText() const
{
    const auto &failing = m_test->results()[size_t(std::max(0, m_test->firstFailing()))];
    const ConnectionTest::Stage stage = failing.failedStage().value_or(ConnectionTest::Stage::Name);
    const ConnectionTest::StageResult &result = failing.stage(stage);
    QString why =
        tr("%1, %2: %3 %4", "an endpoint, a stage, what is wrong, what helps")
            .arg(endpointText(failing.endpoint), stageName(stage), causeText(result), remedyText(result));
    if (result.tlsCause() == TlsCause::WrongName && !failing.chain.isEmpty())
        why += u' ' + tr("The certificate is valid for: %1.", "names").arg(validNames(failing.chain.first()));
    return why.trimmed();
}

const ConnectionTest::StageResult *TestRun::firstWarning() const
{
    for (const ConnectionTest::EndpointResult *result : m_test->deciding()) {
        const auto warned = std::ranges::find(result->stages, ConnectionTest::State::Warned,
                                              &ConnectionTest::StageResult::state);
        if (warned != result->stages.end())
            return &*warned;
    }
    return nullptr;
}

const ConnectionTest::EndpointResult *TestRun::acceptable() const
{
    if (!m_canKeep || m_test->isRunning())
        return nullptr;
    for (const ConnectionTest::EndpointResult &result : m_test->results()) {
        if (!result.chain.isEmpty() && canAccept(result.stage(ConnectionTest::Stage::Tls).tlsCause()))
            return &result;
    }
    return nullptr;
}

void TestRun::askToAccept(QWidget *window)
{
    const ConnectionTest::EndpointResult *const result = acceptable();
    if (!result)
        return;
    showServerCertificate(*m_test, *result, m_settings.tls.acceptedFingerprints, window,
                          [run = QPointer(this)](const QByteArrayList &fingerprints) {
                              if (!run)
                                  return;
                              run->m_settings.tls.acceptedFingerprints = fingerprints;
                              emit run->acceptRequested(fingerprints);
                              run->restart();
                          });
}

void TestRun::copyReport() const
{
    QGuiApplication::clipboard()->setText(
        QStringList{m_title, verdict().text, testReport(*m_test), QString()}.join(u'\n'));
}

} // namespace etcdscope
