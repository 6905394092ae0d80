// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/validation/problem.h"

#include <QPointer>
#include <QWidget>

class QLabel;
class QScrollArea;

namespace etcdscope {

class Preferences;

/// Lists the validator's problems, one per row, and scrolls if there are more than three. It also shows how
/// many secrets have changed. Hidden while there is nothing to show.
class ProblemList final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ProblemList)

public:
    /// The object name is `name` + "Problems". The widgets in a row are named `name` + "Problem",
    /// "ProblemFix", "ProblemPlace" and "ProblemMenu".
    ProblemList(const QString &name, QWidget *parent);

    /// Shows the problems of an editor's value, with line links and fixes. `others` are those of other keys.
    void setProblems(const QByteArray &key, const Problems &problems, bool offersFixes,
                     const ProblemReport &others = {});
    /// Shows the problems of pending writes. With `namesKeys`, it adds totals, and each row names its key.
    void setReport(const ProblemReport &report, bool namesKeys = true);
    /// Shows the problems of keys stored in etcd, named without the prefix `folder`. Each row has an Open Key
    /// button ("ProblemOpen"), and may have Stage Fix ("ProblemStage").
    void setStoredProblems(const ProblemReport &report, const QByteArray &folder, bool offersFixes);
    /// Gives each row a menu that turns its check off. The owner must revalidate on Preferences::changed().
    void enableIgnoreMenu(Preferences &preferences, char separator);

    /// Whether a problem needs the user's confirmation.
    [[nodiscard]] bool interrupts() const { return m_report.interrupts(); }
    [[nodiscard]] QString text() const;

signals:
    void activated(const etcdscope::Problem &problem);
    void fixRequested(const etcdscope::Problem &problem);
    void openKeyRequested(const QByteArray &key);
    void stageRequested(const QByteArray &key, const etcdscope::ProblemFix &fix);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    enum class Mode { Editor, ReadOnlyEditor, OneKey, ManyKeys, Stored, ReadOnlyStored };

    void showReport(const ProblemReport &report, Mode mode);
    [[nodiscard]] QString rowText(const ProblemReport::Row &row) const;
    [[nodiscard]] QWidget *makeRow(qsizetype index);
    void fitHeight();

    const QString m_name;
    ProblemReport m_report;
    QByteArray m_key;
    Mode m_mode = Mode::Editor;
    QByteArray m_folder;
    QString m_shown; // all displayed text; the rows are rebuilt only if it changes
    QPointer<Preferences> m_preferences;
    char m_separator = '/';
    QLabel *m_summary;
    QScrollArea *m_scroll;
};

} // namespace etcdscope
