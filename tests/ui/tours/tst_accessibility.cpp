// SPDX-License-Identifier: Apache-2.0
#include "tests/support/window/viewaudit.h"
#include "tests/ui/tours/programtour.h"
#include "ui/widgets/accessibility/announce.h"

using namespace etcdscope;

/// The whole program on a real etcd, for people who have no mouse, or do not see well, or not at all.
class TestAccessibility final : public QObject, private ProgramTour
{
    Q_OBJECT

private slots:
    void cleanup() { end(); }

    void everyViewCanBeReadAndReached_data()
    {
        QTest::addColumn<bool>("isDark");
        QTest::newRow("light") << false;
        QTest::newRow("dark") << true;
    }
    void everyViewCanBeReadAndReached()
    {
        QFETCH(const bool, isDark);
        m_audit = {};
        tour(isDark ? ThemeChoice::Dark : ThemeChoice::Light);
        const QStringList findings = m_audit.findings();
        for (const QString &finding : findings)
            qWarning().noquote() << finding;
        qInfo() << m_views << "views," << m_audit.focused.size() << "controls," << m_audit.textCount
                << "texts";
        const QByteArray wanted =
            "AboutDialog AccountPage AccountSheet AcquireSheet AlarmsPage BreakSheet BulkRunView "
            "ClusterBoard CommandPalette ComparePage ConnectionsPage CopyPage "
            "DeleteSheet DifferencesPage EffectSheet EventPanel ExportPage FolderPage FormatDialog "
            "ResultTable "
            "HexView ImportDialog HistoryPage LeasePage LeasePanel LockPage LogPanel "
            "ManifestView MeasureSheet NamespacePage PlanView UsageBar UsageBreakdown "
            "MemberPage MemberSheet ResolvePage NewKeyPage PermissionSheet PlanSheet ProfileForm "
            "PutBackSheet "
            "RenameSheet ReviewPage RevokeSheet RunPage RunSheet SaveSheet SecretDialog "
            "ShortcutDialog StartPage TestDialog TimeTravelPage TlsGroup TransactionPage "
            "RestoreSheet SummaryView WatchSheet SettingsDialog ManualDialog ReportDialog TunnelGroup";
        QByteArrayList missed = wanted.split(' ');
        missed.removeIf([this](const QByteArray &name) { return m_audit.classes.contains(name); });
        QCOMPARE(missed.join(' '), QByteArray());
        QVERIFY(m_audit.textCount > 1'000);
        QCOMPARE(findings.size(), 0);
    }

    void theAuditFindsWhatIsWrong()
    {
        QWidget window;
        auto *const pale = new QLabel(QStringLiteral("pale words"), &window);
        pale->setPalette(QPalette(QColor(0x999999), {}, {}, {}, {}, {}, {}, {}, {}));
        auto *const bare = new QWidget(&window);
        bare->setFocusPolicy(Qt::StrongFocus);
        bare->move(0, 40);
        auto *const apart = new QPushButton(QStringLiteral("Mouse only"), &window);
        apart->setFocusPolicy(Qt::NoFocus);
        apart->move(0, 80);
        window.setPalette(lightPalette());
        window.show();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        ViewAudit audit;
        audit.examine(window, {});
        const QString found = audit.findings().join(u'\n');
        for (const char *what : {"#ff999999 on", "no name", "no role", "not show its focus", "not reached"})
            QVERIFY2(found.contains(QLatin1String(what)), qPrintable(found));
    }

    void whatChangesByItselfIsAnnounced()
    {
        begin(ThemeChoice::Light);
        QVERIFY(open("/app/port"));
        ctl("put /app/port 1");
        QVERIFY(hears("Updated to revision"));
        QTest::keyClicks(m_run->window->focusWidget(), QStringLiteral("2"));
        QVERIFY(trigger("keys.save") && click("saveConfirm") && hears("Saved at revision"));
        QTest::keyClicks(m_run->window->focusWidget(), QStringLiteral("3"));
        ctl("put /app/port 9");
        QVERIFY(hears("Warning: Another client changed this key"));
        QVERIFY(trigger("keys.save") && hears("231") && hears("Theirs"));
        QVERIFY(click("resolveDiscard") && hears("Your edit was discarded."));
        ctl("del /app/port");
        QVERIFY(hears("Key deleted"));
        goTo("/app/users/");
        QVERIFY(trigger("keys.delete") && click("bulkDeleteConfirm") && hears("Deleted "));
        m_server->kill();
        QVERIFY(hears("Session: "));
        QVERIFY(m_server->restart() && hears("The session is live again."));
    }

    void aBusySourceIsSpokenOfRarelyAndAHiddenOneNever()
    {
        QWidget window, busy(&window), hidden(&window);
        hidden.hide();
        window.show();
        announce(hidden, QStringLiteral("hidden"));
        const auto *const announcer = window.findChild<QWidget *>(QStringLiteral("announcer"));
        QCOMPARE(QAccessible::queryAccessibleInterface(const_cast<QWidget *>(announcer))->role(),
                 QAccessible::Notification);
        QSet<QString> spoken;
        for (const QDeadlineTimer end(1'200); !end.hasExpired(); QTest::qWait(10)) {
            announce(busy, QString::number(end.remainingTime()));
            spoken += announcer->accessibleName();
        }
        spoken.remove({});
        QVERIFY(spoken.size() <= 1 && !spoken.contains(QStringLiteral("hidden")));
        announce(busy, QStringLiteral("last"));
        QTRY_COMPARE(announcer->accessibleName(), QStringLiteral("last"));
    }

private:
    void examine(QWidget &window, const QString &view) override
    {
        savePicture(window, view);
        m_audit.examine(window, view);
    }

    [[nodiscard]] bool hears(const char *words) const
    {
        const auto spoken = [this] {
            const auto *const announcer = m_run->window->findChild<QWidget *>(QStringLiteral("announcer"));
            return announcer ? announcer->accessibleName() : QString();
        };
        const bool heard = QTest::qWaitFor([&] { return spoken().contains(QLatin1String(words)); }, 30'000);
        qInfo() << spoken();
        return heard;
    }

    ViewAudit m_audit;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestAccessibility, QApplication)
#include "tst_accessibility.moc"
