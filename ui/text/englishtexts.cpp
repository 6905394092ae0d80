// SPDX-License-Identifier: Apache-2.0
#include "ui/text/englishtexts.h"

#include <QHash>

#include <mutex>

namespace etcdscope {

namespace {

struct RecordedTexts
{
    std::mutex mutex;
    QHash<QString, QString> english; // by translation; no larger than the catalogs
};

RecordedTexts &recordedTexts()
{
    static RecordedTexts texts;
    return texts;
}

} // namespace

QString RecordingTranslator::translate(const char *context, const char *sourceText,
                                       const char *disambiguation, int n) const
{
    QString translated = QTranslator::translate(context, sourceText, disambiguation, n);
    // Texts with placeholders are no names of commands, and lists ask for them all the time.
    if (!translated.isEmpty() && !translated.contains(u'%')) {
        RecordedTexts &texts = recordedTexts();
        const std::scoped_lock lock(texts.mutex);
        if (!texts.english.contains(translated))
            texts.english.insert(translated, QString::fromUtf8(sourceText));
    }
    return translated;
}

QString englishTextOf(const QString &translated)
{
    RecordedTexts &texts = recordedTexts();
    const std::scoped_lock lock(texts.mutex);
    return texts.english.value(translated);
}

} // namespace etcdscope
