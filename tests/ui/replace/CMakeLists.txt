etcdscope_tests(
  ui_replace
  USES ui/keys/page ui/edit/changes ui/window/frame testsupport
  LIBRARIES Qt6::Network Qt6::Widgets)
etcdscope_test_classes(ui_replace CLASSES textreplacer replaceinvalue LABELS ui)
etcdscope_test_classes(ui_replace CLASSES replaceinkeys LABELS ui integration)
