// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "ui/text/unifiedtext.h"

#include <QWidget>

#include <functional>
#include <vector>

class QAction;
class QToolButton;

namespace etcdscope {

/// Copy Diff: puts a unified diff on the clipboard, and says so in the status line of its parent's page.
class DiffCopier final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DiffCopier)

public:
    enum class Secrets { Masked, Clear };

    explicit DiffCopier(QWidget *parent);

    /// Adds the commands to `widgets`, of which the first owns them. The shortcut works in each widget and
    /// its children, and a RowTextView lists them in its context menu. Returns the command that masks.
    static QAction *offerIn(const QWidgetList &widgets, const std::function<ComparedValues()> &shown);
    /// Makes the Copy Diff button of a review, for the caller to connect. Its object name is `name` +
    /// "CopyDiff".
    [[nodiscard]] static QToolButton *newButton(const QString &name, QWidget *parent);

    /// Compares on a worker, and leaves out equal values. What is revealed on screen does not matter.
    /// `remarks` become comment lines before the diff, for what it cannot show.
    void copy(std::vector<ComparedValues> keys, Secrets secrets = Secrets::Masked,
              const QStringList &remarks = {});

private:
    Call<void> m_comparing;
};

} // namespace etcdscope
