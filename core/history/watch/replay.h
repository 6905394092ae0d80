// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/restoring.h"
#include "core/history/watch/eventsource.h"
#include "core/text/textinput.h"

#include <QElapsedTimer>
#include <QList>
#include <QTimer>

#include <map>
#include <memory>
#include <optional>

namespace etcdscope {

/// Plays the file of a Recorder into a log, with the pauses that lay between its events. It writes nothing to
/// a cluster. A worker reads the file piece by piece. At a line that is no event, it fails; resume() goes on
/// behind that line.
class Replay final : public EventSource
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Replay)

public:
    /// `log` is borrowed. For `speed` see setSpeed().
    Replay(EventLog &log, int id, QString path, double speed);

    [[nodiscard]] const QString &path() const { return m_path; }
    /// 1 = as it was recorded; 0 = without pauses.
    void setSpeed(double speed);
    [[nodiscard]] double speed() const { return m_speed; }
    void pause() override;
    void resume() override;

    /// Returns the changes that leave each key in `store` as the events so far left it, see changesTowards().
    /// Directories are left out. TooLarge for more than mostRestored keys or 64 MiB.
    /// Of a recording of both APIs, it takes the events of the API of `store`.
    [[nodiscard]] Call<StagedChanges> outcomeIn(KeyStore &store) const;
    /// There was a marker, a damaged line, or the deletion of a directory whose keys are not named.
    [[nodiscard]] bool mayLackChanges() const { return m_mayLackChanges; }
    /// After a failure: why the file gives no text, if that is the cause.
    [[nodiscard]] const std::optional<TextFault> &textFault() const { return m_piece.fault; }

private:
    struct Piece
    {
        QList<WatchEvent> events = {};
        std::shared_ptr<TextInput> input = {}; ///< behind it; null = the file has to be opened
        qint64 lines = 0;                      ///< up to there
        bool isLast = false;
        QString problem = {};
        std::optional<TextFault> fault = {};
    };

    [[nodiscard]] static Piece readPiece(const QString &path, std::shared_ptr<TextInput> input, qint64 lines);
    void play();
    void remember(const WatchEvent &event);

    const QString m_path;
    double m_speed;
    double m_time = 0; // of the recording, in milliseconds since 1970; 0 = not begun
    QElapsedTimer m_clock;
    QTimer m_tick;
    Piece m_piece;
    bool m_isReading = false;
    std::map<QByteArray, WatchEvent> m_last[2]; // of v3 and of v2, by key
    bool m_mayLackChanges = false;
    qsizetype m_lastBytes = 0;
    bool m_isTooLarge = false;
};

} // namespace etcdscope
