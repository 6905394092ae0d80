// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/logs/logdigest.h"

#include <QObject>

#include <memory>

namespace etcdscope {

/// The logs that the user has added, by file or by paste. It reads them on a worker.
class LogSet final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LogSet)

public:
    explicit LogSet(QObject *parent = nullptr);
    ~LogSet() override;

    void addFiles(const QStringList &paths);
    /// The text stays in memory.
    void addText(const QString &name, const QByteArray &text);

    [[nodiscard]] bool isReading() const;
    /// Of the last reading that came to its end; null while there is none.
    [[nodiscard]] std::shared_ptr<const LogDigest> digest() const;

signals:
    /// isReading() or digest() has changed.
    void changed();

private:
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace etcdscope
