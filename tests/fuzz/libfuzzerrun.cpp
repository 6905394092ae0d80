// SPDX-License-Identifier: Apache-2.0
#include "tests/fuzz/mutations.h"

#include <QFile>
#include <QTemporaryDir>

#include <cstdint>
#include <cstdlib>
#include <sys/wait.h>
#include <unistd.h>
#include <vector>

extern "C" int LLVMFuzzerRunDriver(int *count, char ***arguments, int (*test)(const uint8_t *, size_t));

namespace etcdscope {

bool survivesLibFuzzer(const QByteArray &seed, const std::function<bool(const QByteArray &)> &parse)
{
    const QTemporaryDir corpus;
    QFile file(corpus.filePath(QStringLiteral("seed")));
    if (!file.open(QIODevice::WriteOnly) || file.write(seed) != seed.size() || !file.flush())
        return false;
    // libFuzzer runs once in a process, and ends it.
    const pid_t child = fork();
    if (child != 0) {
        int status = -1;
        return child > 0 && waitpid(child, &status, 0) == child && status == 0;
    }
    static const std::function<bool(const QByteArray &)> *parser = nullptr;
    parser = &parse;
    // The memory of the threads that the fork has left behind looks leaked. The parent still finds leaks.
    std::atexit([] { std::_Exit(0); });
    const int seconds = qEnvironmentVariableIntValue("ETCDSCOPE_FUZZ_SECONDS");
    QByteArrayList texts{"test_sanitized",
                         "-max_total_time=" + QByteArray::number(seconds > 0 ? seconds : 10),
                         "-timeout=10",
                         "-detect_leaks=0",
                         "-print_funcs=0",
                         "-verbosity=0",
                         "-print_final_stats=1",
                         "-seed=" + QByteArray::number(testSeed(1)),
                         QFile::encodeName(corpus.path())};
    std::vector<char *> pointers;
    for (QByteArray &text : texts)
        pointers.push_back(text.data());
    int count = int(pointers.size());
    char **arguments = pointers.data();
    std::_Exit(LLVMFuzzerRunDriver(&count, &arguments, [](const uint8_t *data, size_t size) {
        (void)(*parser)(QByteArray(reinterpret_cast<const char *>(data), qsizetype(size)));
        if (QTest::currentTestFailed())
            std::abort();
        return 0;
    }));
}

} // namespace etcdscope
