// SPDX-License-Identifier: Apache-2.0
// bench_salvage SNAPSHOT: how long it takes to read a snapshot, and to salvage damaged copies of it.
#include "core/client/snapshot/snapshotcontents.h"

#include <QElapsedTimer>
#include <QFile>
#include <QRandomGenerator>

#include <cstdio>

using namespace etcdscope;

namespace {

constexpr qint64 pageSize = 4'096;

bool measure(const char *name, const QString &path, const RecoveryChoice &choice, bool isDamaged)
{
    SnapshotContents contents;
    SnapshotProgress progress;
    contents.facts.choice = choice;
    QElapsedTimer clock;
    clock.start();
    if (contents.read(path, progress) || !contents.keepChosenKeys(progress) ||
        contents.facts.loss.has_value() != isDamaged) {
        std::fprintf(stderr, "%s: the file was not read as expected\n", name);
        return false;
    }
    const DatabaseLoss loss = contents.facts.loss.value_or(DatabaseLoss());
    std::printf("{\"bench\":\"%s\",\"ms\":%.1f,\"certain\":%lld,\"uncertain\":%lld}\n", name,
                double(clock.nsecsElapsed()) / 1e6, loss.certainKeys, loss.uncertainKeys);
    return true;
}

bool zero(QFile &file, qint64 page)
{
    return file.seek(page * pageSize) && file.write(QByteArray(pageSize, '\0')) == pageSize;
}

} // namespace

int main(int argc, char **argv)
{
    const QString path = argc == 2 ? QFile::decodeName(argv[1]) : QString();
    QFile copy(path + QStringLiteral(".damaged"));
    if (!QFile::copy(path, copy.fileName()) || !copy.open(QIODevice::ReadWrite | QIODevice::Unbuffered)) {
        std::fprintf(stderr, "usage: bench_salvage SNAPSHOT, with room for a copy beside it\n");
        return 2;
    }
    const QString name = copy.fileName();
    const RecoveryChoice around{.salvages = true};
    const RecoveryChoice loose{.salvages = true, .readsLoosePages = true};
    bool ok = measure("salvage_none", name, {}, false) && measure("salvage_intact", name, around, false);
    QRandomGenerator random(1);
    for (int i = 0; i < 100 && ok; ++i)
        ok = zero(copy, random.bounded(qint64(2), copy.size() / pageSize));
    ok = ok && measure("salvage_pages", name, around, true) && measure("salvage_loose", name, loose, true) &&
         zero(copy, 0) && zero(copy, 1) && measure("salvage_rootless", name, loose, true);
    copy.remove();
    return ok ? 0 : 1;
}
