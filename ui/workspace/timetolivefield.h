// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QComboBox>

#include <optional>

namespace etcdscope {

/// Takes a time to live: some to choose from, any other to be typed with its unit, or the time at which it
/// ends.
class TimeToLiveField final : public QComboBox
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TimeToLiveField)

public:
    /// `mayBeEmpty`: no time to live is an answer too.
    explicit TimeToLiveField(bool mayBeEmpty, QWidget *parent = nullptr);

    /// Empty when there is none, or when what was typed is none: see problem().
    [[nodiscard]] std::optional<qint64> seconds() const;
    void setSeconds(std::optional<qint64> seconds);
    /// What is wrong with what was typed; empty when nothing is.
    [[nodiscard]] QString problem() const;

    enum class Shown {
        Always,
        OnceInUse, ///< from the focus on; for a field beside the time that a key has left
    };
    /// A line that says when the time to live would end. Every form puts it below the field, because "01:30"
    /// can be meant as a duration. Give the field its object name first.
    [[nodiscard]] QWidget *makeEndNote(Shown shown = Shown::Always);

signals:
    void useChanged();

protected:
    void focusInEvent(QFocusEvent *event) override;

private:
    [[nodiscard]] QString endText() const;

    bool m_isInUse = false; // it outlasts the focus, or a button would move away under the click
    const bool m_mayBeEmpty;
};

} // namespace etcdscope
