etcdscope_tests(
  ui_timeline
  USES core/base core/client/net core/history/revisions core/analysis/logs core/values/content core/store core/keys/feed core/keys/index core/keys/search core/connections/diagnosis core/cluster/maintenance core/edit/writes core/apps/definitions core/cluster/health core/connections/profiles core/connections/session core/analysis/usage core/analysis/timeline core/playground core/models ui/widgets ui/workspace ui/edit/changes ui/watch ui/transfer ui/analysis/usage ui/keys/page ui/keys/history ui/text ui/analysis/report ui/analysis/timeline ui/cluster/page ui/connections ui/window/frame app keysaccess testdoubles testsupport
  LIBRARIES etcdscope_proto Qt6::Network Qt6::Widgets)
etcdscope_test_classes(ui_timeline CLASSES checkupboard LABELS ui)
etcdscope_test_classes(ui_timeline CLASSES clustermap LABELS unit)
etcdscope_test_classes(ui_timeline CLASSES clockwindow typedrevision LABELS ui)
etcdscope_test_classes(ui_timeline CLASSES differingkeys visits LABELS ui integration)
etcdscope_test_classes(ui_timeline CLASSES badhour LABELS ui integration)
etcdscope_test_classes(ui_timeline CLASSES timelinepage LABELS ui)
etcdscope_test_classes(ui_timeline CLASSES changessince LABELS ui integration)
etcdscope_test_classes(ui_timeline CLASSES savereport LABELS ui)
etcdscope_test_classes(ui_timeline CLASSES logwindow LABELS ui)
etcdscope_test_classes(ui_timeline CLASSES eventtext LABELS ui)
etcdscope_test_classes(ui_timeline CLASSES appevents LABELS integration)
etcdscope_test_classes(ui_timeline CLASSES sampleapps LABELS unit)
etcdscope_test_classes(ui_timeline CLASSES writeobserver LABELS integration)
etcdscope_test_classes(ui_timeline CLASSES timelinerecorder LABELS ui integration)
