// SPDX-License-Identifier: Apache-2.0
#include "ui/text/lookalikes.h"

#include <algorithm>

namespace etcdscope {

namespace {

QString withLatinTwins(const QString &text)
{
    constexpr QStringView twins = u"аеорсухіјѕԁһԛԝАВЕКМНОРСТХУІЈЅοΑΒΕΖΗΙΚΜΝΟΡΤΥΧ‐−";
    constexpr QStringView latin = u"aeopcyxijsdhqwABEKMHOPCTXYIJSoABEZHIKMNOPTYX--";
    QString plain = text.normalized(QString::NormalizationForm_KC);
    for (QChar &letter : plain) {
        if (const qsizetype at = letter.unicode() < 0x80 ? -1 : twins.indexOf(letter); at >= 0)
            letter = latin[at];
    }
    return plain;
}

} // namespace

bool mayHaveLookalike(const QString &name)
{
    const bool isAscii = name.toUtf8().size() == name.size();
    return !isAscii && withLatinTwins(name) != name;
}

QString withLookalikesMarked(const QString &name, const QStringList &others)
{
    if (!mayHaveLookalike(name))
        return name;
    const QString plain = withLatinTwins(name);
    const auto twin = std::ranges::find_if(
        others, [&](const QString &other) { return other != name && withLatinTwins(other) == plain; });
    if (twin == others.end())
        return name;
    QString marked;
    for (qsizetype at = 0; at < name.size(); ++at) {
        const QChar letter = name[at];
        if (twin->mid(at, 1) != letter && (letter.isMark() || withLatinTwins(letter) != letter))
            marked += u'‹' + QString(letter) + QString::asprintf(" U+%04X", uint(letter.unicode())) + u'›';
        else
            marked += letter;
    }
    return marked;
}

} // namespace etcdscope
