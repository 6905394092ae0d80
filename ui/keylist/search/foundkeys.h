// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keytree/keytarget.h"

#include <QWidget>

#include <array>

class QAbstractItemModel;
class QLabel;

namespace etcdscope {

class ResultList;
class SearchResults;
class ValueMatches;

/// The results of a search in the place of the tree: keys whose names match, then keys whose values match.
/// Both lists are as high as their rows and scroll when there is no room for all. The arrows go from one list
/// to the other.
class FoundKeys final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FoundKeys)

public:
    /// Both are borrowed.
    FoundKeys(SearchResults &names, ValueMatches &values, QWidget *parent = nullptr);

    /// Whether the current row is a match in a value.
    [[nodiscard]] bool isOnValueHit() const { return currentList() == m_values.list; }
    [[nodiscard]] ResultList &names() const { return *m_names.list; }
    /// Whether values are searched at all.
    void setValuesShown(bool shown);

    /// The row where the user stands; no key before the user went to one.
    [[nodiscard]] KeyTarget currentTarget() const;
    /// Returns the first key of both lists; empty when nothing was found.
    [[nodiscard]] QByteArray firstKey() const;
    /// Goes to the first row, unless the user stands on one.
    void focusFirst();
    [[nodiscard]] bool hasKeyboard() const;
    /// Goes to the next or previous match, and from the last to the first. Without a current row it goes to
    /// the match that comes after (or before) `from`, or else to the first. The focus stays.
    void step(bool forward, const QByteArray &from = {});
    void updateRows();
    /// Small: the lists take the height that there is, and never ask for more.
    [[nodiscard]] QSize minimumSizeHint() const override;

signals:
    /// The user stands on another row.
    void targetChanged(const etcdscope::KeyTarget &target);
    /// The key shall be shown in the tree.
    void chosen(const QByteArray &key);
    /// Escape.
    void left();
    /// Up from the first row.
    void fieldRequested();
    void menuRequested(const QPoint &globalPosition);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    struct Section
    {
        QWidget *head = nullptr;
        QLabel *count = nullptr;
        ResultList *list = nullptr;
    };

    [[nodiscard]] Section makeSection(const QString &title, ResultList *list);
    [[nodiscard]] ResultList *currentList() const;
    void goTo(ResultList &list, int row, bool takesFocus);
    void fit();

    const SearchResults &m_results;
    Section m_names;
    Section m_values;
    QLabel *m_hints;
    bool m_valuesShown = false;
};

} // namespace etcdscope
