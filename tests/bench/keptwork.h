// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/pendingchanges.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/edit/writes/storage/workkeeper.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/memoryworkkeys.h"

#include <QCoreApplication>
#include <QTemporaryDir>
#include <QThreadPool>

#include <cstdio>
#include <memory>

namespace etcdscope {

/// A journal that is kept encrypted on disk, as in a window. The files lie beside the benchmark, because the
/// folder for temporary files may be in memory. A failure of the disk ends the benchmark.
struct KeptWork
{
    KeptWork()
    {
        for (const auto signal : {&WorkKeeper::failed, &WorkKeeper::undoNotKept}) {
            QObject::connect(keeper.get(), signal, keeper.get(), [](const QString &detail) {
                std::fprintf(stderr, "%s\n", qPrintable(detail));
                QCoreApplication::exit(1);
            });
        }
        keeper->useKeys(&keys);
        keeper->start();
    }
    ~KeptWork()
    {
        keeper.reset();
        QThreadPool::globalInstance()->waitForDone(); // it writes into the folder
    }
    Q_DISABLE_COPY_MOVE(KeptWork)

    QTemporaryDir folder{QCoreApplication::applicationDirPath() + QStringLiteral("/work-XXXXXX")};
    MemoryWorkKeys keys;
    Journal journal;
    Preferences preferences;
    PendingChanges pending{journal, preferences};
    TemplateStore templates;
    std::unique_ptr<WorkKeeper> keeper = std::make_unique<WorkKeeper>(
        pending, journal, templates, folder.filePath(QStringLiteral("bench.work")));
};

} // namespace etcdscope
