// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/ignore/ruledcomparison.h"

#include <QWidget>

#include <array>

class QCheckBox;
class QLineEdit;

namespace etcdscope {

class CutLabel;
class PlaceForm;

/// The fields for the ignore rules of a comparison. It shows the rules of the two chosen connections, and
/// saves each change in the preferences of both.
class IgnoreForm final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(IgnoreForm)

public:
    /// Both sides are borrowed.
    IgnoreForm(const PlaceForm &left, const PlaceForm &right, QWidget *parent);

    /// The line that names the rules and turns them off. It is hidden while there are none. The page gives it
    /// a place that stays in view.
    [[nodiscard]] QWidget *switchLine() const { return m_line; }
    /// Empty while they are turned off.
    [[nodiscard]] IgnoreRules rules() const;
    /// Why the rules cannot be used; empty when they can.
    [[nodiscard]] QString problem() const;

    /// These return sentences, or nothing if there is nothing to tell.
    [[nodiscard]] static QString ignoredText(const RuledComparison::Counts &counts);
    [[nodiscard]] static QString unmatchedText(const QStringList &rules);
    [[nodiscard]] static QString refusedText(const QList<PromotionRefusal> &refusals);

signals:
    void changed();

private:
    [[nodiscard]] QByteArray idOfOtherSide(size_t side) const;
    void load();
    void save();
    void announce();

    const std::array<const PlaceForm *, 2> m_sides;
    std::array<QLineEdit *, 3> m_lists = {}; // keys, fields and words
    QCheckBox *m_secrets;
    QWidget *m_line;
    QCheckBox *m_isOn;
    CutLabel *m_summary;
    QString m_saved; // what the fields show, as JSON
};

} // namespace etcdscope
