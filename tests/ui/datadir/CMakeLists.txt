etcdscope_tests(
  ui_datadir
  SOURCES filespagefixture.h
  USES app base cluster commands datadir diagnosis edit keys keysaccess models net objects playground profiles session
       snapshot store testdoubles testsupport transfer ui_changes ui_connections ui_datadir ui_text ui_keys
       ui_window ui_workspace values widgets
  LIBRARIES etcdscope_proto Qt6::Network Qt6::Widgets)
etcdscope_test_classes(ui_datadir CLASSES loghistory LABELS ui integration)
etcdscope_test_classes(ui_datadir CLASSES memberfilespage LABELS ui integration)
etcdscope_test_classes(ui_datadir CLASSES memberfilestext LABELS ui integration)
etcdscope_test_classes(ui_datadir CLASSES quorumguide LABELS ui)
etcdscope_test_classes(ui_datadir CLASSES recoverytabs LABELS ui integration)
etcdscope_test_classes(ui_datadir CLASSES requestlist LABELS ui)
etcdscope_test_classes(ui_datadir CLASSES savesnapshot LABELS ui integration)
