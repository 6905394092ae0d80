// SPDX-License-Identifier: Apache-2.0
#include "core/playground/playground.h"
#include "core/playground/playgroundmember.h"

#include <QCoreApplication>

#include <cstdio>

/// A program that owns a playground, to be killed by a test: says the process ids of three members and
/// the folder once it runs.
int main(int argc, char **argv)
{
    QCoreApplication application(argc, argv);
    etcdscope::Playground playground;
    QObject::connect(&playground, &etcdscope::Playground::started, &application, [&playground] {
        for (const etcdscope::PlaygroundMember *member : playground.members())
            std::printf("%lld ", static_cast<long long>(member->processId()));
        std::printf("%s\n", playground.folder().toUtf8().constData());
        std::fflush(stdout);
    });
    QObject::connect(&playground, &etcdscope::Playground::failed, &application,
                     [] { QCoreApplication::exit(1); });
    playground.start(3);
    return QCoreApplication::exec();
}
