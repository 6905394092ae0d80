// SPDX-License-Identifier: Apache-2.0
#include "ui/text/kinetext.h"

#include "core/connections/session/session.h"
#include "ui/text/storetext.h"

#include <QCoreApplication>

namespace etcdscope {

namespace {

struct KineText
{
    Q_DECLARE_TR_FUNCTIONS(KineText)
};

} // namespace

bool showsKine(const Session &session)
{
    return session.firstLink() && !session.firstLink()->keys().store().features().raft;
}

QString unwritableText(const Session &session)
{
    if (session.snapshot())
        return unchangeableText();
    return showsKine(session) ? KineText::tr("kine is always read-only here. Change objects with kubectl.")
                              : QString();
}

QString kineLacksText()
{
    return KineText::tr("This server is kine. It offers only keys, their history and watches.");
}

QString kineHealthText()
{
    return KineText::tr("kine is reachable, but its health is unknown");
}

} // namespace etcdscope
