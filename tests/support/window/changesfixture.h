// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/openkey.h"
#include "core/edit/writes/stage/stageapply.h"
#include "tests/support/otherclient.h"
#include "tests/support/tcprelay.h"
#include "tests/support/window/drivenwindow.h"
#include "ui/edit/changes/changesworkspace.h"
#include "ui/keys/page/keysworkspace.h"

#include <QStringList>
#include <QTest>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// A window with Keys and Changes on a real etcd of its own, behind a relay. etcdctl says what has happened.
class ChangesFixture
{
protected:
    void begin(const QStringList &arguments = {})
    {
        end();
        server.emplace(EtcdOptions{.arguments = arguments});
        QVERIFY(server->start());
        relay.emplace(server->port());
        settings = settingsAt(relay->port());
    }
    void end()
    {
        w.reset();
        relay.reset();
        server.reset();
    }
    void open(std::vector<WorkspaceSpec> more = {})
    {
        more.insert(more.begin(), {keysWorkspace(), changesWorkspace()});
        w.reset();
        w = std::make_unique<DrivenWindow>(more, settings);
    }
    [[nodiscard]] KeySpace &keys() const { return w->view->session().firstLink()->keys(); }

    /// `words` have blanks between them.
    QByteArray ctl(const QByteArray &words) const { return server->etcdctl(words.split(' ')); }
    /// "/a 1 /b 2".
    [[nodiscard]] QByteArray all() const { return ctl("get --prefix /").simplified(); }
    [[nodiscard]] qint64 field(const QByteArray &key, const QByteArray &name) const
    {
        return fieldOfKey(*server, key, name);
    }
    /// Creates /many/1000 and so on, each with three lines.
    void fill(int count) const
    {
        for (int i = 0; i < count;) {
            QByteArray puts;
            do
                puts += "put /many/" + QByteArray::number(1'000 + i) + " \"a\\nb\\nc\\n\"\n";
            while (++i < count && i % 100 != 0);
            server->etcdctl({"txn"}, '\n' + puts + "\n\n");
        }
    }
    [[nodiscard]] Entry entry(const QByteArray &key) const
    {
        return awaited(keys().store().get(key))->entry.value_or(Entry());
    }

    /// Opens a key, or a folder with a separator at its end.
    [[nodiscard]] bool goTo(const QByteArray &key) const
    {
        if (!w->trigger("view.keys") || !w->trigger("keys.goto"))
            return false;
        QTest::keyClicks(w->window.focusWidget(), QString::fromLatin1(key));
        // Enter alone would open a key with a longer name, if the watch has not brought this one yet.
        const bool isKey =
            key.startsWith('/') && !key.endsWith('/') && !keys().index().findDirectory(QByteArray(key + '/'));
        QTest::keyClick(w->window.focusWidget(), Qt::Key_Return,
                        isKey ? Qt::ControlModifier : Qt::NoModifier);
        const OpenKey &open = w->view->findChild<KeysWorkspace *>()->current();
        return key.endsWith('/') ||
               QTest::qWaitFor([&] { return open.key() == key && open.state() != OpenKey::State::Reading; },
                               30'000);
    }
    [[nodiscard]] bool edit(const QByteArray &key, const QByteArray &value) const
    {
        return goTo(key) && w->type("valueText", value);
    }
    [[nodiscard]] bool save(const QByteArray &key, const QByteArray &value) const
    {
        return edit(key, value) && w->trigger("keys.save") && w->confirm("save") &&
               QTest::qWaitFor([&] { return !keys().drafts().contains(key); }, 30'000);
    }
    /// Starts to apply the stage, and confirms the sheet if there is one.
    [[nodiscard]] bool startApply() const
    {
        return w->trigger("view.changes") && w->trigger("changes.apply") &&
               QTest::qWaitFor([this] { return !w->says("applyText", "Checking values"); }, 30'000) &&
               (!w->part("applyConfirm") || w->confirm("apply", w->part("applyTyped")));
    }

    /// Applies the stage, and waits for this report.
    [[nodiscard]] bool apply(const QByteArray &report = "Applied") const
    {
        return startApply() && QTest::qWaitFor([&] { return w->says("changesMessage", report); }, 30'000);
    }
    [[nodiscard]] QByteArray textOf(const char *view) const
    {
        return w->part(view) ? w->part(view)->property("plainText").toString().toUtf8() : QByteArray();
    }

    /// Runs Python with a client `etcd` and the modules that write values. Returns whether it came to its
    /// end.
    [[nodiscard]] bool python(const QByteArray &script) const
    {
        return OtherClient::python(
                   *server, "import cbor2, etcd3, gzip, json, pickle, snappy, struct, uuid, yaml, zlib\n"
                            "etcd = etcd3.client('127.0.0.1', port)\n" +
                                script + "\nprint('came', 'through')")
            .says("came through");
    }

    std::optional<EtcdServer> server;
    std::optional<TcpRelay> relay;
    SessionSettings settings;
    std::unique_ptr<DrivenWindow> w;
};

} // namespace etcdscope
