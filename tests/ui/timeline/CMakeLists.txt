etcdscope_tests(
  ui_timeline
  USES base net history logs values store keys diagnosis maintenance edit apps cluster profiles session usage timeline playground models widgets
       ui_workspace ui_changes ui_watch ui_transfer ui_usage ui_keys ui_keyhistory ui_text ui_report ui_timeline ui_cluster ui_connections ui_window app keysaccess
       testdoubles testsupport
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
