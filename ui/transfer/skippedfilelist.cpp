// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/skippedfilelist.h"

#include "core/base/printable.h"
#include "core/transfer/import/importchoice.h"
#include "ui/widgets/lists/namefit.h"

#include <QString>

#include <algorithm>

namespace etcdscope {

SkippedFileList::SkippedFileList(QWidget *parent)
    : QListWidget(parent)
{
    setUniformItemSizes(true);
    setItemDelegate(new NameDelegate(0, this));
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    hide();
}

void SkippedFileList::showFacts(const ImportFacts &facts)
{
    using enum SkippedFile::Reason;
    constexpr int maxLines = 3;
    clear();
    for (const SkippedFile &file : facts.skipped) {
        const QString line = file.reason == Git    ? tr("%1 (belongs to git)")
                             : file.reason == Link ? tr("%1 (a link)")
                                                   : tr("%1 (a pipe, socket or device)");
        addItem(line.arg(printable(file.path.toUtf8())));
    }
    if (const qint64 unlisted = facts.skippedCount - facts.skipped.size(); unlisted > 0)
        addItem(tr("and %Ln more file(s)", nullptr, int(unlisted)));
    const int rowHeight = sizeHintForRow(0);
    for (int row = 0; row < count(); ++row) // a row that asks for its full width would be clipped, not cut
        item(row)->setSizeHint({0, rowHeight});
    if (count() > 0)
        setFixedHeight(std::min(count(), maxLines) * rowHeight + 2 * frameWidth());
    setVisible(count() > 0);
}

} // namespace etcdscope
