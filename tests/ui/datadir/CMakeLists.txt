etcdscope_tests(
  ui_datadir
  SOURCES filespagefixture.h
  USES app core/base core/cluster/health core/commands core/analysis/datadir core/connections/diagnosis core/edit/writes core/keys/feed core/keys/index core/keys/search keysaccess core/models core/client/net core/kubernetes core/playground core/connections/profiles core/connections/session core/client/snapshot core/store testdoubles testsupport core/transfer ui/edit/changes ui/connections ui/analysis/datadir ui/text ui/keys/page ui/window/frame ui/workspace core/values/content ui/widgets
  LIBRARIES etcdscope_proto Qt6::Network Qt6::Widgets)
etcdscope_test_classes(ui_datadir CLASSES loghistory LABELS ui integration)
etcdscope_test_classes(ui_datadir CLASSES memberfilespage LABELS ui integration)
etcdscope_test_classes(ui_datadir CLASSES memberfilestext LABELS ui integration)
etcdscope_test_classes(ui_datadir CLASSES quorumguide LABELS ui)
etcdscope_test_classes(ui_datadir CLASSES recoverytabs LABELS ui integration)
etcdscope_test_classes(ui_datadir CLASSES requestlist LABELS ui)
etcdscope_test_classes(ui_datadir CLASSES savesnapshot LABELS ui integration)
