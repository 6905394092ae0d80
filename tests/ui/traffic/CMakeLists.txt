etcdscope_tests(
  ui_traffic
  USES core/base core/cluster/health core/edit/writes core/keys/feed core/keys/index core/keys/search core/connections/session core/analysis/timeline core/analysis/usage ui/widgets ui/workspace ui/edit/changes ui/cluster/page ui/keys/page ui/watch ui/window/frame app keysaccess testsupport
  LIBRARIES etcdscope_proto Qt6::Network Qt6::Widgets)
etcdscope_test_classes(ui_traffic CLASSES trafficwindow LABELS ui integration)
