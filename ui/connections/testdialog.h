// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/diagnosis/connectiontest.h"

#include <QDialog>

#include <functional>
#include <memory>
#include <optional>

class QLabel;
class QPushButton;
class QTreeWidget;
class QTreeWidgetItem;

namespace etcdscope {

class MessageBar;

/// Tests a connection and shows the result: for each endpoint every stage with its time, and for a failure
/// the cause and what may help. The test starts at once; closing the dialog cancels it. The dialog also shows
/// the server's certificate and lets the user accept it.
class TestDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TestDialog)

public:
    using MakeAnswerer = std::function<std::shared_ptr<SshAnswerer>(QWidget *dialog)>;

    /// Without `makeAnswerer`, ssh cannot ask.
    /// `canKeep` says whether there is a saved connection in which an accepted certificate can be stored.
    TestDialog(const SessionSettings &settings, const QString &title, QWidget *parent = nullptr,
               bool canKeep = true, const MakeAnswerer &makeAnswerer = {});
    ~TestDialog() override;

    /// Returns the result in one sentence.
    [[nodiscard]] QString verdict() const;

signals:
    /// The user has compared the fingerprint of a certificate and accepts it. `fingerprints` are all that the
    /// connection accepts from now on, as TlsSettings::acceptedFingerprints.
    void acceptRequested(const QByteArrayList &fingerprints);

private:
    void begin();
    void refresh();
    void showStage(QTreeWidgetItem *row, const ConnectionTest::EndpointResult &result,
                   ConnectionTest::Stage stage);
    void showChain(QTreeWidgetItem *row, const ConnectionTest::EndpointResult &result);
    void showVerdict();
    void finished();
    [[nodiscard]] const ConnectionTest::StageResult *firstWarning() const;
    [[nodiscard]] const ConnectionTest::EndpointResult *acceptable() const;
    void askToAccept();
    void copyReport();

    SessionSettings m_settings;
    const QString m_title;
    const bool m_canKeep;
    std::shared_ptr<SshAnswerer> m_answerer;
    std::unique_ptr<ConnectionTest> m_test;
    MessageBar *m_message;
    QTreeWidget *m_tree;
    QLabel *m_explanation;
    QPushButton *m_accept;
    QPushButton *m_again;
    QPushButton *m_close;
    std::vector<QTreeWidgetItem *> m_rows; // one for each endpoint
};

} // namespace etcdscope
