// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/tokentext.h"

#include "core/client/net/token.h"
#include "ui/text/format.h"
#include "ui/widgets/layout/formlayout.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QString>

namespace etcdscope {

namespace {

struct TokenText
{
    Q_DECLARE_TR_FUNCTIONS(TokenText)
};

QString expiryOfToken(const TokenClaims &claims)
{
    return formatExactTime(claims.expiry.toLocalTime());
}

QString expiredTokenText(const TokenClaims &claims)
{
    if (!claims.expiry.isValid() || claims.expiry > QDateTime::currentDateTimeUtc())
        return {};
    return TokenText::tr("The token expired on %1.", "date and time").arg(expiryOfToken(claims));
}

} // namespace

QString tokenProblem(const QString &token)
{
    if (token.isEmpty() || isToken(token))
        return {};
    if (token.size() > maxTokenLength)
        return TokenText::tr("The token has %L1 characters. The limit is %L2.")
            .arg(token.size())
            .arg(maxTokenLength);
    return TokenText::tr("A token has only ASCII letters, digits and punctuation.");
}

void describeToken(FieldNote &note, const QString &token)
{
    const TokenClaims claims = TokenClaims::of(token);
    if (const QString problem = tokenProblem(token); !problem.isEmpty())
        note.complain(problem);
    else if (const QString expired = expiredTokenText(claims); !expired.isEmpty())
        note.warn(expired);
    else if (claims.expiry.isValid() && !claims.user.isEmpty())
        note.explain(
            TokenText::tr("For the user “%1”, valid until %2.").arg(claims.user, expiryOfToken(claims)));
    else
        note.explain({});
}

QString refusedTokenText(const QString &token)
{
    const TokenClaims claims = TokenClaims::of(token);
    if (QString expired = expiredTokenText(claims); !expired.isEmpty())
        return expired;
    return claims.isJwt ? TokenText::tr("The cluster rejects the token. It is wrong, or users or roles have "
                                        "changed since it was issued.")
                        : TokenText::tr("The cluster rejects the token. It is wrong or has expired.");
}

} // namespace etcdscope
