// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/values/validation/validator.h"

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
    /// `source` returns the editor's current value and encoding. This class fills in Validation::siblings.
    ValueProblems(std::function<Validation()> source, QObject *parent);

    /// Lets an edit be compared with other keys of its folder, which are read once.
    void setKeySpace(KeySpace &keys);
    /// Sets the lease that the key will have after the write. An app definition may require one.
    void setLease(qint64 lease);
    /// Validates again, because other keys of the app have changed. A running check finishes first.
    void revalidateAfterAppKeysChange();

    void checkSoon();
    /// Validates a small value synchronously, and a large one on a worker. Unlike checkSoon(), it also
    /// validates a new value that is still empty.
    void checkNow();
    /// Drops the result and validates afresh. Call it when the editor shows another value.
    void clear();

    /// Whether result() is up to date: no validation and no read of sibling keys is pending.
    [[nodiscard]] bool isCurrent() const;
    [[nodiscard]] const ValidationResult &result() const { return m_result; }
    /// The problems that the edit would cause in other keys of its app.
    [[nodiscard]] const ProblemReport &problemsInOtherKeys() const { return m_otherKeys; }
    /// The text that the positions in result() refer to.
    [[nodiscard]] const QByteArray &checkedText() const { return m_checkedText; }
    [[nodiscard]] const Siblings &siblings() const { return m_siblings; }

signals:
    void changed();

private:
    void check();
    void validateAgainstKnownApps(const Validation &input, const ValidationResult &general);
    void readSiblingsOf(const QByteArray &key);

    const std::function<Validation()> m_source;
    QPointer<KeySpace> m_keys;
    QTimer m_pause;
    ValidationResult m_result;
    ProblemReport m_otherKeys;
    QByteArray m_checkedText;
    qint64 m_lease = 0;
    bool m_hasAppChanged = false; // the app's keys have changed since m_checkingApps began
    bool m_judgesEmpty = false;
    std::optional<QByteArray> m_siblingsFolder;
    Siblings m_siblings;
    Call<Siblings> m_reading;
    Call<void> m_checking;
    Call<AppProblems> m_checkingApps;
};

} // namespace etcdscope
