// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/edit/review/reviewitem.h"
#include "ui/edit/values/diff/reviewrows.h"

#include <QObject>
#include <QWidget>

#include <optional>

class QEvent;
class QLabel;
class QPushButton;
class QResizeEvent;

namespace etcdscope {

class DiffView;
class FrameRow;
class MessageBar;
class SecretButton;

/// One key of a ReviewPage: a head, a bar if something has to be settled, and the difference. Compares on a
/// worker.
class ReviewSection final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ReviewSection)

public:
    explicit ReviewSection(QWidget *parent);

    void present(const ReviewItem &item, bool isSideBySide);
    /// Hides the data of a Secret again.
    void cover();
    /// Keeps the head in view when this many pixels of the section are scrolled out at the top.
    void setScrolledOut(int pixels);

protected:
    void resizeEvent(QResizeEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void compare(bool isOtherKey);
    void onCompared(const ReviewRows &rows);
    void showAlert();
    void showRemedies(bool canMerge);

    ReviewItem m_item;
    ReviewRows::Source m_source;
    std::optional<QByteArray> m_merged;
    FrameRow *m_head;
    QWidget *m_title;
    QLabel *m_note;
    SecretButton *m_secret;
    QPushButton *m_act;
    DiffView *m_diff;
    MessageBar *m_alert = nullptr; // these are made when they are needed
    FrameRow *m_remedies = nullptr;
};

} // namespace etcdscope
