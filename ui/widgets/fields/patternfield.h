// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/textsearch.h"

#include <QLineEdit>

class QToolButton;

namespace etcdscope {

/// A field for a search text or a replacement, which can underline a mistake in its text.
class PatternField final : public QLineEdit
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PatternField)

public:
    /// `label` is the placeholder and the accessible name.
    PatternField(const QString &name, const QString &label, QWidget *parent);

    /// Makes this the search field of a pair. It gets the options Match case, Whole word and Regular
    /// expression, named `name` + "Case", "Word" and "Regex". Alt+C, Alt+W and Alt+R toggle them in both
    /// fields. `replacement` is borrowed. The four functions below require this call.
    void pairWith(PatternField &replacement, const QString &name);
    [[nodiscard]] TextSearch search() const;
    void setSearch(const TextSearch &search);
    void setOptionsVisible(bool isVisible);
    void orderTabs();

    /// Underlines `length` characters until the next call; 0 = no mistake.
    void markMistake(qsizetype offset, qsizetype length);
    [[nodiscard]] QString markedText() const { return text().mid(m_markOffset, m_markLength); }

signals:
    void changed();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    QToolButton *addOption(const QString &name, const QString &sign, const QString &label, Qt::Key key);

    PatternField *m_replacement = nullptr;
    QToolButton *m_case = nullptr;
    QToolButton *m_word = nullptr;
    QToolButton *m_regex = nullptr;
    qsizetype m_markOffset = 0;
    qsizetype m_markLength = 0;
};

} // namespace etcdscope
