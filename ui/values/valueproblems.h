// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/validation/validator.h"

#include <QPointer>
#include <QTimer>

namespace etcdscope {

class KeySpace;

/// Validates the value in an editor when typing pauses. The editor owns it.
class ValueProblems final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ValueProblems)

public:
    /// `source` returns the editor's present state, without siblings.
    ValueProblems(std::function<Validation()> source, QObject *parent);

    /// Lets an edit be compared with other keys of its folder, which are read once.
    void setKeySpace(KeySpace &keys);

    /// Validates after a short pause.
    void checkSoon();
    /// Validates a small value before it returns, and a large one on a worker. Unlike checkSoon(), it also
    /// judges a new value that is still empty.
    void checkNow();
    /// Drops the result, because the editor shows something else now.
    void clear();

    /// Whether result() is that of the editor's present state, with the siblings.
    [[nodiscard]] bool isCurrent() const;
    [[nodiscard]] const ValidationResult &result() const { return m_result; }
    /// The text that the places in result() refer to.
    [[nodiscard]] const QByteArray &checkedText() const { return m_checkedText; }
    [[nodiscard]] const Siblings &siblings() const { return m_siblings; }

signals:
    void changed();

private:
    void check();
    void readSiblingsOf(const QByteArray &key);

    const std::function<Validation()> m_source;
    QPointer<KeySpace> m_keys;
    QTimer m_pause;
    ValidationResult m_result;
    QByteArray m_checkedText;
    bool m_judgesEmpty = false;
    std::optional<QByteArray> m_siblingsFolder;
    Siblings m_siblings;
    Call<Siblings> m_reading;
    Call<void> m_checking;
};

} // namespace etcdscope
