// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QListWidget>

namespace etcdscope {

struct ImportFacts;

/// The files of a folder that are not read as keys, each with the reason. It is a few lines high, and hidden
/// while there are none.
class SkippedFileList final : public QListWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SkippedFileList)

public:
    explicit SkippedFileList(QWidget *parent);

    void showFacts(const ImportFacts &facts);
};

} // namespace etcdscope
