// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/endpoints/etcdlink.h"
#include "ui/workspace/sheets/question.h"

#include <QCoreApplication>

#include <functional>

class QWidget;

namespace etcdscope {

/// What the user is told about a link before it is opened.
class LinkPrompt final
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::LinkPrompt)

public:
    /// Shows the hosts, TLS and the key, and calls `open` if the user agrees. `production` is the name of the
    /// production connection that the link leads to; empty when there is none. `saved` are the answers that
    /// open a saved connection instead. A link through a tunnel has only those.
    static void show(QWidget &window, const EtcdLink &link, const QString &production,
                     const std::function<void()> &open, QList<Answer> saved = {});

    /// Returns why a link cannot be opened, and what a valid link looks like.
    [[nodiscard]] static QString refusal(EtcdLink::Fault fault);
};

} // namespace etcdscope
