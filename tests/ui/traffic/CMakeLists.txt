etcdscope_tests(
  ui_traffic
  USES base cluster edit keys session timeline usage widgets ui_workspace ui_changes ui_cluster ui_keys ui_watch ui_window app
       keysaccess testsupport
  LIBRARIES etcdscope_proto Qt6::Network Qt6::Widgets)
etcdscope_test_classes(ui_traffic CLASSES trafficwindow LABELS ui integration)
