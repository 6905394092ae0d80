// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QTableView>

#include <memory>
#include <vector>

namespace etcdscope {

class ManifestLineModel;

/// A text with the offsets of its lines. Construct it on a worker.
struct IndexedLines
{
    explicit IndexedLines(QByteArray bytes);

    [[nodiscard]] qsizetype count() const { return qsizetype(starts.size()) - 1; }
    [[nodiscard]] QByteArrayView lines(qsizetype first, qsizetype count) const;

    QByteArray text;
    std::vector<qsizetype> starts; ///< the offset of each line, followed by the size of the text
    qsizetype longest = 0;         ///< the length of the longest line, in bytes
};

/// Shows YAML with line numbers and colours. Lines can be selected and copied. It is a table view and not a
/// text editor, so that a million lines can be replaced quickly whenever the user checks an object.
class ManifestView final : public QTableView
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ManifestView)

public:
    explicit ManifestView(QWidget *parent);

    /// Shows `lines` (null = no text), marks `count` of them from `first` in the gutter, and scrolls there.
    void setLines(const std::shared_ptr<const IndexedLines> &lines, qsizetype first = 0, qsizetype count = 0);

    /// Copies the selected lines. If they have masked secrets, a YAML comment before them says so.
    void copy();

signals:
    void textWithMaskedSecretsCopied();

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;

private:
    void fitColumn();

    ManifestLineModel *m_model;
    qsizetype m_firstMarked = 0;
    qsizetype m_markedCount = 0;
};

} // namespace etcdscope
