// SPDX-License-Identifier: Apache-2.0
#include "ui/window/help/manualpage.h"

#include "ui/widgets/style/palette.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QResizeEvent>
#include <QScrollBar>
#include <QTextBlock>
#include <QTextTable>

#include <algorithm>
#include <vector>

namespace etcdscope {

namespace {

constexpr int pageMargin = 20;

/// Returns cursors that select the pieces of text for which `isWanted` is true, each with its format.
template<class Test> std::vector<QTextEdit::ExtraSelection> piecesOf(QTextDocument &document, Test isWanted)
{
    std::vector<QTextEdit::ExtraSelection> pieces;
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
        for (auto part = block.begin(); !part.atEnd(); ++part) {
            const QTextFragment piece = part.fragment();
            if (!isWanted(piece.charFormat()))
                continue;
            QTextCursor cursor(&document);
            cursor.setPosition(piece.position());
            cursor.setPosition(piece.position() + piece.length(), QTextCursor::KeepAnchor);
            pieces.push_back({cursor, piece.charFormat()});
        }
    }
    return pieces;
}

/// Moves each heading down a level, because Qt draws the first level too large.
QString withSmallerHeadings(const QString &markdown)
{
    QStringList lines = markdown.split(u'\n');
    bool isCode = false;
    for (QString &line : lines) {
        if (line.trimmed().startsWith(QLatin1String("```")))
            isCode = !isCode;
        else if (!isCode && line.startsWith(u'#'))
            line.prepend(u'#');
    }
    return lines.join(u'\n');
}

} // namespace

ManualPage::ManualPage(QWidget *parent)
    : QTextBrowser(parent)
{
    setOpenLinks(false);
    setLineWrapMode(FixedPixelWidth);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard |
                            Qt::LinksAccessibleByMouse);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn); // or the width of the pictures would depend on itself
    QFont text = font();
    text.setPointSizeF(text.pointSizeF() * 10 / 9);
    setFont(text);
}

void ManualPage::showChapter(const QString &markdown, const QString &path)
{
    m_folder = QFileInfo(path).path();
    setExtraSelections({});
    m_originals.clear();
    document()->setLayoutEnabled(false); // or each piece of text is laid out as it is added
    setMarkdown(withSmallerHeadings(markdown));
    arrangeText();
    fitPictures();
    document()->setLayoutEnabled(true);
    moveCursor(QTextCursor::Start);
    verticalScrollBar()->setValue(0);
}

QString ManualPage::pathOf(const QUrl &link) const
{
    return QDir::cleanPath(m_folder + u'/' + link.path());
}

void ManualPage::scrollToHeading(const QString &anchor)
{
    static const QRegularExpression punctuation(QStringLiteral(R"([^\w -])"),
                                                QRegularExpression::UseUnicodePropertiesOption);
    for (QTextBlock block = document()->begin(); block.isValid(); block = block.next()) {
        if (block.blockFormat().headingLevel() == 0 ||
            block.text().toLower().remove(punctuation).replace(u' ', u'-') != anchor)
            continue;
        moveCursor(QTextCursor::End); // so that the heading arrives at the top
        setTextCursor(QTextCursor(block));
        return;
    }
}

void ManualPage::arrangeText()
{
    QTextCursor edit(document());
    edit.beginEditBlock();
    document()->setDocumentMargin(pageMargin);
    for (QTextBlock block = document()->begin(); block.isValid(); block = block.next()) {
        QTextCursor cursor(block);
        if (cursor.currentTable())
            continue;
        QTextBlockFormat format = block.blockFormat();
        const bool isPicture = block.text().startsWith(QChar::ObjectReplacementCharacter);
        format.setTopMargin(format.headingLevel() > 2 || isPicture ? 16 : 0);
        format.setBottomMargin(isPicture ? 16 : block.textList() ? 6 : 10);
        format.setNonBreakableLines(false); // a long command must not make the whole chapter scroll sideways
        cursor.setBlockFormat(format);
    }
    for (QTextFrame *frame : document()->rootFrame()->childFrames()) {
        auto *const table = qobject_cast<QTextTable *>(frame);
        if (!table)
            continue;
        QTextTableFormat format = table->format();
        format.setBorder(1);
        format.setBorderCollapse(true);
        format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
        format.setBorderBrush(palette().midlight());
        format.setCellPadding(5);
        format.setBottomMargin(12);
        table->setFormat(format);
    }
    edit.endEditBlock();
}

/// Qt scales a picture in a text without smoothing, so each is scaled here.
void ManualPage::fitPictures()
{
    for (auto &[cursor, format] :
         piecesOf(*document(), [](const QTextCharFormat &one) { return one.isImageFormat(); })) {
        QTextImageFormat image = format.toImageFormat();
        const QUrl name(image.name());
        const QImage picture = loadResource(QTextDocument::ImageResource, name).value<QImage>();
        document()->addResource(QTextDocument::ImageResource, name, picture);
        image.setWidth(picture.deviceIndependentSize().width());
        image.setHeight(picture.deviceIndependentSize().height());
        cursor.setCharFormat(image);
    }
}

QVariant ManualPage::loadResource(int type, const QUrl &name)
{
    if (type != QTextDocument::ImageResource)
        return {};
    QImage &original = m_originals[name];
    if (original.isNull()) // smooth scaling would convert a picture with a palette each time
        original = QImage(pathOf(name)).convertToFormat(QImage::Format_RGB32);
    if (original.isNull())
        return {};
    const int width = std::clamp(viewport()->width() - 2 * pageMargin - 6, 1, original.width());
    QImage picture = original.scaledToWidth(qRound(width * devicePixelRatio()), Qt::SmoothTransformation);
    picture.setDevicePixelRatio(devicePixelRatio());
    return picture;
}

void ManualPage::resizeEvent(QResizeEvent *event)
{
    QTextBrowser::resizeEvent(event);
    if (event->size().width() == event->oldSize().width())
        return;
    // Qt rounds the columns of a table up, which would make the page scroll sideways by a pixel.
    setLineWrapColumnOrWidth(viewport()->width() - 4);
    fitPictures();
}

void ManualPage::mark(const QStringList &words)
{
    QTextCharFormat look;
    look.setBackground(toneEmphasis(palette(), Tone::Warning));
    QList<ExtraSelection> marks;
    for (const QString &word : words) {
        for (QTextCursor at = document()->find(word); !at.isNull(); at = document()->find(word, at))
            marks.append({at, look});
    }
    std::ranges::sort(marks, {}, [](const ExtraSelection &one) { return one.cursor.position(); });
    setExtraSelections(marks);
    moveCursor(QTextCursor::Start);
    verticalScrollBar()->setValue(0);
    goToNextMark();
}

bool ManualPage::goToNextMark()
{
    for (const ExtraSelection &one : extraSelections()) {
        if (one.cursor.position() > textCursor().position()) {
            setTextCursor(one.cursor);
            return true;
        }
    }
    return false;
}

} // namespace etcdscope
