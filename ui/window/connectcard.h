// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/net/endpointset.h"
#include "core/profiles/profileimport.h"
#include "ui/window/startcard.h"

#include <QList>
#include <QString>
#include <QStringList>
#include <QUrl>

#include <functional>

class QLineEdit;
class QPushButton;

namespace etcdscope {

/// One field for addresses, a link or an etcdctl line. The note says what was understood. A text with a
/// password is covered like a password. No command is run, and nobody is contacted.
class ConnectCard final : public StartCard
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ConnectCard)

public:
    explicit ConnectCard(QWidget *parent);

signals:
    /// For `older`, see SessionSettings::olderEndpoints.
    void addressEntered(const etcdscope::EndpointSet &endpoints, const QList<QUrl> &older);
    /// The text of a valid link.
    void linkEntered(const QString &link);
    /// `read` has endpoints or an SRV domain.
    void commandEntered(const etcdscope::ProfileImport &read);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void understand();
    void present(const QString &typed, const QStringList &listed, const ProfileImport &read);
    void readAddresses(const QStringList &texts);
    void readLink(const QString &text);
    void readCommand(ProfileImport read);
    void cover(const QString &text, const QString &password);
    void offer(const QString &note, std::function<void()> submit);
    void refuse(const QString &why);

    QLineEdit *m_field;
    QPushButton *m_connect;
    std::function<void()> m_submit; // empty = the text cannot be opened
    QString m_password;             // that was seen in the text
    Call<void> m_parsing;
};

} // namespace etcdscope
