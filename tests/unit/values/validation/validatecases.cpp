// SPDX-License-Identifier: Apache-2.0
// Validates cases for agreement.py and planted.py. Each line of the input has a key, the previous value or
// "-" for a file, and the new value, in Base64. Each line of the output has the problems of that case, with
// "!" before those that are new.
#include "core/values/validation/validator.h"

#include <iostream>

int main()
{
    using namespace etcdscope;
    for (std::string line; std::getline(std::cin, line);) {
        const QByteArrayList words = QByteArray::fromStdString(line).split(' ');
        Validation input{QByteArray::fromBase64(words.value(2)),
                         {.key = QByteArray::fromBase64(words.value(0))}};
        if (words.value(1) != "-")
            input.previous = QByteArray::fromBase64(words.value(1));
        input.mode.isFile = !input.previous;
        for (const Problem &problem : validate(input).problems)
            std::cout << (problem.isNew ? "!" : "")
                      << (problemSummary(problem) + u' ' + problem.error.detail).simplified().toStdString()
                      << '\t';
        std::cout << '\n';
    }
}
