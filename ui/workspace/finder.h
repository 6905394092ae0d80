// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QObject>
#include <QString>

#include <functional>

namespace etcdscope {

/// Finds things of one kind by their names, for the command palette: keys, for example. A workspace or the
/// program owns the finder.
class Finder : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Finder)

public:
    struct Found
    {
        QString name;
        QString place; ///< where it is, or what kind it is; may be empty
        int rank = 0;  ///< see matchRank()
        std::function<void()> open;
    };

    static constexpr qsizetype most = 8; ///< in a list that also shows other things

    explicit Finder(QObject *parent = nullptr)
        : QObject(parent)
    {
    }

    [[nodiscard]] virtual QString title() const = 0; ///< translated heading: "Keys"

    /// Starts to search for `text`; an empty text ends the search.
    virtual void search(const QString &text) = 0;
    /// The best results so far, the best first; no more than `most`. Without a text, these are the things
    /// that the palette opens on; most finders have none.
    [[nodiscard]] virtual QList<Found> found() const = 0;

signals:
    /// found() has changed.
    void progressed();
};

/// Says how well a name fits a typed text; a lower number is better. 0 = it is the text, 1 = it begins with
/// the text, 2 = one of its words does, 3 = it contains the text, 4 = it does not.
[[nodiscard]] int matchRank(const QString &name, const QString &typed);

} // namespace etcdscope
