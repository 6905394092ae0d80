// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/diagnosis/connectiontest.h"
#include "ui/widgets/messagebar.h"

#include <QObject>

#include <memory>

namespace etcdscope {

/// A connection test that the user has asked for, with its verdict in words. TestSummary and TestDialog show
/// it. Destroying it cancels the test.
class TestRun final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TestRun)

public:
    struct Verdict
    {
        Severity severity = Severity::Note;
        QString text = {};
    };

    /// Starts at once. `canKeep` says whether an accepted certificate can be stored with the connection.
    /// Without `answerer`, ssh cannot ask.
    TestRun(SessionSettings settings, QString title, bool canKeep, std::shared_ptr<SshAnswerer> answerer);
    ~TestRun() override;

    void restart();
    [[nodiscard]] ConnectionTest &test() const { return *m_test; }
    [[nodiscard]] const SessionSettings &settings() const { return m_settings; }
    [[nodiscard]] const QString &title() const { return m_title; }
    [[nodiscard]] Verdict verdict() const;
    /// The endpoint whose certificate the user may accept. Null if there is none.
    [[nodiscard]] const ConnectionTest::EndpointResult *acceptable() const;
    /// Shows that certificate. If the user accepts it, the test starts again.
    void askToAccept(QWidget *window);
    void copyReport() const;

signals:
    void restarted();
    void changed();
    void finished();
    /// The user has compared the fingerprint of a certificate and accepts it. `fingerprints` are all that the
    /// connection accepts from now on, as TlsSettings::acceptedFingerprints.
    void acceptRequested(const QByteArrayList &fingerprints);

private:
    [[nodiscard]] const ConnectionTest::StageResult *firstWarning() const;
    [[nodiscard]] QString failureText() const;

    SessionSettings m_settings;
    const QString m_title;
    const bool m_canKeep;
    const std::shared_ptr<SshAnswerer> m_answerer;
    std::unique_ptr<ConnectionTest> m_test;
};

} // namespace etcdscope
