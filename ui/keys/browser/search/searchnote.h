// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/layout/framerow.h"

#include <optional>

class QProgressBar;
class QPushButton;

namespace etcdscope {

class CutLabel;

/// The row above the results of a search: what was searched and how much of it matches, or why the search
/// cannot start. Its buttons continue, stop or extend the search. Owned by the search bar, which fills it.
class SearchNote final : public FrameRow
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SearchNote)

public:
    explicit SearchNote(QWidget *parent = nullptr);

    void setScope(const QString &text);
    void setOffersExactText(bool isOffered);
    /// An empty text means that there is no fault.
    void setFault(const QString &text);

    /// What can be done on the server; without a text there is no button. `canGoBack`: the server's keys are
    /// shown instead of those that are loaded.
    void setServer(const QString &text, const QString &help, bool canGoBack);

    struct Progress
    {
        qint64 done = 0;
        qint64 all = 0;
        bool isStopped = false;
    };
    /// Of the search in values; without one while nothing is to be read.
    void setProgress(const std::optional<Progress> &progress);

signals:
    void exactTextRequested();
    void serverRequested();
    void loadedRequested();
    /// The user stops the search in values, or lets it go on.
    void valuesToggled();

protected:
    void changeEvent(QEvent *event) override;

private:
    void colourFault();

    CutLabel *m_fault;
    CutLabel *m_scope;
    QProgressBar *m_progress;
    QPushButton *m_exact;
    QPushButton *m_stop;
    QPushButton *m_server;
    QPushButton *m_back;
};

} // namespace etcdscope
