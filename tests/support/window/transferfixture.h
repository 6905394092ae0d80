// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/playground/oddkeys.h"
#include "core/playground/samplefiles.h"
#include "tests/support/kubernetesobjects.h"
#include "tests/support/window/changesfixture.h"
#include "ui/transfer/transferworkspace.h"

#include <QFileDialog>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTabWidget>

#include <map>

namespace etcdscope {

/// A window with Transfer. Its first tab has `server`, and another tab may have `other`.
class TransferFixture : public ChangesFixture
{
protected:
    using Contents = std::map<QByteArray, QByteArray>;

    void beginBoth(const QStringList &arguments = {})
    {
        begin(arguments);
        QVERIFY(other.emplace().start());
        otherRelay.emplace(other->port());
        files.emplace();
        settings.name = QStringLiteral("source");
    }

    void openTransfer() { open({transferWorkspace()}); }

    /// From now on the window is driven in this tab.
    void addTab(std::unique_ptr<Session> session)
    {
        w->view = w->window.addSession(std::move(session));
        ETCDSCOPE_SOON(w->view->workspace("transfer") && keys().feed().isComplete());
    }

    void openOther()
    {
        SessionSettings its = settingsAt(otherRelay->port());
        its.name = QStringLiteral("destination");
        addTab(std::make_unique<Session>(its));
    }

    /// What etcdctl reads, without the prefix.
    [[nodiscard]] static Contents contentsOf(const EtcdServer &etcd, const QByteArray &prefix = {})
    {
        Contents contents;
        const QJsonArray all =
            QJsonDocument::fromJson(etcd.etcdctl({"get", "--prefix", prefix, "-w", "json"}))[u"kvs"]
                .toArray();
        const auto bytes = [](const QJsonValue &text) {
            return QByteArray::fromBase64(text.toString().toLatin1());
        };
        for (const QJsonValue one : all)
            contents[bytes(one[u"key"]).mid(prefix.size())] = bytes(one[u"value"]);
        return contents;
    }

    /// The seconds that the key's lease was granted with; 0 = it has none.
    [[nodiscard]] static int grantedFor(const EtcdServer &etcd, const QByteArray &key)
    {
        const qint64 lease = fieldOfKey(etcd, key, "Lease");
        return lease <= 0 ? int(lease) : leaseReport(etcd, lease).split('(').value(1).split('s')[0].toInt();
    }

    void put(const std::vector<SampleKey> &samples, LeaseChoice lease = LeaseChoice::detach()) const
    {
        QVERIFY(awaited(forEachCall((samples.size() + 99) / 100, 4, &keys(), [&](size_t part) {
            Transaction puts;
            for (size_t i = 100 * part; i < std::min(samples.size(), 100 * part + 100); ++i)
                puts.success.emplace_back(PutStep{samples[i].key, samples[i].value, lease});
            return withoutValue(keys().store().commit(puts));
        })));
    }

    /// The odd keys and the files of the playground, and values that a shell or a parser may spoil.
    void putOddOnes() const
    {
        put(oddKeys());
        for (const char *key : {"a", "a-b", "a/", "a/b", "/", "//two//slashes", "\x7f\xff"})
            put({{key, "at the top"}});
        QByteArray everyByte;
        for (int byte = 0; byte < 256; ++byte)
            everyByte += char(byte);
        put({{"/v/bytes", everyByte},
             {"/v/empty", ""},
             {"/v/ends", "\n\nEND\n\n"},
             {"/v/shell", "$(touch x) `id` '\" \\"},
             {"-v", "--help"},
             {"/v/large", QByteArray(300'000, 'x')}});
        put({{"/registry/configmaps/shop/web", testing::protobufObject("ConfigMap", "shop", "web")}});
        for (const SampleKey &sample : sampleFiles())
            put({sample});
    }

    /// Some 6 MiB, so that a source has several parts.
    void putMany(LeaseChoice lease = LeaseChoice::detach()) const
    {
        std::vector<SampleKey> samples;
        for (int i = 0; i < 3'000; ++i)
            samples.push_back(
                {"/many/" + QByteArray::number(1'000 + i), QByteArray(2'000, char('a' + i % 26))});
        put(samples, lease);
    }

    /// Whether the button stands right below the part.
    [[nodiscard]] bool standTogether(const char *part, const char *button) const
    {
        return QTest::qWaitFor(
            [&] {
                const QWidget *const above = w->part(part);
                const QWidget *const below = w->part(button);
                const int gap = above && below ? below->mapToGlobal(QPoint()).y() -
                                                     above->mapToGlobal(above->rect().bottomLeft()).y()
                                               : -1;
                return gap >= 0 && gap < 3 * below->height();
            },
            30'000);
    }

    [[nodiscard]] QString path(const char *name) const { return files->filePath(QLatin1String(name)); }

    [[nodiscard]] QByteArray bytesOf(const char *name) const
    {
        QFile file(path(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    [[nodiscard]] bool startExport(const char *name) const
    {
        if (!w->click("exportStart"))
            return false;
        auto *const dialog = w->view->findChildren<QFileDialog *>().last();
        emit dialog->fileSelected(path(name));
        return dialog->close();
    }

    [[nodiscard]] bool exportAll(const char *name, const char *format = "JSON") const
    {
        return w->trigger("view.transfer") && w->choose("exportFormat", format) && startExport(name) &&
               w->says("exportMessage", "Exported");
    }

    [[nodiscard]] bool previewImport(const char *name) const
    {
        return w->trigger("view.keys") && w->trigger("keys.import") &&
               w->type("fromFile", QFile::encodeName(path(name))) && w->click("copyPreview");
    }

    /// Fills in the page of the present tab.
    [[nodiscard]] bool preview(const char *source, const QByteArray &from, const QByteArray &to) const
    {
        return w->trigger("view.transfer") && w->click("transferCopy") && w->choose("fromPlace", source) &&
               w->type("fromPrefix", from) && w->type("toPrefix", to) && w->click("copyPreview") &&
               w->says("copyStatus", "never deletes");
    }

    [[nodiscard]] bool startCopy() const
    {
        return w->click("copyStart") && w->confirm("copying", w->part("copyingTyped"));
    }

    [[nodiscard]] bool copy() const
    {
        const auto isDone = [this] {
            return w->says("copyMessage", "Copied") || w->says("copyMessage", "Imported");
        };
        return startCopy() && QTest::qWaitFor(isDone, 30'000);
    }

    std::optional<EtcdServer> other;
    std::optional<TcpRelay> otherRelay;
    std::optional<QTemporaryDir> files;
};

} // namespace etcdscope
