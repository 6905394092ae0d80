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

/// The form for the ignore rules of a comparison. It shows the rules of the two chosen connections, and saves
/// each change in the preferences of both. In a word pair such as `stg=prod`, each word belongs to one
/// connection, and the source's word is shown first.
class IgnoreForm final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(IgnoreForm)

public:
    IgnoreForm(const PlaceForm &source, const PlaceForm &target, QWidget *parent);

    /// Sets which of the constructor's two forms is now the source, and which the target.
    void setSides(const PlaceForm &source, const PlaceForm &target);
    /// The bar that asks which word of `stg=prod` is the source's, if that is not saved. The page places it.
    [[nodiscard]] MessageBar *wordOrderQuestionBar() const { return m_question; }
    /// The text for the button that opens this form, such as "Ignore Rules (4)".
    [[nodiscard]] QString title() const;
    /// Empty while the user has turned the rules off.
    [[nodiscard]] IgnoreRules rules() const;
    /// Why the rules cannot be used; empty when they can.
    [[nodiscard]] QString problem() const;
    void showCounts(const RuledComparison::Counts &counts);

    /// Messages on what the rules ignored, and on rules that matched nothing. Empty if there is nothing.
    [[nodiscard]] static QString ignoredText(const RuledComparison::Counts &counts);
    [[nodiscard]] static QString unmatchedText(const QStringList &rules);

signals:
    void rulesChanged();
    /// The user has pressed Enter in a field.
    void enterPressed();

private:
    enum List { Keys, Fields, Words };

    /// The data that loadRulesFromPreferences() last filled the fields from.
    struct Loaded
    {
        QString json;
        QStringList owners;
        const KeySpace *source = nullptr; ///< distinguishes two tabs with one name; never dereferenced

        bool operator==(const Loaded &) const = default;
    };

    [[nodiscard]] IgnoreRules typedRules() const;
    [[nodiscard]] QByteArray idOfSide(size_t side) const;
    [[nodiscard]] QString nameOfSide(size_t side) const;
    [[nodiscard]] QStringList sourceAndTargetIds() const;
    [[nodiscard]] bool areSidesTheSame() const;
    [[nodiscard]] bool hasOpenWordOrderQuestion() const;
    void loadRulesFromPreferences();
    void saveRulesToPreferences();
    void showWordOrderQuestion();
    void answerWordOrderQuestion(size_t side);
    void reportChangedRules();

    std::array<const PlaceForm *, 2> m_sides;
    std::array<QLineEdit *, 3> m_lists = {};
    FieldNote *m_wordOrder = nullptr;
    QCheckBox *m_secrets;
    QCheckBox *m_isOn;
    NoteLine *m_ignored;
    MessageBar *m_question;
    Loaded m_loaded;
    // The index of the first word pair for which the user has yet to say which word belongs to which side.
    std::optional<size_t> m_askedPair;
};

} // namespace etcdscope
