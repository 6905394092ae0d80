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

    /// A line that says when the time to live would end. Every form puts it below the field, because "01:30"
    /// can be meant as a duration. Give the field its object name first.
    [[nodiscard]] QWidget *makeEndNote();

private:
    [[nodiscard]] QString endText() const;

    const bool m_mayBeEmpty;
};

} // namespace etcdscope
