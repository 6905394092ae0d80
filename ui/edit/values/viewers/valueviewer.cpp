// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/viewers/valueviewer.h"

#include "ui/widgets/plaintext.h"

#include <QCoreApplication>

#include <algorithm>

namespace etcdscope {

namespace {

struct ViewerTitles
{
    Q_DECLARE_TR_FUNCTIONS(ValueViewer)
};

} // namespace

std::vector<ValueViewer> valueViewers()
{
    return {
        {textViewer, ViewerTitles::tr("&Text")},
        {decodedViewer, ViewerTitles::tr("&Formatted")},
        {hexViewer, ViewerTitles::tr("He&x")},
    };
}

ValueViewer viewerOf(const QByteArray &id)
{
    const std::vector<ValueViewer> viewers = valueViewers();
    const auto found = std::ranges::find(viewers, id, &ValueViewer::id);
    return found == viewers.cend() ? viewers.front() : *found;
}

QByteArray ValueViewer::buttonId() const
{
    if (id == recodedViewer)
        return textViewer;
    return isRich() ? QByteArray(decodedViewer) : id;
}

QString ValueViewer::name() const
{
    return withoutMnemonic(title);
}

} // namespace etcdscope
