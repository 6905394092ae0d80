// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/preferences/preferences.h"
#include "tests/support/shareddata.h"
#include "tests/support/window/changesfixture.h"
#include "ui/widgets/editor/codeeditor.h"

#include <QByteArray>
#include <QFile>
#include <QString>
#include <QTest>
#include <QTextCursor>

namespace etcdscope {

/// A window on an etcd with Kubernetes objects, for the page of one key.
class ObjectPageFixture : public ChangesFixture
{
protected:
    const QByteArray podKey = "/registry/pods/shop/web-c4d6898d8-cch2c";
    const QByteArray secretKey = "/registry/secrets/shop/db";
    const QByteArray widgetKey = "/registry/example.com/widgets/shop/a";

    void store(const QByteArray &key, const QByteArray &value) const { server->etcdctl({"put", key}, value); }

    /// What a real API server has stored; empty without the data sets.
    [[nodiscard]] static QByteArray realObject(const char *kind)
    {
        const QString path = dataPath(QStringLiteral("kubernetes/objects/%1.bin").arg(QLatin1String(kind)));
        QFile file(path);
        return !path.isEmpty() && file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    /// A custom resource of the namespace shop. `metadata` has further members, each after a comma.
    [[nodiscard]] static QByteArray customObject(const QByteArray &kind, const QByteArray &name,
                                                 const QByteArray &uid, const QByteArray &metadata = {})
    {
        return R"({"apiVersion":"example.com/v1","kind":")" + kind + R"(","metadata":{"generation":1)" +
               metadata + R"(,"name":")" + name + R"(","namespace":"shop","uid":")" + uid +
               R"("},"spec":{"size":3}})" + '\n';
    }

    [[nodiscard]] CodeEditor *reader() const { return w->part<CodeEditor>("valueReader"); }
    [[nodiscard]] bool shows(const QByteArray &text, const char *view = "valueReader") const
    {
        return QTest::qWaitFor([&] { return textOf(view).contains(text); }, 30'000);
    }
    /// Shows the secret in the line of `field`, by keyboard.
    [[nodiscard]] bool showSecret(const QByteArray &field) const
    {
        if (!shows(field))
            return false;
        const int at = int(reader()->toPlainText().lastIndexOf(QString::fromUtf8(field)));
        reader()->select({at, at});
        QTest::keyClick(reader(), Qt::Key_M, Qt::ControlModifier | Qt::ShiftModifier);
        return true;
    }
    /// Types over the first occurrence of a text.
    [[nodiscard]] bool retype(const QByteArray &from, const QByteArray &to,
                              const char *view = "valueReader") const
    {
        if (!shows(from, view))
            return false;
        auto *const editor = w->part<CodeEditor>(view);
        const int at = int(editor->toPlainText().indexOf(QString::fromUtf8(from)));
        editor->select({at, at + int(from.size())});
        QTest::keyClicks(editor, QString::fromUtf8(to));
        return shows(to, view);
    }
    [[nodiscard]] bool isSaved() const
    {
        return QTest::qWaitFor([&] { return keys().drafts().size() == 0; }, 30'000);
    }
    /// For a look at the page, see docs/testing.md.
    void picture(const char *name) const
    {
        if (const QString folder = qEnvironmentVariable("ETCDSCOPE_PICTURES"); !folder.isEmpty())
            w->window.grab().save(QStringLiteral("%1/object-%2.png").arg(folder, QLatin1String(name)));
    }
};

} // namespace etcdscope
