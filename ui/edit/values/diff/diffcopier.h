// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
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

    /// Adds the two Copy Diff actions to `widgets`, and returns the one that masks secrets. The first widget
    /// owns them. The shortcut works in each widget and its children; a RowTextView also has a menu entry.
    static QAction *addCopyActionsTo(const QWidgetList &widgets,
                                     const std::function<ComparedValues()> &shown);
    /// Makes a review's Copy Diff button, named `name` + "CopyDiff". The caller connects it.
    [[nodiscard]] static QToolButton *newButton(const QString &name, QWidget *parent);

    /// Copies the diff of all changed `keys`, computed on a worker. `secrets` decides on masking, whatever
    /// the screen shows. `remarks` become comment lines before the diff, for changes that it cannot show.
    void copy(std::vector<ComparedValues> keys, Secrets secrets = Secrets::Masked,
              const QStringList &remarks = {});

private:
    QWidget *const m_owner;
    Call<void> m_comparing;
};

} // namespace etcdscope
