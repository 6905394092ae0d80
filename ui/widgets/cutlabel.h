// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QLabel>
#include <QList>
#include <optional>

namespace etcdscope {

/// One line of plain text. Where there is no room for all of it the end is cut off, and the tooltip has the
/// whole text unless another one was set.
class CutLabel : public QLabel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CutLabel)

public:
    explicit CutLabel(QWidget *parent = nullptr);

    /// Shows this instead of cutting a text that does not fit. It may be empty, for a text of little weight.
    void setFallback(const QString &text);

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    std::optional<QString> m_fallback;
};

/// A fact in words, such as "version 7": `%1` in the words stands for what they tell.
struct Fact
{
    QString words;
    QString value;
    qint64 link = 0; ///< what FactsLabel::linkClicked() gets for the value; 0 = it is no link

    [[nodiscard]] QString text() const { return value.isEmpty() ? words : words.arg(value); }
};

/// Several facts in one line. What they tell stands out from the words around it.
class FactsLabel final : public CutLabel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FactsLabel)

public:
    using CutLabel::CutLabel;

    /// text() has all of them, with dots in between.
    void setFacts(const QList<Fact> &facts);
    /// Shows a sentence instead, such as why there are no facts.
    void setSentence(const QString &sentence);

signals:
    void linkClicked(qint64 link);

protected:
    void mousePressEvent(QMouseEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    QList<Fact> m_facts;
    QList<std::pair<QRect, qint64>> m_links; // as they were painted
};

} // namespace etcdscope
