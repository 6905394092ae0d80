// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/ignore/ruledcomparison.h"

#include <QStringList>
#include <QWidget>

#include <array>
#include <optional>

class QCheckBox;
class QLineEdit;

namespace etcdscope {

class FieldNote;
class KeySpace;
class MessageBar;
class NoteLine;
class PlaceForm;

/// The fields for the ignore rules of a comparison. It shows the rules of the two chosen connections, and
/// saves each change in the preferences of both. Each word of a pair belongs to one of them, and the field
/// has that of the source first.
class IgnoreForm final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(IgnoreForm)

public:
    /// Both sides are borrowed.
    IgnoreForm(const PlaceForm &source, const PlaceForm &target, QWidget *parent);

    /// Gives the two forms of the constructor their roles.
    void setSides(const PlaceForm &source, const PlaceForm &target);
    /// Asks to which side a word belongs, if the stored rules do not say. The page gives it a place.
    [[nodiscard]] MessageBar *question() const { return m_question; }
    /// "Ignore rules (4)".
    [[nodiscard]] QString title() const;
    /// Empty while they are turned off.
    [[nodiscard]] IgnoreRules rules() const;
    /// Why the rules cannot be used; empty when they can.
    [[nodiscard]] QString problem() const;
    void showCounts(const RuledComparison::Counts &counts);

    /// These return sentences, or nothing if there is nothing to tell.
    [[nodiscard]] static QString ignoredText(const RuledComparison::Counts &counts);
    [[nodiscard]] static QString unmatchedText(const QStringList &rules);

signals:
    void changed();
    /// Enter in a field.
    void entered();

private:
    enum List { Keys, Fields, Words };

    /// What the fields were filled from.
    struct Loaded
    {
        QString json;
        QStringList owners;
        const KeySpace *source = nullptr; ///< tells two tabs of one name apart; only compared

        bool operator==(const Loaded &) const = default;
    };

    [[nodiscard]] IgnoreRules typedRules() const;
    [[nodiscard]] QByteArray idOfSide(size_t side) const;
    [[nodiscard]] QString nameOfSide(size_t side) const;
    [[nodiscard]] QStringList wordOwners() const;
    [[nodiscard]] bool needsDirection() const;
    void load();
    void save();
    void askForDirection();
    void assignWord(size_t side);
    void announce();

    std::array<const PlaceForm *, 2> m_sides;
    std::array<QLineEdit *, 3> m_lists = {};
    FieldNote *m_wordOrder = nullptr;
    QCheckBox *m_secrets;
    QCheckBox *m_isOn;
    NoteLine *m_ignored;
    MessageBar *m_question;
    Loaded m_loaded;
    std::optional<size_t> m_askedPair; // this pair and the later ones have no direction yet
};

} // namespace etcdscope
