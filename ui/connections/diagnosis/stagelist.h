// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/diagnosis/connectiontest.h"

#include <QWidget>

#include <vector>

class QLabel;

namespace etcdscope {

class StatusDot;

/// The stages of a connection test in short: tunnel, network, TLS, sign in, read keys.
class StageList final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(StageList)

public:
    explicit StageList(QWidget *parent);

    void showResult(const ConnectionTest::EndpointResult &result, bool hasTunnel);

private:
    struct Row
    {
        QString name;
        ConnectionTest::Stage first;
        ConnectionTest::Stage last;
        StatusDot *dot = nullptr;
        QLabel *time = nullptr;
    };
    std::vector<Row> m_rows;
};

} // namespace etcdscope
